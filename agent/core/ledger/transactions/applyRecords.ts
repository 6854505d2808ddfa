/**
 * Validates transactions about encrypted load profiles (records), and applies them to the register.
 *
 * @source docs/reference/protocol/records.md; docs/guides/my-data.md
 */

import { enrolledMember } from "../../membership/enrolment.ts";
import { mayKeep, type RecordTerms } from "../../membership/recordTerms.ts";
import type { RecordsAct } from "../../records/act.ts";
import type { Decision } from "../../records/decision.ts";
import {
  type Grant,
  isGrantActive,
  MAX_ERASURES,
  MAX_GRANTS,
  type Register,
  type RegisterEntry,
  registerEntryOf,
  registerOf,
  settledSeconds,
  withRegisterEntry,
} from "../../records/register.ts";
import {
  DAY_SECONDS,
  dayStart,
  keptFrom,
  LATEST_SECONDS,
  type TimeRange,
  withTimeRange,
} from "../../records/timeRange.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { GRID_ADMIN, isMemberSigner, type TransactionSigner } from "../state/transaction.ts";
import { applyAnswer, applyInquiry, type InquiryRefusal, withInquiries } from "./applyInquiry.ts";

/**
 * The notice period in days before terms that widen the Regulator's access apply. It gives households time to
 * stop keeping records.
 */
export const INQUIRY_NOTICE_DAYS = 30;

/**
 * How far a record may end after the ledger's time. A transaction signed now may enter the block of the
 * previous interval, and an interval may last a day.
 */
const AHEAD_SECONDS = DAY_SECONDS;

/** How long a grant stays in the state after it ends. */
const ENDED_GRANT_SECONDS = 90 * DAY_SECONDS;

/** The reasons for which a `records` transaction has no effect. */
export type RecordsRefusal =
  InquiryRefusal | "RECORDS_NOT_PERMITTED" | "RECORDS_SPAN" | "RECORDS_TOO_MANY" | "RECORDS_NO_GRANT";

type OwnAct = Exclude<RecordsAct, { kind: "terms" | "decisions" | "inquiry" | "answer" }>;
type EntryVerdict = Verdict<RegisterEntry, RecordsRefusal>;

/**
 * Applies a `records` transaction.
 *
 * @param context with the roster of the block
 * @param state the state after the block's intervals
 */
export function applyRecords(
  context: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  act: RecordsAct,
): Verdict<LedgerState, RecordsRefusal> {
  const register = registerOf(context.genesis, state);
  const now = settledSeconds(context.genesis, state);
  if (act.kind === "terms")
    return signer === GRID_ADMIN
      ? accept({ ...state, records: withTerms(register, act.terms, now) })
      : reject("RECORDS_NOT_PERMITTED", "only the GridAdmin can set the terms");
  if (register === null) return reject("RECORDS_NOT_PERMITTED", "the street has no terms for records");
  if (!isMemberSigner(signer) || !context.roster.byId.has(signer))
    return reject("RECORDS_NOT_PERMITTED", `${signer} is not a member`);
  if (act.kind === "inquiry") return applyInquiry(context, state, register, act.signed);
  if (act.kind === "answer") return applyAnswer(context, state, signer, act);
  if (act.kind === "decisions") {
    const ofMembers = act.decisions.filter(({ owner }) => context.roster.byId.has(owner));
    return accept({ ...state, records: withDecisions(register, ofMembers, state.height) });
  }
  // A member that may not add records can still grant, revoke and erase those that it has.
  if (act.kind === "record" && !mayKeep(register.terms, signer))
    return reject("RECORDS_NOT_PERMITTED", "the terms do not allow this member to keep records");
  const page = withOwnAct(pruned(registerEntryOf(register, signer), now), act, now);
  return page.kind === "accept"
    ? accept({ ...state, records: withRegisterEntry(register, page.value) })
    : page;
}

/**
 * Removes the register entries of keys that are not in the block's roster. Records, grants and inquiries
 * end with their key, because it may have been stolen. The permission to keep records moves to the household's new key.
 *
 * @param context with the roster of the block
 * @param parent the state before the block
 * @param state the intermediate state within the block
 */
