/** The words that banks write in a column for the direction of a payment, and in a column for its status. */

import type { RowStatus } from "./statement.ts";

/** `Lastschrift` is missing on purpose: a direct debit that the site collects is money coming in. */
const DEBIT =
  /^(-|s|soll|d|db|dr|dbit|debit|debet|debito|af|out|outflow|outgoing|ausgang|ausgabe|belastung|withdrawal|expense)$/;
const CREDIT =
  /^(\+|h|haben|c|k|cr|crdt|credit|kredit|credito|bij|in|inflow|incoming|eingang|einnahme|gutschrift|deposit|income)$/;

const FINAL = new RegExp(
  `^(${[
    "|book|booked|complete|completed|posted|cleared|settled|paid|executed|processed|received|reconciled",
    "success|successful|succeeded|done|final|ok",
    "(umsatz )?gebucht|verbucht|abgeschlossen|ausgefuhrt|bezahlt|erledigt|eingegangen",
    "geboekt|voltooid|uitgevoerd|execute|effectue|comptabilise|termine|eseguito|contabilizzato|completado",
  ].join("|")})$`,
);
const NOT_FINAL = new RegExp(
  `^(${[
    "pdng|pending|processing|scheduled|authori[sz]ed|reserved|on hold|open|unpaid|uncleared|expired",
    "cancell?ed|declined|denied|rejected|reversed|reverted|returned|refunded|failed|void|voided",
    "(umsatz )?vorgemerkt|offen|ausstehend|in bearbeitung|storniert|abgelehnt|abgebrochen|fehlgeschlagen",
    "zuruckgebucht|in behandeling|geannuleerd|geweigerd|en attente|en cours|annule|refuse|rejete",
  ].join("|")})$`,
);
/** No known word is longer. */
const MAX_WORD_CHARACTERS = 40;

/** Reduces a word to lower case without accents, so that its spelling does not matter. */
export function plainWord(text: string): string {
  return text.slice(0, MAX_WORD_CHARACTERS).normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().trim();
}

/** Returns the direction that a word stands for, or null if the word is not known. */
export function directionOf(text: string): "debit" | "credit" | null {
  const word = plainWord(text);
  return DEBIT.test(word) ? "debit" : CREDIT.test(word) ? "credit" : null;
}

/** Classifies a status. An empty cell is final, because many banks mark only the exceptions. */
export function statusOf(text: string, finalValues: readonly string[] = []): RowStatus {
  const word = plainWord(text);
  const isFinal = FINAL.test(word) || finalValues.some((value) => plainWord(value) === word);
  const kind = isFinal ? "final" : NOT_FINAL.test(word) ? "not-final" : "unknown";
  return { kind, text: text.slice(0, MAX_WORD_CHARACTERS) };
}
