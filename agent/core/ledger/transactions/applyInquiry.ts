/**
 * Validates the Regulator's inquiries and the gateways' answers, and applies them to the state.
 *
 * @source docs/reference/protocol/records.md, "Inquiries"
 */
import { equalBytes } from "../../bytes.ts";
import type { MemberId } from "../../membership/address.ts";
import { chainIdOf, type GenesisBody } from "../../membership/genesis.ts";
import { gatewaysOf } from "../../membership/roster.ts";
import type { RecordsAct } from "../../records/act.ts";
import {
  ANSWER_SECONDS,
  inquirySignBytes,
  isWithinTerms,
  keptInquiries,
  type ListedInquiry,
  MAX_INQUIRIES_OF_OWNER,
  type SignedInquiry,
} from "../../records/inquiry.ts";
import { type Register, settledSeconds } from "../../records/register.ts";
import { DAY_SECONDS, dayStart, LATEST_SECONDS } from "../../records/timeRange.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { holderOf } from "../state/successions.ts";

/** The reasons for which an inquiry or an answer has no effect. */
export type InquiryRefusal = "INQUIRY_NOT_PERMITTED" | "INQUIRY_OUTDATED" | "INQUIRY_NOT_OPEN";

type Effect = Verdict<LedgerState, InquiryRefusal>;

/** How far an inquiry's time may differ from the ledger's, because an interval may last a day. */
const TOLERANCE_SECONDS = DAY_SECONDS;

/** Returns the Regulator's key, or null if it is or was the GridAdmin's, because the GridAdmin may not read records. */
export function inquirerKeyOf(genesis: GenesisBody, state: LedgerState): Uint8Array | null {
  const key = holderOf(genesis, state, "regulator");
  const adminKeys = [genesis.gridAdminKey, holderOf(genesis, state, "grid-admin")];
  return adminKeys.some((one) => equalBytes(one, key)) ? null : key;
}

/** Returns true if a Regulator with a separate key has signed the inquiry. */
export function isSignedByRegulator(
  { genesis, voters }: LedgerContext,
  state: LedgerState,
  { inquiry, signature }: SignedInquiry,
): boolean {
  const key = inquirerKeyOf(genesis, state);
  return key !== null && voters.verify(key, inquirySignBytes(inquiry, chainIdOf(genesis)), signature);
}

/**
 * Lists an inquiry. Any gateway may pass it on, because only the Regulator can sign it.
 *
 * @param context with the roster of the block
 */
export function applyInquiry(
  context: LedgerContext,
  state: LedgerState,
  register: Register,
  signed: SignedInquiry,
): Effect {
  const { owner, span, atSeconds } = signed.inquiry;
  const now = settledSeconds(context.genesis, state);
  if (!isSignedByRegulator(context, state, signed))
    return reject("INQUIRY_NOT_PERMITTED", "it is not signed by a Regulator with a separate key");
  if (!gatewaysOf(context.roster).some(({ id }) => id === owner))
    return reject("INQUIRY_NOT_PERMITTED", `${owner} is not a gateway of this street`);
  const listed = keptInquiries(state, now);
  const earlier = listed.filter((one) => one.owner === owner);
  // The newest inquiry about a household is never dropped for space, so this also refuses every replay.
  if (Math.abs(atSeconds - now) > TOLERANCE_SECONDS || earlier.some((one) => one.atSeconds >= atSeconds))
    return reject("INQUIRY_OUTDATED");
  // An inquiry keeps its days readable, so it can neither reserve future days nor renew an earlier inquiry.
  if (span.to > dayStart(atSeconds) + DAY_SECONDS || !isWithinTerms(signed.inquiry, register))
    return reject("INQUIRY_NOT_PERMITTED", "the terms do not let the Regulator read these days");
  const dropped =
    earlier.length < MAX_INQUIRIES_OF_OWNER
      ? null
      : (earlier.find(({ answer }) => answer !== null) ?? earlier[0]);
  const dueSeconds = Math.min(LATEST_SECONDS, now + ANSWER_SECONDS);
  const added = { owner, span, atSeconds, dueSeconds, answer: null };
  return accept(withInquiries(state, [...listed.filter((one) => one !== dropped), added]));
}

/** Records a gateway's answer to an inquiry about its own household, also after the deadline. */
export function applyAnswer(
  { genesis }: LedgerContext,
  state: LedgerState,
  signer: MemberId,
  { askedSeconds, records }: Extract<RecordsAct, { kind: "answer" }>,
): Effect {
  const { inquiries = [] } = state;
  const open = inquiries.find((one) => one.owner === signer && one.atSeconds === askedSeconds);
  if (open === undefined || open.answer !== null) return reject("INQUIRY_NOT_OPEN");
  const answered = { ...open, answer: { atSeconds: settledSeconds(genesis, state), records } };
  return accept(withInquiries(state, inquiries.with(inquiries.indexOf(open), answered)));
}

/** Returns the state with these inquiries. An empty list is left out of the state. */
export function withInquiries(state: LedgerState, inquiries: readonly ListedInquiry[]): LedgerState {
  const { inquiries: _, ...without } = state;
  return inquiries.length === 0 ? without : { ...without, inquiries };
}
