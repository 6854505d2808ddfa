/** The Byzantine behaviours, called lies in this code, and their assignment to the members of a seed. */
import { maxFaulty } from "../../../agent/core/consensus/quorum.ts";
import { CENSOR_LIES } from "./censorship.ts";
import type { Draw } from "./draw.ts";
import type { Mode, SeedSpec } from "./scenario.ts";
import { liesApart } from "./scenarioApart.ts";

/** The behaviours that occur only in mode "rules". */
export const RULES_LIES = [
  "false-knows",
  "extreme-registers",
  "evidence-ahead",
  "wrong-totals",
  "wrong-edition",
  "wrong-topic",
] as const;

/** All Byzantine behaviours. Each Byzantine member has a few of them. */
export const LIES = [
  "equivocate",
  "alter-trade",
  "omit-readings",
  "reorder-readings",
  "wrong-sums",
  "early-close",
  "stale-office",
  "silent",
  "vote-for-all",
  "mutate",
  "forget-lock",
  "hide-prepared",
  "far-round",
  "contradict-reading",
  "false-reading",
  "wrong-again",
  "thin-certificate",
  "replay",
  "omit-transactions",
  "last-moment",
  "two-transactions",
  "flood",
  "false-names",
  "wrong-state",
  "false-parent",
  "skip-interval",
  "forge-votes",
  "forged-certificate",
  "false-sync",
  "false-late",
  "forged-reading",
  "overlapping-span",
  ...RULES_LIES,
] as const;
export type Lie = (typeof LIES)[number];
const ONLY_CENSOR: ReadonlySet<Lie> = new Set([
  "omit-transactions",
  "last-moment",
  "two-transactions",
  "flood",
  "false-names",
]);

/** These behaviours are drawn from separate random streams. */
const ONLY_APART: ReadonlySet<Lie> = new Set(["forged-reading", "overlapping-span", ...RULES_LIES]);

/** The behaviours that affect a DSO's block. */
const DSO_LIES = [
  "equivocate",
  "alter-trade",
  "omit-readings",
  "reorder-readings",
  "wrong-sums",
  "early-close",
  "stale-office",
  "hide-prepared",
  "wrong-again",
  "mutate",
  "wrong-state",
  "false-parent",
  "skip-interval",
] as const satisfies readonly Lie[];

/** A Byzantine member. */
export type Liar = { readonly member: number; readonly lies: readonly Lie[]; readonly hasTwin: boolean };

/** The behaviours for any mode. Those of mode "censor" can only be detected on its reliable network. */
export const GENERAL_LIES = LIES.filter((lie) => !ONLY_CENSOR.has(lie) && !ONLY_APART.has(lie));

/** The modes that have no Byzantine members, or that choose them in their own plan. */
const WITHOUT_LIARS: ReadonlySet<Mode> = new Set(["straggler", "recovery", "suspension", "restart"]);

/** Draws up to f Byzantine members for a seed, each with a few behaviours. */
export function liarsOf(spec: SeedSpec, draw: Draw): readonly Liar[] {
  const most = WITHOUT_LIARS.has(spec.mode) ? 0 : maxFaulty(spec.members);
  const usual = spec.mode === "liar" || spec.mode === "censor" ? Math.max(1, most) : draw.integer(0, most);
  const count = Math.min(spec.byzantine ?? usual, spec.members);
  const members = draw.some(
    Array.from({ length: spec.members }, (_, index) => index),
    count,
  );
  return members.map((member) => {
    const hasTwin = spec.mode !== "liar" && spec.mode !== "censor" && draw.chance(0.25);
    return { member, lies: [...liesOf(spec.mode, draw), ...liesApart(spec, member)], hasTwin };
  });
}

function liesOf(mode: Mode, draw: Draw): readonly Lie[] {
  if (mode === "liar") return draw.some(DSO_LIES, draw.integer(1, 2));
  if (mode === "censor") return draw.some(CENSOR_LIES, draw.integer(1, 3));
  return draw.some(GENERAL_LIES, draw.integer(1, 4));
}
