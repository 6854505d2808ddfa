/** What the commands for the accounts of a site and of a street share: their output and their confirmation. */

import type { Accounting } from "../../app/accounts/accounting.ts";
import { BillingError } from "../../app/accounts/billingError.ts";
import type { Payee } from "../../app/accounts/payee.ts";
import { householdOf } from "../../app/accounts/street/streetAccounts.ts";
import { type Upgrade, upgradeLines } from "../../app/admin/upgrade.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { ConfirmedSigner } from "../../app/plan.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { isSiteAccount } from "../../core/market/siteAccount.ts";
import type { AdminKeyFlags } from "../admin/adminKey.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type ConfirmFlags, isConfirmed } from "../shared/terminal/confirm.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** The options of a command that signs changes to accounts. */
export type AccountsFlags = GatewayFlags &
  AdminKeyFlags & { readonly cashierKeys?: string; readonly yes?: boolean; readonly json?: boolean };

export type Session = {
  readonly flags: ConfirmFlags;
  readonly dependencies: CliDependencies;
  readonly accounting: Accounting;
  /** Loads the keys that the options name, checks them against the ledger, and asks for confirmation. */
  readonly signer: ConfirmedSigner;
};

/** The part of a session that needs no ledger. */
type Dialogue = Pick<Session, "flags" | "dependencies">;

/** Prints lines of text. It prints nothing with --json. */
export function printLines({ flags, dependencies }: Dialogue, lines: readonly string[]): void {
  const { terminal } = dependencies;
  if (flags.json !== true)
    terminal.out(wrapped(lines.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
}

export function warn({ dependencies }: Dialogue, warnings: readonly string[]): void {
  for (const warning of warnings) dependencies.terminal.error(`edso: warning: ${escapeControls(warning)}\n`);
}

/**
 * Asks a question, unless `--yes` has answered it.
 *
 * @throws BillingError `BOOKS_UNCONFIRMED`
 */
export async function confirm({ flags, dependencies }: Dialogue, question: string): Promise<void> {
  if (!(await isConfirmed(dependencies.terminal, question, flags)))
    throw new BillingError("BOOKS_UNCONFIRMED", { why: "the answer was not yes" });
}

/**
 * Asks whether to sign, after showing the upgrade that the signature includes.
 *
 * @throws BillingError `BOOKS_UNCONFIRMED`
 */
export async function confirmSigning(dialogue: Dialogue, upgrade: Upgrade | null = null): Promise<void> {
  const show = dialogue.flags.json === true ? warn : printLines;
  if (upgrade !== null) show(dialogue, upgradeLines(upgrade));
  await confirm(dialogue, "Sign this?");
}

export function centsText({ digits }: BillSettings, cents: number): string {
  return (cents / 10 ** digits).toFixed(digits);
}

/** Formats an account as its number, its home if it is in a street, and its recipient's name. */
export function partyText({ accounting }: Session, party: string): string {
  const home = accounting.kind === "street" && householdOf(accounting.street, party).name;
  return [party, home, isSiteAccount(party) && accounting.tenants[party]?.name].filter(Boolean).join(" ");
}

export function payeeLines(payee: Payee | null): readonly string[] {
  if (payee === null) return [];
  const change = payee.former === null ? "" : `; CHANGED from ${payee.former.name}, ${payee.former.iban}`;
  return [`payments go to ${payee.name}, ${payee.iban}${change}`];
}
