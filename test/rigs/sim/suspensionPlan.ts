/**
 * The plan of mode "suspension". It decides which voters are absent for a hundred blocks and then return, and who
 * requests their suspension how early. Enough voters remain for the street to continue.
 */
import { type Draw, drawFor } from "./draw.ts";
import { expectedQuorum } from "./expectedQuorum.ts";
import type { Crash, Cut, Scenario } from "./scenario.ts";

/** An absent voter has lost its power, its links or its vote journal. In the last case it is online but cannot vote. */
const WAYS = ["power", "links", "votes"] as const;

/** The suspensions of one seed. */
export type SuspensionPlan = {
  readonly away: readonly { readonly member: number; readonly way: (typeof WAYS)[number] }[];
  /**
   * Who requests a suspension, and after how many missed certificates. Some requests are too early, or would leave too
   * few voters.
   */
  readonly hasty: { readonly member: number; readonly asksAt: readonly number[] };
};

/** When the absences begin, how long they last, and how much that varies, in intervals or blocks. */
const LEAVES_BY = 3;
const AWAY = 104;
const AWAY_MORE = 6;
const OUTAGE_SHARE = 0.6;
/** Counts of missed certificates around the threshold for a suspension. */
const ASKED_AT = [93, 94, 95, 96, 97];
const MOST_AWAY = 2;

/** Adds absent voters to a "suspension" scenario with a reliable network. */
export function withSuspension(plan: Scenario): Scenario {
  const { seed, members, intervalMs } = plan;
  const draw = drawFor(seed, `suspension ${members}`);
  const all = Array.from({ length: members }, (_, index) => index);
  const everybody = new Set(all);
  const spared = Math.min(MOST_AWAY, members - expectedQuorum(members));
  const [hasty, ...others] = draw.some(all, 1 + draw.integer(Math.min(1, spared), spared));
  const away = others.map((member) => ({ member, way: draw.one(WAYS) }));
  const times = others.map(() => {
    const fromMs = draw.within(1, LEAVES_BY) * intervalMs;
    return { fromMs, toMs: fromMs + (AWAY + draw.within(0, AWAY_MORE)) * intervalMs };
  });
  const crashes = away.flatMap(({ member, way }, index): readonly Crash[] => {
    const { fromMs, toMs } = times[index]!;
    if (way === "links") return [];
    const isOff = way === "power";
    const downMs = isOff ? toMs - fromMs : intervalMs / 2;
    return [{ atMs: fromMs, downMs, members: [member], disk: isOff ? "cache-only" : "rot" }];
  });
  const cuts = away.flatMap(({ member, way }, index): readonly Cut[] => {
    if (way !== "links") return [];
    const one = new Set([member]);
    return [
      { ...times[index]!, from: one, to: everybody },
      { ...times[index]!, from: everybody, to: one },
    ];
  });
  return {
    ...plan,
    faultsEndMs: Math.max(...times.map(({ toMs }) => toMs)),
    crashes,
    cuts: draw.chance(OUTAGE_SHARE) ? [...cuts, outage(draw, everybody, intervalMs)] : cuts,
    suspension: { away, hasty: { member: hasty!, asksAt: draw.some(ASKED_AT, 3) } },
  };
}

/** Takes the whole network down, so that the next block has several intervals but only one parent certificate. */
function outage(draw: Draw, everybody: ReadonlySet<number>, intervalMs: number): Cut {
  const fromMs = draw.within(10, 60) * intervalMs;
  return { fromMs, toMs: fromMs + draw.within(2.1, 4.5) * intervalMs, from: everybody, to: everybody };
}
