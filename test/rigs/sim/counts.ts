/** The cases that mode "rules" is meant to produce. */
export const RULES_CASES = [
  "updates",
  "updates of the left behind",
  "rollbacks",
  "changes in force",
  "changes in force after a recovery",
  "changes from 1 to 2",
  "changes from 1 to 3",
  "changes from 2 to 3",
  "changes taken back",
  "blocks that wait for the height",
  "blocks that wait for a quorum",
  "blocks that wait for the roster",
  "mixed streets that go on",
  "mixed streets that wait for updates",
  "successors in office",
  "transactions of a former key",
  "policies with keepDays",
  "extreme readings in edition 1",
  "extreme spans in edition 1",
  "extremes refused",
  "evidence ahead in edition 1",
  "evidence ahead in edition 2",
  "gaps ended with their member",
] as const;

/** The cases that mode "grid" is meant to produce. */
export const GRID_CASES = [
  "words taken",
  "offers taken",
  "conditions taken",
  "requests refused",
  "trades under a condition",
  "dispatches kept",
  "dispatches short",
  "calls paid",
] as const;

/** The cases that mode "tariffs" is meant to produce. */
export const TARIFF_CASES = [
  "policies that replace others",
  "series taken",
  "series refused",
  "intervals with weekly prices",
  "intervals with dated prices",
  "residuals that homes pay",
  "direct corrections",
] as const;

/** The cases that protocol version 3 handles, in any mode. */
export const VERSION_3_CASES = [
  "dips",
  "readings of two inverters",
  "readings with an unread generator",
  "readings with arrears",
  "readings over the rating",
  "readings with energy set apart",
  "netted spans",
  "trades below zero",
  "intervals after a policy's end",
  "payments",
  "payments booked back",
  "payments refused",
] as const;

/** The cases that mode "votes" is meant to produce. */
export const VOTES_CASES = [
  "proposals carried",
  "proposals rejected",
  "proposals lapsed",
  "proposals void",
  "changes of the roster carried",
  "stops provisional",
  "stops confirmed",
  "stops undone",
  "words without effect",
] as const;

const CASES = [...GRID_CASES, ...TARIFF_CASES, ...VOTES_CASES, ...RULES_CASES, ...VERSION_3_CASES];
type CaseCounts = Record<(typeof CASES)[number], number>;

/** Event counts, with which a campaign shows that its faults really occurred. */
export type Counts = CaseCounts & {
  messages: number;
  highestRound: number;
  recalls: number;
  equivocations: number;
  restarts: number;
  proposedAgain: number;
  refusals: number;
};

/** Returns counts that are all zero. */
export function noCounts(): Counts {
  return {
    ...(Object.fromEntries(CASES.map((name) => [name, 0])) as CaseCounts),
    messages: 0,
    highestRound: 0,
    recalls: 0,
    equivocations: 0,
    restarts: 0,
    proposedAgain: 0,
    refusals: 0,
  };
}
