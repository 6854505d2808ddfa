/** What a transaction of the kind `records` asks for. */
import type { MemberId } from "../membership/address.ts";
import type { RecordTerms } from "../membership/recordTerms.ts";
import { DECISION, type Decision, isAllowed } from "./decision.ts";
import { cidOf, ENTRY, type RecordEntry } from "./entry.ts";
import { kindsOf, listOf } from "./form.ts";
import { fingerprint, SIGNING_KEY } from "./reader.ts";
import { GRANT, type Grant, TERMS } from "./register.ts";
import { SPAN, type Span } from "./span.ts";

/** As many of the longest as a member's transaction has room for. */
export const MAX_DECISIONS = 9;

/** Terms are the GridAdmin's, decisions any gateway's; all else is about the signer's own records. */
export type RecordsAct =
  | { readonly kind: "terms"; readonly terms: RecordTerms }
  | { readonly kind: "record"; readonly entry: RecordEntry }
  /** In the place of what that reader was granted before. */
  | { readonly kind: "grant"; readonly grant: Grant }
  | { readonly kind: "revoke"; readonly reader: string }
  /** Of every record that has a second in the span. */
  | { readonly kind: "erase"; readonly span: Span }
  | { readonly kind: "decisions"; readonly decisions: readonly Decision[] };

/** Form of an act. */
export const RECORDS_ACT = kindsOf<RecordsAct>({
  terms: { terms: TERMS },
  record: { entry: ENTRY },
  grant: { grant: GRANT },
  revoke: { reader: SIGNING_KEY },
  erase: { span: SPAN },
  decisions: { decisions: listOf(DECISION, MAX_DECISIONS) },
});

/** @param signer of the act @param keys that a household has had @returns true when it is about that household's records */
export function isAbout(act: RecordsAct, signer: string, keys: ReadonlySet<string>): boolean {
  return act.kind === "decisions" ? act.decisions.some(({ owner }) => keys.has(owner)) : keys.has(signer);
}

/** @returns it in one line */
export function recordsActText(act: RecordsAct, nameOf: (id: MemberId) => string): string {
  switch (act.kind) {
    case "terms":
      return termsText({ ...act.terms, keepers: act.terms.keepers?.map(nameOf) ?? null });
    case "record":
      return `record ${cidOf(act.entry.digest)}, ${act.entry.bytes} bytes`;
    case "grant":
      return `grants records to ${fingerprint(act.grant.reader.key)}`;
    case "revoke":
      return `revokes the grant of ${fingerprint(act.reader)}`;
    case "erase":
      return "erases records";
    case "decisions":
      return act.decisions
        .map(
          ({ reader, owner, outcome }) =>
            `${fingerprint(reader)} asked for records of ${nameOf(owner)}: ${isAllowed(outcome) ? `allowed (${outcome})` : outcome}`,
        )
        .join("; ");
    default:
      return act satisfies never;
  }
}

/** @param terms with keepers as they are to be shown @returns them in one line */
export function termsText(
  terms: Omit<RecordTerms, "keepers"> & { readonly keepers: readonly string[] | null },
): string {
  const { keepers, copies, inquiryDays } = terms;
  const who = keepers === null ? "every member" : keepers.join(", ") || "nobody";
  const regulator = inquiryDays === 0 ? "needs a grant" : `may read the last ${inquiryDays} days`;
  return `${who} may keep records, each with ${copies} more gateways; the Regulator ${regulator}`;
}
