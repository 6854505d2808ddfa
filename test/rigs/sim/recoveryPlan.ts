/**
 * The plan of mode "recovery". It decides when the street permanently loses its quorum, when each survivor renounces
 * the epoch, and when each learns of the next one. The survivors' reports prove what was decided, even with as many
 * Byzantine survivors as the rule tolerates, and the survivors form a quorum of the next epoch. Some seeds have one
 * honest report too few.
 */
import { type Draw, drawFor } from "./draw.ts";
import { expectedMaxFaulty, expectedQuorum, expectedReports } from "./expectedQuorum.ts";
import { GENERAL_LIES, type Liar } from "./lies.ts";
import type { Crash, Cut, Scenario } from "./scenario.ts";

/** The kinds of report that a Byzantine member makes. */
const REPORTS = ["true", "behind", "without-prepared"] as const;

/** How one surviving gateway enters the next epoch. Times count from the loss or from the signing of the recovery. */
export type Leaver = {
  readonly member: number;
  /** Null if the gateway never renounces the epoch and keeps running in it. */
  readonly renouncesAfterMs: number | null;
  /** If true, the power fails between the renunciation and the report, and the gateway is asked again. */
  readonly isCutBetween: boolean;
  /** If true, the gateway keeps running in the old epoch after its report, without voting. */
  readonly followsOn: boolean;
  readonly reports: (typeof REPORTS)[number];
  /** If true, it first submits a report with an invalid proof, which the GridAdmin refuses by name and omits. */
  readonly isForgedFirst: boolean;
  readonly hearsAfterMs: number;
  /**
   * The genesis file that it is offered after entering the epoch: the old one, or a second one with the same number.
   */
  readonly isTempted: "with-old" | "with-second" | null;
};

/** The recovery of one seed. */
export type RecoveryPlan = {
  /**
   * The loss begins with an honest gateway's first vote or decision of this kind after `armedMs`, or else at
   * `latestMs`.
   */
  readonly trigger: {
    readonly kind: (typeof TRIGGERS)[number];
    readonly armedMs: number;
    readonly latestMs: number;
  };
  /** The members that are permanently lost with their disks, and how long after the trigger. */
  readonly gone: readonly { readonly member: number; readonly afterMs: number }[];
  /** How long the whole network is down after the trigger. */
  readonly severedMs: number;
  /** The lost members that the GridAdmin declares lost. */
  readonly declared: readonly number[];
  readonly left: readonly Leaver[];
  /** If true, the GridAdmin first tries with the shortest chain. */
  readonly hasShortBlocks: boolean;
  /** True if the survivors form a quorum of the next epoch, provided that it begins. */
  readonly isQuorumLeft: boolean;
  /** How long the run continues without faults after the last survivor learns of the next epoch. */
  readonly afterwardsMs: number;
};

const TRIGGERS = ["proposal", "prepare", "commit", "round-change", "decision", "time"] as const;
const TOO_FEW_SHARE = 0.1;
const ALONE_SHARE = 0.3;
/** The latest time of the loss and the end of the run, in intervals from the start. */
const LATEST_LOSS = 4.5;
const LONGEST = 11;
/** The earliest time of the trigger, as a fraction of the latest time of the loss. */
const EARLIEST_TRIGGER = 0.3;
/** The longest times for renouncing and for distributing the next genesis, in intervals. */
const RENOUNCING = 2;
const HEARING = 2;

/** The numbers of lost members, of survivors that have lost their votes, and of Byzantine survivors. */
type Losses = {
  readonly gone: number;
  readonly declared: number;
  readonly forgetful: number;
  readonly liars: number;
};

/** Adds a recovery to a scenario of mode "recovery" that has no Byzantine members yet. */
export function withRecovery(plan: Scenario): Scenario {
  const { seed, members, intervalMs, byzantine } = plan;
  const draw = drawFor(seed, `recovery ${members}`);
  const isTooFew = draw.chance(TOO_FEW_SHARE);
  const losses = drawnLosses(draw, members, byzantine, isTooFew);
  const order = draw.some(
    Array.from({ length: members }, (_, index) => index),
    members,
  );
  const gone = order.slice(0, losses.gone);
  const left = order.slice(losses.gone);
  const declared = gone.slice(0, losses.declared);
  const lying = left.slice(0, losses.liars);
  const forgetful = left.slice(losses.liars, losses.liars + losses.forgetful);
  const spare = left.length - losses.forgetful - expectedReports(members, losses.declared);
  const running = left.slice(losses.liars + losses.forgetful).slice(0, draw.integer(0, Math.max(0, spare)));
  const lossMs = LATEST_LOSS * intervalMs;
  const isAlone = draw.chance(ALONE_SHARE);
  return {
    ...plan,
    faultsEndMs: LONGEST * intervalMs,
    cuts: isAlone ? [...plan.cuts, ...aloneCuts(draw, order, intervalMs)] : plan.cuts,
    liars: liarsOf(draw, members, lying, declared),
    crashes: [
      ...plan.crashes.filter(({ disk }) => disk === "cache-only"),
      ...forgetful.map((member) => forgetting(draw, member, lossMs)),
    ],
    recovery: {
      trigger: {
        kind: draw.one(TRIGGERS),
        armedMs: draw.within(EARLIEST_TRIGGER, 1) * lossMs,
        latestMs: lossMs,
      },
      gone: gone.map((member) => ({ member, afterMs: draw.one([0, 0, draw.within(0, 0.5) * intervalMs]) })),
      severedMs: draw.chance(0.6) ? draw.within(0.1, 1.8) * intervalMs : 0,
      declared,
      left: left.map((member) => leaverOf(draw, member, intervalMs, lying, running)),
      isQuorumLeft: isQuorumLeft(members, losses),
      hasShortBlocks: draw.chance(0.3),
      afterwardsMs: draw.within(0, 1) * intervalMs,
    },
  };
}

