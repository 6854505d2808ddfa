/**
 * An inquiry is the Regulator's signed request for a household's records without a grant. The ledger state lists
 * the recent ones with their answers, because a gateway that was offline for long may never receive their blocks.
 *
 * @source docs/reference/protocol/records.md, "Inquiries"
 */
import { bytes, count, encode } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import type { MemberId } from "../membership/address.ts";
import { MAX_KEYS } from "../membership/rosterDelta.ts";
import { SIGNATURE_BYTES, signBytes } from "../signature.ts";
import { fieldsOf, listOf, MEMBER, orNull, plain } from "./form.ts";
import type { Register } from "./register.ts";
import { covers, DAY_SECONDS, dayStart, INSTANT, keptFrom, TIME_RANGE, type TimeRange } from "./timeRange.ts";

/** How long a gateway has to answer. A household that is away for a weekend is not listed as unanswered. */
export const ANSWER_SECONDS = 3 * DAY_SECONDS;

/** How long the Regulator can still read an inquiry's days after the answer, even if they have become too old. */
export const FETCH_SECONDS = 30 * DAY_SECONDS;

/** The most inquiries about one household in the state. The blocks contain all of them. */
export const MAX_INQUIRIES_OF_OWNER = 8;

/** The states of an inquiry. It is `unanswered` once its deadline has passed, until a late answer arrives. */
export const INQUIRY_STATES = ["waiting", "answered", "unanswered"] as const;

/** What the Regulator signs. The reason is not part of it, because every member can read the ledger. */
export type Inquiry = {
  readonly owner: MemberId;
  readonly span: TimeRange;
  /** The Regulator's time. Together with the owner, it identifies the inquiry. */
  readonly atSeconds: number;
};

/** An inquiry with the Regulator's signature. */
export type SignedInquiry = { readonly inquiry: Inquiry; readonly signature: Uint8Array };

/** An inquiry in the ledger state. `dueSeconds` and the time of the answer are the ledger's own time. */
export type ListedInquiry = Inquiry & {
  readonly dueSeconds: number;
  /** `records` is the number of records of these days that the owner's gateway had. */
  readonly answer: { readonly atSeconds: number; readonly records: number } | null;
};

/** The part of the ledger state that lists inquiries. */
export type InquiryFacts = {
  /** Sorted in the order in which they were recorded. Absent while there are none. */
  readonly inquiries?: readonly ListedInquiry[];
};

const INQUIRY_FIELDS = { owner: MEMBER, span: TIME_RANGE, atSeconds: INSTANT };
const INQUIRY = fieldsOf<Inquiry>(INQUIRY_FIELDS);

/** The encoding of the number of records in an answer. The bound keeps the state small. */
export const ANSWERED_RECORDS = plain(count(65_535));

/** The encoding of a signed inquiry. */
export const SIGNED_INQUIRY = fieldsOf<SignedInquiry>({
  inquiry: INQUIRY,
  signature: plain(bytes(SIGNATURE_BYTES)),
});

/** The encoding of the inquiries in the state. */
export const INQUIRIES = listOf(
  fieldsOf<ListedInquiry>({
    ...INQUIRY_FIELDS,
    dueSeconds: INSTANT,
    answer: orNull(fieldsOf({ atSeconds: INSTANT, records: ANSWERED_RECORDS })),
  }),
  MAX_KEYS * MAX_INQUIRIES_OF_OWNER,
);

/** Returns the bytes that the Regulator signs. `chainId` is that of the genesis, so it survives a recovery. */
export function inquirySignBytes(inquiry: Inquiry, chainId: Hash): Uint8Array {
  return signBytes(
    { type: "inquiry", chainId, epoch: 0, height: 0, round: 0 },
    hashOf(encode(INQUIRY.write(inquiry))),
  );
}

/** Returns the bytes that the Regulator signs to get the list of inquiries from a gateway. */
export function inquiryListSignBytes(atSeconds: number, chainId: Hash): Uint8Array {
  return signBytes(
    { type: "inquiry-list", chainId, epoch: 0, height: 0, round: 0 },
    hashOf(encode(atSeconds)),
  );
}

/** Returns the state of an inquiry at the ledger's time. */
export function inquiryState(
  { answer, dueSeconds }: ListedInquiry,
  ledgerSeconds: number,
): (typeof INQUIRY_STATES)[number] {
  if (answer !== null) return "answered";
  return ledgerSeconds > dueSeconds ? "unanswered" : "waiting";
}

/** Returns the inquiries about days for which records are still kept. */
export function keptInquiries(
  { inquiries = [] }: InquiryFacts,
  nowSeconds: number,
): readonly ListedInquiry[] {
  return inquiries.filter(({ span }) => span.to > keptFrom(nowSeconds));
}

/** Returns true if the terms alone let the Regulator read these days at `atSeconds`. */
export function isWithinTerms({ span, atSeconds }: Inquiry, register: Register): boolean {
  return register.terms.inquiryDays > 0 && span.from >= oldestReadable(register, atSeconds);
}

/**
 * Returns true if the Regulator may read these days at `atSeconds`. The days of a listed inquiry stay
 * readable, so that a gateway cannot escape an inquiry by staying offline until they are too old.
 */
export function isOpenToInquiry(
  inquiry: Inquiry,
  register: Register,
  listed: readonly ListedInquiry[],
): boolean {
  if (isWithinTerms(inquiry, register)) return true;
  const { owner, span, atSeconds } = inquiry;
  if (register.terms.inquiryDays === 0 || span.from < register.inquiryFrom) return false;
  // An inquiry ends on the day on which it was made, whereas the repeated request may be for the whole month.
  const tooOld = { from: span.from, to: Math.min(span.to, oldestReadable(register, atSeconds)) };
  return listed.some(
    (one) =>
      one.owner === owner &&
      covers(one.span, tooOld) &&
      (one.answer === null || atSeconds < one.answer.atSeconds + FETCH_SECONDS),
  );
}

function oldestReadable({ terms, inquiryFrom }: Register, atSeconds: number): number {
  return Math.max(inquiryFrom, dayStart(atSeconds) - terms.inquiryDays * DAY_SECONDS);
}