export function withRecordsOfRoster(
  { genesis, roster }: LedgerContext,
  parent: LedgerState,
  state: LedgerState,
): LedgerState {
  const register = registerOf(genesis, state);
  if (register === null) return state;
  const change = parent.pendingChange?.change;
  const keepers = register.terms.keepers?.map((keeper) =>
    change?.kind === "rekey" && change.member === keeper && !roster.byId.has(keeper)
      ? enrolledMember(change.enrolment.body)
      : keeper,
  );
  const pages = register.pages.filter(({ owner }) => roster.byId.has(owner));
  const inquiries = (state.inquiries ?? []).filter(({ owner }) => roster.byId.has(owner));
  return {
    ...withInquiries(state, inquiries),
    records: { ...register, terms: { ...register.terms, keepers: keepers ?? null }, pages },
  };
}

function withTerms(before: Register | null, terms: RecordTerms, now: number): Register {
  const isWider = terms.inquiryDays > (before?.terms.inquiryDays ?? 0);
  const noticed = Math.min(LATEST_SECONDS, dayStart(now) + (INQUIRY_NOTICE_DAYS + 1) * DAY_SECONDS);
  return { terms, inquiryFrom: isWider ? noticed : (before?.inquiryFrom ?? 0), pages: before?.pages ?? [] };
}

function withDecisions(register: Register, decisions: readonly Decision[], decidedAt: number): Register {
  return decisions.reduce((before, { owner }) => {
    const page = registerEntryOf(before, owner);
    return withRegisterEntry(before, { ...page, decisions: page.decisions + 1, decidedAt });
  }, register);
}

function pruned(page: RegisterEntry, now: number): RegisterEntry {
  return {
    ...page,
    erased: page.erased.filter(({ to }) => to > keptFrom(now)),
    grants: page.grants.filter(({ grant }) => grant.untilSeconds + ENDED_GRANT_SECONDS > now),
  };
}

function withOwnAct(page: RegisterEntry, act: OwnAct, now: number): EntryVerdict {
  switch (act.kind) {
    case "record":
      return withRecord(page, act.entry.span, now);
    case "grant":
      return withGrant(page, act.grant, now);
    case "revoke": {
      const given = page.grants.find((one) => one.grant.reader.key === act.reader && isGrantActive(one, now));
      if (given === undefined) return reject("RECORDS_NO_GRANT");
      const ended = { grant: { ...given.grant, untilSeconds: now }, isRevoked: true };
      return accept({ ...page, grants: page.grants.map((one) => (one === given ? ended : one)) });
    }
    case "erase": {
      if (act.span.to > now + AHEAD_SECONDS) return reject("RECORDS_SPAN", "the period ends in the future");
      const erased = withTimeRange(page.erased, act.span);
      return erased.length > MAX_ERASURES
        ? reject("RECORDS_TOO_MANY", `the limit is ${MAX_ERASURES} separate erased periods`)
        : accept({ ...page, erased });
    }
    default:
      return act satisfies never;
  }
}

/**
 * Registers a record. Each second can be covered by only one record, so that an owner cannot replace a record
 * with a more convenient one.
 */
function withRecord(page: RegisterEntry, { from, to }: TimeRange, now: number): EntryVerdict {
  if (from < page.recordedTo) return reject("RECORDS_SPAN", "the record starts before the previous one ends");
  if (to > dayStart(from) + DAY_SECONDS)
    return reject("RECORDS_SPAN", "the record extends over more than one UTC day");
  if (to > now + AHEAD_SECONDS) return reject("RECORDS_SPAN", "the record ends in the future");
  return accept({ ...page, recordedTo: to });
}

function withGrant(page: RegisterEntry, grant: Grant, now: number): EntryVerdict {
  if (grant.untilSeconds <= now) return reject("RECORDS_SPAN", "the grant has already expired");
  const others = page.grants.filter((one) => one.grant.reader.key !== grant.reader.key);
  const yielding = others.length < MAX_GRANTS ? null : others.find((one) => !isGrantActive(one, now));
  if (yielding === undefined) return reject("RECORDS_TOO_MANY", `${MAX_GRANTS} grants are already active`);
  return accept({
    ...page,
    grants: [...others.filter((one) => one !== yielding), { grant, isRevoked: false }],
  });
}