/** Every number of Byzantine members is equally likely. */
function drawnLosses(draw: Draw, members: number, liars: number | null, isTooFew: boolean): Losses {
  const wished = lossesOf(members).filter((losses) => isTooFewOf(members, losses) === isTooFew);
  const all = wished.length > 0 ? wished : lossesOf(members);
  const possible = [...new Set(all.map((losses) => losses.liars))];
  const wanted = liars !== null && possible.includes(liars) ? liars : draw.one(possible);
  return draw.one(all.filter((losses) => losses.liars === wanted));
}

/** Lists all losses that a street of this size can survive, and all for which it lacks one report. */
function lossesOf(members: number): readonly Losses[] {
  const upTo = (most: number) => Array.from({ length: Math.max(0, most) + 1 }, (_, index) => index);
  const spared = members - expectedQuorum(members);
  return upTo(members - 1)
    .flatMap((gone) => upTo(gone).map((declared) => ({ gone, declared })))
    .flatMap((losses) => upTo(members - 1 - losses.gone).map((forgetful) => ({ ...losses, forgetful })))
    .flatMap((losses) => upTo(expectedMaxFaulty(members)).map((liars) => ({ ...losses, liars })))
    .filter(({ gone, forgetful, liars }) => gone + forgetful > spared && gone + forgetful + liars < members)
    .filter((losses) => isBorne(members, losses) || isTooFewOf(members, losses));
}

function isBorne(members: number, losses: Losses): boolean {
  const { declared, liars } = losses;
  const areBearable = liars <= Math.min(liarsBorne(members, declared), expectedMaxFaulty(members - declared));
  return areBearable && missing(members, losses) <= 0 && isQuorumLeft(members, losses);
}

function isQuorumLeft(members: number, { gone, declared, liars }: Losses): boolean {
  return members - gone - liars >= expectedQuorum(members - declared);
}

function isTooFewOf(members: number, losses: Losses): boolean {
  return losses.liars === 0 && missing(members, losses) === 1;
}

/** Returns the number of missing reports. The reports of Byzantine members count like honest ones. */
function missing(members: number, { gone, declared, forgetful }: Losses): number {
  return expectedReports(members, declared) - (members - gone - forgetful);
}

function liarsBorne(members: number, declared: number): number {
  const faulty = expectedMaxFaulty(members);
  return declared > faulty ? faulty : faulty - declared;
}

/** A member that is declared lost may also have been Byzantine. Before the loss, at most f members are. */
function liarsOf(
  draw: Draw,
  members: number,
  lying: readonly number[],
  declared: readonly number[],
): readonly Liar[] {
  const more = draw.integer(0, Math.min(declared.length, expectedMaxFaulty(members) - lying.length));
  return [...lying, ...declared.slice(0, more)].map((member) => ({
    member,
    lies: draw.some(GENERAL_LIES, draw.integer(1, 4)),
    hasTwin: false,
  }));
}

/**
 * Isolates one survivor from before the loss until after it has entered the next epoch, so that its chain ends before
 * that epoch begins.
 */
function aloneCuts(draw: Draw, order: readonly number[], intervalMs: number): readonly Cut[] {
  const alone = new Set(order.slice(-1));
  const all = new Set(order);
  const fromMs = draw.within(0.5, LATEST_LOSS / 2) * intervalMs;
  const toMs = (LATEST_LOSS + draw.within(HEARING, LONGEST - LATEST_LOSS)) * intervalMs;
  return [
    { fromMs, toMs, from: alone, to: all },
    { fromMs, toMs, from: all, to: alone },
  ];
}

/**
 * The gateway loses its votes before the street loses its quorum. Losing the votes of a renounced epoch is a different
 * case.
 */
function forgetting(draw: Draw, member: number, lossMs: number): Crash {
  return {
    atMs: draw.within(0.02, EARLIEST_TRIGGER) * lossMs,
    downMs: draw.within(0.01, 0.1) * lossMs,
    members: [member],
    disk: draw.one(["rot", "wipe"]),
  };
}

function leaverOf(
  draw: Draw,
  member: number,
  intervalMs: number,
  lying: readonly number[],
  running: readonly number[],
): Leaver {
  const renouncesAfterMs = draw.within(0.05, RENOUNCING) * intervalMs;
  return {
    member,
    renouncesAfterMs: running.includes(member) ? null : renouncesAfterMs,
    isCutBetween: draw.chance(0.3),
    followsOn: draw.chance(0.7),
    reports: lying.includes(member) ? draw.one(REPORTS) : "true",
    isForgedFirst: lying.includes(member) && draw.chance(0.3),
    hearsAfterMs: draw.within(0.02, HEARING) * intervalMs,
    isTempted: draw.one([null, null, "with-old", "with-second"]),
  };
}
