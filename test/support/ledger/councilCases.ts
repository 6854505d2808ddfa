/** Builds states of a street with a council directly, without blocks or signatures. Homes are named by number. */
import type { Bylaws } from "../../../agent/core/council/bylaws.ts";
import {
  type Council,
  newCouncil,
  type OpenProposal,
  type StopState,
} from "../../../agent/core/council/council.ts";
import type { Motion } from "../../../agent/core/council/motion.ts";
import { genesisState, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import type { SelfGoverned } from "../../../agent/core/ledger/transactions/council/enactMotion.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import { height, intervalIndex, pricePerKwh } from "../../../agent/core/units.ts";
import type { Verdict } from "../../../agent/core/verdict.ts";
import { FIRST_INTERVAL, testContext } from "./chainBuilder.ts";
import { signPolicy, testPolicy } from "./testPolicy.ts";
import { homeId } from "./votingStreet.ts";

/** A proposal needs more than half of the households, and is open for four intervals. */
export const MAJORITY = { share: [1, 2], period: 4 } as const;

const contexts = new Map<number, LedgerContext>();
const ids = new Map<number, MemberId>();

export function home(number: number): MemberId {
  const id = ids.get(number) ?? homeId(`dep${number}`);
  ids.set(number, id);
  return id;
}

/** Returns the context of homes 1 to `homes` under the usual test policy. */
export function streetOf(homes: number): LedgerContext {
  const context =
    contexts.get(homes) ??
    testContext(homes, { constitution: MAJORITY, policies: [signPolicy(testPolicy(FIRST_INTERVAL))] });
  contexts.set(homes, context);
  return context;
}

export function councilWith(changes: Partial<Council> = {}): Council {
  return { ...newCouncil(MAJORITY), proposed: changes.open?.length ?? 0, ...changes };
}

/** Returns the state before interval 1,000. */
export function stateOf(
  context: LedgerContext,
  council: Partial<Council> = {},
  changes: Partial<LedgerState> = {},
): SelfGoverned {
  return { ...genesisState(context), ...changes, council: councilWith(council) };
}

/**
 * Returns a proposal that ends with interval 1,004. Its proposer is the first home that voted yes, or else the
 * GridAdmin.
 */
export function proposal(
  number: number,
  motion: Motion,
  {
    yes = [],
    no = [],
    ends = 1_004,
  }: { yes?: readonly number[]; no?: readonly number[]; ends?: number } = {},
): OpenProposal {
  const proposer = yes[0] === undefined ? null : home(yes[0]);
  return { number, proposer, motion, ends: intervalIndex(ends), yes: yes.map(home), no: no.map(home) };
}

export function stops(byHome: Readonly<Record<number, StopState>>): Council["stops"] {
  return Object.entries(byHome).map(([number, stop]) => [home(Number(number)), stop]);
}

export function about(kind: "critical" | "ordinary" | "stop" | "resume", number: number): Motion {
  return { kind, member: home(number) };
}

export function changing(changes: Partial<Bylaws>): Motion {
  return { kind: "bylaws", changes };
}

export function feeOf(microCoinsPerKwh: number): Motion {
  return changing({ fee: pricePerKwh(BigInt(microCoinsPerKwh)) });
}

export function rosterMotion(kind: "revoke" | "suspend" | "reinstate", number: number) {
  return { kind: "roster", change: { kind, member: home(number) } } as const;
}

/** Returns the part of a state in which this change of the roster waits to become active. */
export function pending(change: RosterChange): Pick<LedgerState, "pendingChange"> {
  return { pendingChange: { change, activeAt: height(2) } };
}

/** Returns the value of a verdict, and throws if it is a refusal. */
export function accepted<T>(verdict: Verdict<T>): T {
  if (verdict.kind !== "accept") throw new Error(`refused with ${verdict.code}`);
  return verdict.value;
}

/** Returns `accept`, or the code of the refusal. */
export function codeOf(verdict: Verdict<unknown>): string {
  return verdict.kind === "accept" ? verdict.kind : verdict.code;
}
