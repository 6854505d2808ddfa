/**
 * Records in the state. It lists none of them: of each owner it says how far they reach, what is erased, and who may
 * read. So it does not grow with the years, and a holder needs no old block.
 *
 * @source docs/decisions.md, "The state lists no records"
 */
import { count } from "../codec.ts";
import type { MemberId } from "../membership/address.ts";
import type { GenesisBody } from "../membership/genesis.ts";
import { cborRecordTerms, type RecordTerms, recordTermsDecoder } from "../membership/recordTerms.ts";
import { MAX_KEYS } from "../membership/rosterDelta.ts";
import { FLAG, type Form, fieldsOf, listOf, MEMBER, plain } from "./form.ts";
import { READER, type Reader } from "./reader.ts";
import { INSTANT, LATEST_SECONDS, SPAN, type Span } from "./span.ts";

/** Of one owner, ended ones included: more readers than a household has. */
export const MAX_GRANTS = 16;

/** Erased spans of one owner that do not touch; a wider one takes the place of several. */
export const MAX_ERASURES = 32;

/** A reader may have the records within a span, until an instant. */
export type Grant = { readonly reader: Reader; readonly span: Span; readonly untilSeconds: number };

/** A grant stays for a while after its end, so that its reader is told why. */
export type GivenGrant = { readonly grant: Grant; readonly isRevoked: boolean };

/** One owner's part. */
export type OwnerPage = {
  readonly owner: MemberId;
  /** End of its newest record; none begins earlier from now on. */
  readonly recordedTo: number;
  readonly erased: readonly Span[];
  /** Oldest first, one for a reader. */
  readonly grants: readonly GivenGrant[];
  /** How many decisions on its records the ledger has, and the height of the newest: an audit knows what it lacks. */
  readonly decisions: number;
  readonly decidedAt: number;
};

/** Of a street that has terms. */
export type Register = {
  readonly terms: RecordTerms;
  /** The Regulator reads by the terms nothing from before this second. */
  readonly inquiryFrom: number;
  /** Of members, in the order of their ids. */
  readonly pages: readonly OwnerPage[];
};

/** A state, as far as records are concerned. */
export type RecordsFacts = {
  /** Null without terms, and before block 1. */
  readonly records: Register | null;
};

/** Form of terms. */
export const TERMS: Form<RecordTerms> = { write: cborRecordTerms, read: recordTermsDecoder };

/** Form of a grant. */
export const GRANT = fieldsOf<Grant>({ reader: READER, span: SPAN, untilSeconds: INSTANT });

const PAGE = fieldsOf<OwnerPage>({
  owner: MEMBER,
  recordedTo: INSTANT,
  erased: listOf(SPAN, MAX_ERASURES),
  grants: listOf(fieldsOf<GivenGrant>({ grant: GRANT, isRevoked: FLAG }), MAX_GRANTS),
  decisions: plain(count()),
  decidedAt: plain(count()),
});

/** Form of the register. */
export const REGISTER = fieldsOf<Register>({
  terms: TERMS,
  inquiryFrom: INSTANT,
  pages: listOf(PAGE, MAX_KEYS),
});

/** @returns the register after that state; null in a street without terms */
export function registerOf(genesis: GenesisBody, { records }: RecordsFacts): Register | null {
  return (
    records ?? (genesis.records === undefined ? null : { terms: genesis.records, inquiryFrom: 0, pages: [] })
  );
}

/** @returns that owner's page, also before its first act */
export function pageOf({ pages }: Register, owner: MemberId): OwnerPage {
  return (
    pages.find((page) => page.owner === owner) ?? {
      owner,
      recordedTo: 0,
      erased: [],
      grants: [],
      decisions: 0,
      decidedAt: 0,
    }
  );
}

/** @returns the register with that page in the place of its owner's */
export function withPage(register: Register, page: OwnerPage): Register {
  const pages = [...register.pages.filter(({ owner }) => owner !== page.owner), page];
  return { ...register, pages: pages.sort((one, other) => (one.owner < other.owner ? -1 : 1)) };
}

/** @returns true while it is neither revoked nor over */
export function stands({ grant, isRevoked }: GivenGrant, nowSeconds: number): boolean {
  return !isRevoked && nowSeconds < grant.untilSeconds;
}

/** @returns the ledger's own time: the end of the last settled interval, in seconds since 1970 */
export function settledSeconds(
  { intervalMs }: GenesisBody,
  state: { readonly nextInterval: number },
): number {
  return Math.min(LATEST_SECONDS, Math.floor((state.nextInterval * intervalMs) / 1_000));
}
