/**
 * What a transaction about records must satisfy, and what it does to the register.
 *
 * @source docs/records.md; docs/consent.md
 */
import { enrolledMember } from "../../membership/enrolment.ts";
import { mayKeep, type RecordTerms } from "../../membership/recordTerms.ts";
import type { RecordsAct } from "../../records/act.ts";
import type { Decision } from "../../records/decision.ts";
import {
  type Grant,
  MAX_ERASURES,
  MAX_GRANTS,
  type OwnerPage,
  pageOf,
  type Register,
  registerOf,
  settledSeconds,
  stands,
  withPage,
} from "../../records/register.ts";
import { DAY_SECONDS, dayStart, keptFrom, LATEST_SECONDS, type Span, withSpan } from "../../records/span.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { GRID_ADMIN, type TransactionSigner } from "../state/transaction.ts";

/** Days from terms that let the Regulator read more to the first day that it may read: time to keep no records. */
export const INQUIRY_NOTICE_DAYS = 30;

/** What is signed now may come into the block of the interval before, and an interval may last a day. */
const AHEAD_SECONDS = DAY_SECONDS;

/** So long a grant stays in the state after its end. */
const ENDED_GRANT_SECONDS = 90 * DAY_SECONDS;

/** Codes an act has no effect with. */
export type RecordsRefusal =
  | "RECORDS_NOT_PERMITTED"
  | "RECORDS_SPAN"
  | "RECORDS_TOO_MANY"
  | "RECORDS_NO_GRANT";

type OwnAct = Exclude<RecordsAct, { kind: "terms" | "decisions" }>;
type PageVerdict = Verdict<OwnerPage, RecordsRefusal>;

/**
 * @param context with the roster of the block
 * @param state with the block's intervals settled
 * @returns the state after the act, or why it has no effect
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
      : reject("RECORDS_NOT_PERMITTED", "terms are the GridAdmin's");
  if (register === null) return reject("RECORDS_NOT_PERMITTED", "the street has no terms for records");
  if (signer === GRID_ADMIN || !context.roster.byId.has(signer))
    return reject("RECORDS_NOT_PERMITTED", `${signer} is no member`);
  if (act.kind === "decisions") {
    const ofMembers = act.decisions.filter(({ owner }) => context.roster.byId.has(owner));
    return accept({ ...state, records: withDecisions(register, ofMembers, state.height) });
  }
  // Who may keep no more records still has its say on those that it has.
  if (act.kind === "record" && !mayKeep(register.terms, signer))
    return reject("RECORDS_NOT_PERMITTED", "the terms do not name this member");
  const page = withOwnAct(pruned(pageOf(register, signer), now), act, now);
  return page.kind === "accept" ? accept({ ...state, records: withPage(register, page.value) }) : page;
}

/**
 * Records and grants end with their key, which may have been stolen; leave to keep records stays with the household.
 *
 * @param context with the roster of the block
 * @param parent state before the block
 * @param state within it
 * @returns that state with a register that knows of the block's members alone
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
  return {
    ...state,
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
    const page = pageOf(before, owner);
    return withPage(before, { ...page, decisions: page.decisions + 1, decidedAt });
  }, register);
}

function pruned(page: OwnerPage, now: number): OwnerPage {
  return {
    ...page,
    erased: page.erased.filter(({ to }) => to > keptFrom(now)),
    grants: page.grants.filter(({ grant }) => grant.untilSeconds + ENDED_GRANT_SECONDS > now),
  };
}

function withOwnAct(page: OwnerPage, act: OwnAct, now: number): PageVerdict {
  switch (act.kind) {
    case "record":
      return withRecord(page, act.entry.span, now);
    case "grant":
      return withGrant(page, act.grant, now);
    case "revoke": {
      const given = page.grants.find((one) => one.grant.reader.key === act.reader && stands(one, now));
      if (given === undefined) return reject("RECORDS_NO_GRANT");
      const ended = { grant: { ...given.grant, untilSeconds: now }, isRevoked: true };
      return accept({ ...page, grants: page.grants.map((one) => (one === given ? ended : one)) });
    }
    case "erase": {
      if (act.span.to > now + AHEAD_SECONDS) return reject("RECORDS_SPAN", "it ends in the future");
      const erased = withSpan(page.erased, act.span);
      return erased.length > MAX_ERASURES
        ? reject("RECORDS_TOO_MANY", `${MAX_ERASURES} erased spans`)
        : accept({ ...page, erased });
    }
    default:
      return act satisfies never;
  }
}

/** One record for a second, for good: none is replaced by a more convenient one. */
function withRecord(page: OwnerPage, { from, to }: Span, now: number): PageVerdict {
  if (from < page.recordedTo) return reject("RECORDS_SPAN", "it begins before the end of the newest record");
  if (to > dayStart(from) + DAY_SECONDS) return reject("RECORDS_SPAN", "it is not within one day");
  if (to > now + AHEAD_SECONDS) return reject("RECORDS_SPAN", "it ends in the future");
  return accept({ ...page, recordedTo: to });
}

function withGrant(page: OwnerPage, grant: Grant, now: number): PageVerdict {
  if (grant.untilSeconds <= now) return reject("RECORDS_SPAN", "the grant is over already");
  const others = page.grants.filter((one) => one.grant.reader.key !== grant.reader.key);
  const yielding = others.length < MAX_GRANTS ? null : others.find((one) => !stands(one, now));
  if (yielding === undefined) return reject("RECORDS_TOO_MANY", `${MAX_GRANTS} grants stand`);
  return accept({
    ...page,
    grants: [...others.filter((one) => one !== yielding), { grant, isRevoked: false }],
  });
}
