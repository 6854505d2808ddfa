/** The content of a `records` transaction. A record is an encrypted load profile. */

import type { MemberId } from "../membership/address.ts";
import { SINCE } from "../membership/contracts.ts";
import type { RecordTerms } from "../membership/recordTerms.ts";
import { DECISION, type Decision, isAllowed } from "./decision.ts";
import { cidOf, ENTRY, type RecordEntry } from "./entry.ts";
import { kindsOf, listOf } from "./form.ts";
import { ANSWERED_RECORDS, SIGNED_INQUIRY, type SignedInquiry } from "./inquiry.ts";
import { fingerprint, SIGNING_KEY } from "./reader.ts";
import { GRANT, type Grant, TERMS } from "./register.ts";
import { INSTANT, TIME_RANGE, type TimeRange } from "./timeRange.ts";

/** The most access decisions in one transaction. This many of the longest fit in a member's transaction. */
export const MAX_DECISIONS = 9;

/**
 * The GridAdmin signs terms, and any gateway signs access decisions and passes on inquiries. The other kinds
 * concern the signer's own records.
 */
export type RecordsAct =
  | { readonly kind: "terms"; readonly terms: RecordTerms }
  | { readonly kind: "record"; readonly entry: RecordEntry }
  /** Replaces any earlier grant to the same reader. */
  | { readonly kind: "grant"; readonly grant: Grant }
  | { readonly kind: "revoke"; readonly reader: string }
  /** Erases every record that overlaps the period. */
  | { readonly kind: "erase"; readonly span: TimeRange }
  | { readonly kind: "decisions"; readonly decisions: readonly Decision[] }
  | { readonly kind: "inquiry"; readonly signed: SignedInquiry }
  /** Answers the inquiry that the Regulator made at `askedSeconds`, with the number of records of its days. */
  | { readonly kind: "answer"; readonly askedSeconds: number; readonly records: number };

/** The encoding of a transaction's content. */
export const RECORDS_ACT = kindsOf<RecordsAct>({
  terms: { terms: TERMS },
  record: { entry: ENTRY },
  grant: { grant: GRANT },
  revoke: { reader: SIGNING_KEY },
  erase: { span: TIME_RANGE },
  decisions: { decisions: listOf(DECISION, MAX_DECISIONS) },
  inquiry: { signed: SIGNED_INQUIRY },
  answer: { askedSeconds: INSTANT, records: ANSWERED_RECORDS },
});

/** Returns the protocol version that a release must know to read a `records` transaction. */
export function recordsActProtocolVersion({ kind }: RecordsAct): number {
  return kind === "inquiry" || kind === "answer" ? SINCE.inquiries : SINCE.records;
}

/**
 * Returns true if a transaction concerns a household's records. `keys` are all keys that the household has
 * had.
 */
export function isAbout(act: RecordsAct, signer: string, keys: ReadonlySet<string>): boolean {
  if (act.kind === "inquiry") return keys.has(act.signed.inquiry.owner);
  return act.kind === "decisions" ? act.decisions.some(({ owner }) => keys.has(owner)) : keys.has(signer);
}

/** Describes a `records` transaction in one line. */
export function recordsActText(act: RecordsAct, nameOf: (id: MemberId) => string): string {
  switch (act.kind) {
    case "terms":
      return termsText({ ...act.terms, keepers: act.terms.keepers?.map(nameOf) ?? null });
    case "record":
      return `record ${cidOf(act.entry.digest)}, ${act.entry.bytes} bytes`;
    case "grant":
      return `grants ${fingerprint(act.grant.reader.key)} access to records`;
    case "revoke":
      return `revokes the grant to ${fingerprint(act.reader)}`;
    case "erase":
      return "erases records";
    case "decisions":
      return act.decisions
        .map(
          ({ reader, owner, outcome }) =>
            `${fingerprint(reader)} requested records of ${nameOf(owner)}: ${isAllowed(outcome) ? `allowed (${outcome})` : outcome}`,
        )
        .join("; ");
    case "inquiry":
      return `inquiry of the Regulator about records of ${nameOf(act.signed.inquiry.owner)}`;
    case "answer":
      return `answers an inquiry of the Regulator; records of its days: ${act.records}`;
    default:
      return act satisfies never;
  }
}

/** Describes the street's terms for records in one line. `keepers` must already be display names. */
export function termsText(
  terms: Omit<RecordTerms, "keepers"> & { readonly keepers: readonly string[] | null },
): string {
  const { keepers, copies, inquiryDays } = terms;
  const who = keepers === null ? "every member" : keepers.join(", ") || "nobody";
  const regulator = inquiryDays === 0 ? "needs a grant" : `may read the last ${inquiryDays} days`;
  return `${who} may keep records, with copies on ${copies} other gateway${copies === 1 ? "" : "s"}; the Regulator ${regulator}`;
}
