/**
 * A ledger has no field that marks a reversal or a posting outside the bills, so edso marks each with a text. This file
 * recognises those texts, and keeps people from entering them.
 *
 * @source docs/reference/accounts.md, "Reserved texts"
 */

import { OFF_LEDGER_TEXT, postedBefore } from "../../../core/ledger/reports/offLedgerText.ts";
import { msg } from "../../../input/message.ts";
import type { Parsed } from "../../../input/valueParsers.ts";

export { OFF_LEDGER_TEXT };

/** The text of a movement that takes back one that was recorded by mistake. It may follow a day. */
export const REVERSAL_TEXT = "entry reversed";

const LEADING_DAY = /^\d{4}-\d\d-\d\d, /;

type Described = { readonly text?: string | undefined };

export function isOffLedger({ text = "" }: Described): boolean {
  return text === OFF_LEDGER_TEXT || postedBefore(text) !== null;
}

export function isReversal({ text }: Described): boolean {
  return text?.replace(LEADING_DAY, "") === REVERSAL_TEXT;
}

/** Returns what a reversal's text says beside its mark, which is its day or nothing. */
export function reversalNote(text: string): string {
  return text.slice(0, -REVERSAL_TEXT.length).replace(/, $/, "");
}

/** Checks the text that a person gives a payment or a transfer. */
export function parsePaymentText(text: string): Parsed<string> {
  if (!isOffLedger({ text }) && !isReversal({ text })) return { value: text };
  return {
    message: msg`edso reserves the text ${JSON.stringify(text)} for its own entries`,
    fix: msg`use other words`,
  };
}
