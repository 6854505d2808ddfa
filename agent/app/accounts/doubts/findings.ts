/**
 * Collects the reasons to doubt the bills of a run. A finding is one such reason, and the findings of one bill with the
 * same cause and direction add up to one doubt.
 *
 * @source docs/reference/doubts.md
 */

import type { DoubtCause } from "../../../api/printed/doubts.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { Part } from "../bills/runParts.ts";

/** The intervals `[from, to)`. */
export type Span = { readonly from: number; readonly to: number };

/** A time in which one meter gave a reason for doubt. Another meter can give the same reason for the same time. */
export type MeterTime = Span & { readonly meter: string };

/** Amounts are in micro-coins, and are positive for a charge. Null means that a figure is not known. */
export type Finding = Span & {
  readonly cause: DoubtCause;
  readonly isSale?: boolean;
  readonly wh: bigint | null;
  /** What the bill would lack if the doubt were justified. Its size decides whether the bill waits. */
  readonly stake: bigint | null;
  readonly proposed: bigint | null;
  readonly factor?: number | undefined;
  /** Set if the cause can become known after its time was billed, so that the bill must record what it covers. */
  readonly times?: readonly MeterTime[] | undefined;
};

/** The sums of the findings of each part. */
export type Findings = Map<Part, Finding[]>;

/** The figures of a doubt whose size is not known. It always waits, and the proposal leaves the bill as it is. */
export const UNKNOWN_SIZE = { wh: null, stake: null, proposed: 0n } as const;

/** Adds a finding to its part's doubt with the same cause and direction. Without a part, no bill needs it. */
export function addFinding(findings: Findings, part: Part | undefined, added: Finding): void {
  if (part === undefined) return;
  const own = findings.get(part) ?? [];
  findings.set(part, own);

  const at = own.findIndex(({ cause, isSale }) => cause === added.cause && !isSale === !added.isSale);
  const before = own[at];
  if (before === undefined) own.push(added);
  else own[at] = sumOf(before, added);
}

/** Returns true if a cause reverses an earlier decision, whose amount would otherwise count twice. */
export function takesBack(cause: DoubtCause): boolean {
  return cause === "moved" || cause === "settled-gap";
}

export function isWithin({ from, to }: Span, interval: number): boolean {
  return from <= interval && interval < to;
}

/** Returns the parts of some spans that lie in any of some others. */
export function overlapsOf(spans: readonly Span[], others: readonly Span[]): readonly Span[] {
  return merged(
    spans.flatMap((one) =>
      others.map((other) => ({ from: Math.max(one.from, other.from), to: Math.min(one.to, other.to) })),
    ),
  );
}

/** Returns the same intervals as spans that are in order and do not touch. */
export function merged(spans: readonly Span[]): readonly Span[] {
  const all: Span[] = [];
  for (const { from, to } of spans
    .filter((one) => one.from < one.to)
    .sort((one, other) => one.from - other.from)) {
    const last = all.at(-1);
    if (last === undefined || last.to < from) all.push({ from, to });
    else all[all.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return all;
}

function sumOf(one: Finding, other: Finding): Finding {
  const total = (name: "wh" | "stake" | "proposed") => {
    const first = one[name];
    const second = other[name];
    return first === null || second === null ? null : first + second;
  };
  return {
    ...other,
    from: Math.min(one.from, other.from),
    to: Math.max(one.to, other.to),
    wh: total("wh"),
    stake: total("stake"),
    proposed: total("proposed"),
    times: other.times && mergedByMeter([...(one.times ?? []), ...other.times]),
  };
}

function mergedByMeter(times: readonly MeterTime[]): readonly MeterTime[] {
  return groupsOf(times, ({ meter }) => meter).flatMap((own) =>
    merged(own).map((span) => ({ ...span, meter: own[0].meter })),
  );
}
