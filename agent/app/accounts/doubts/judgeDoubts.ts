/**
 * Decides which doubts are settled and which make a bill wait.
 *
 * @source docs/reference/doubts.md, "Decisions"
 */

import type { DecidedDoubt, Doubt } from "../../../api/printed/doubts.ts";
import type { Decision } from "../../../config/stored/decisionsFile.ts";
import { hashOf } from "../../../core/hash.ts";
import { least } from "../../../core/integers.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { centsOf } from "../bills/figures.ts";
import type { Part } from "../bills/runParts.ts";
import { type Finding, type Findings, type Span, takesBack } from "./findings.ts";

export type JudgedDoubts = {
  /** No bill of these accounts may be issued. */
  readonly open: readonly Doubt[];
  readonly decided: ReadonlyMap<Part, readonly DecidedDoubt[]>;
};

export const NO_DOUBTS: JudgedDoubts = { open: [], decided: new Map() };

/** About one euro, rounded down from the exchange rates of 2025. Any other currency has the threshold 1. */
// biome-ignore format: one line
const THRESHOLDS: Readonly<Record<string, string>> = { CZK: "24", DKK: "7", HUF: "380", ISK: "140", JPY: "150", NOK: "11", PLN: "4", RON: "5", RSD: "110", SEK: "10" };

/** A community's run can have a thousand doubts, whose ids must differ. */
const ID_CHARACTERS = 10;

export function judgeDoubts(
  findings: Findings,
  decisions: readonly Decision[],
  intervalMs: number,
): JudgedDoubts {
  const inForce = decisions.filter(({ isUndone }) => !isUndone);
  const amounts = new Map(inForce.flatMap(({ doubts }) => doubts.map(({ id, cents }) => [id, cents])));
  const rules = new Map(
    inForce.flatMap(({ doubts, always }) => (always ? doubts.map((one) => [ruleKey(one), always]) : [])),
  );

  const open: Doubt[] = [];
  const decided = new Map<Part, readonly DecidedDoubt[]>();
  for (const [part, own] of findings)
    for (const finding of own.filter((one) => isDoubt(part, one))) {
      const doubt = doubtOf(part, finding, intervalMs);
      const { id, account: _, ...stated } = doubt;
      const outcome =
        byTreasurer(amounts.get(id)) ?? byRule(doubt, rules.get(ruleKey(doubt))) ?? bySize(part, finding);
      if (outcome === null) open.push(doubt);
      else decided.set(part, [...(decided.get(part) ?? []), { ...stated, ...outcome }]);
    }

  open.sort((one, other) => one.account.localeCompare(other.account) || one.fromMs - other.fromMs);
  return { open, decided };
}

type Outcome = Pick<DecidedDoubt, "cents" | "decidedBy"> | null;

function byTreasurer(cents: number | undefined): Outcome {
  return cents === undefined ? null : { cents, decidedBy: "treasurer" };
}

function byRule({ proposedCents }: Doubt, rule: Decision["always"]): Outcome {
  const cents = rule === "keep" ? 0 : proposedCents;
  return rule === undefined || cents === null ? null : { cents, decidedBy: "rule" };
}

/** A small amount is credited if it favours the household, and is otherwise charged only to take back a credit. */
function bySize({ settings }: Part, { cause, stake, proposed }: Finding): Outcome {
  if (stake === null || !isSmall(settings, stake)) return null;

  // The stake of a missing answer includes the supplier's energy, which no bill has charged.
  const amount = cause === "no-answer" ? (proposed ?? 0n) : stake;
  return { cents: centsOf(takesBack(cause) ? amount : least(amount, 0n), settings), decidedBy: "threshold" };
}

/** Every replacement or restart leaves a meter unread for a while, so a small estimate for such a time is no doubt. */
function isDoubt({ settings }: Part, { cause, stake }: Finding): boolean {
  // Every restart of a site's gateway is a short outage, whose small amount would not be charged anyway.
  if (cause === "outage-price" && stake !== null && stake > 0n) return !isSmall(settings, stake);

  const isEstimate = cause === "missing-counter" || cause === "own-use";
  return isEstimate && stake !== null ? !isSmall(settings, stake) : stake !== 0n;
}

/** Returns true for an amount that needs no decision. */
export function isSmall({ currency }: Part["settings"], amount: bigint): boolean {
  const threshold = microCoinsOf(THRESHOLDS[currency ?? ""] ?? "1");
  return -threshold < amount && amount < threshold;
}

function ruleKey({ account, cause }: Readonly<Record<"account" | "cause", string>>): string {
  return `${account} ${cause}`;
}

/** The id depends on the bill and on all that the treasurer was shown, so a decision applies to nothing else. */
function doubtOf({ account, settings, from: billFrom }: Part, finding: Finding, intervalMs: number): Doubt {
  const { cause, isSale, wh, proposed, factor, times } = finding;
  const inMs = ({ from, to }: Span) => ({ fromMs: from * intervalMs, toMs: to * intervalMs });
  const shown = {
    account,
    cause,
    ...(isSale && { isSale }),
    ...inMs(finding),
    wh: wh === null ? null : Math.abs(Number(wh)),
    proposedCents: proposed === null ? null : centsOf(proposed, settings),
  };
  return {
    id: hashOf(Buffer.from(JSON.stringify([billFrom, ...Object.values(shown)]))).slice(0, ID_CHARACTERS),
    ...shown,
    ...(factor !== undefined && { factor }),
    ...(times && { times: times.map((time) => ({ ...inMs(time), meter: time.meter })) }),
  };
}
