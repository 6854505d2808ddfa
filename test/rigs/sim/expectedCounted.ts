/**
 * Computes the counted energy of a reading from protocol version 3 on, independently of the production code.
 * @source docs/reference/protocol/late-energy.md
 */
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { Reading } from "../../../agent/core/metering/reading.ts";
import type { Energy, Entered, Memory } from "./coverageBook.ts";
import { expectedAdvance, expectedUnread } from "./expectedReading.ts";
import { highest, lowest } from "./integers.ts";
import type { LateEnergy } from "./money/expectedPrices.ts";

/** A home's limits under the policy of a reading's last interval. */
export type Home = {
  readonly roles: readonly MeterRole[];
  /** R and B in the specification. */
  readonly rated: bigint;
  readonly believed: bigint;
  readonly nettedIntervals: number;
};

/** A reading's G, C and A, the treatment of its remaining energy, and what its boundary registers record. */
export type ExpectedCounted = LateEnergy & {
  readonly arrears: bigint;
  readonly apart: Energy;
  readonly overRating: bigint;
  /** n · m in the specification. */
  readonly netted: bigint;
  readonly memory: Memory;
};

/** Computes the counted energy of a settled reading from its entry in the member's coverage. */
export function expectedCounted(
  { content, interval: to }: Reading,
  entered: Entered,
  home: Home,
): ExpectedCounted {
  const { roles, rated, believed } = home;
  const { energy, before, after, openFrom } = entered;
  const meters = content.kind === "missing" ? [] : content.meters;
  const [isSpan, from] = content.kind === "spanning" ? [true, content.from] : [false, to];
  const unread = expectedUnread(content, roles);
  const unreadSince = isSpan ? before.since : unread.length === 0 ? null : (before.since ?? openFrom);
  const isDerived = roles.includes("generation") && roles.includes("grid");
  const length = BigInt(to - from + 1);
  const unreadFor = BigInt(to - (unreadSince ?? from) + 1);
  const owed = isDerived ? 0n : expectedAdvance(unread, roles, "generation");
  const arrears = owed > believed * unreadFor ? 0n : lowest(owed, rated * unreadFor);
  const reach = { length, madeIn: isSpan || isDerived ? unreadFor : 1n, isDerived };
  const { generated, consumed } = bounded({ ...energy, generated: energy.generated - owed }, reach, home);
  const since = isDerived ? from : (unreadSince ?? from);
  const exported = expectedAdvance(meters, roles, "grid", 1);
  const kept = isDerived ? expectedAdvance(meters, roles, "generation") - exported : 0n;
  const isLong = isSpan && since < to;
  const netted =
    isLong && length <= home.nettedIntervals ? length * lowest(before.bothWays, after.bothWays) : 0n;
  const met = lowest(
    generated,
    consumed,
    isLong ? (kept < -believed * length ? 0n : kept) + netted : generated,
  );
  const bothWays = roles.includes("grid") ? lowest(expectedAdvance(meters, roles, "grid"), exported) : met;
  const apart = { generated: energy.generated - generated - arrears, consumed: energy.consumed - consumed };
  const overRating = highest(0n, consumed - generated - rated * length);
  const memory = { bothWays: isSpan ? 0n : bothWays, since: unreadSince };
  return { generated, consumed, met, since, from, to, arrears, apart, overRating, netted, memory };
}

/** Applies steps 2 to 5 of the specification, in which `length` is n and `madeIn` is M. */
function bounded(
  stated: Energy,
  {
    length,
    madeIn,
    isDerived,
  }: { readonly length: bigint; readonly madeIn: bigint; readonly isDerived: boolean },
  { rated, believed }: Home,
): Energy {
  const isNonsense = stated.generated > believed * madeIn;
  const generated = isNonsense ? 0n : stated.generated;
  const rest = isNonsense && isDerived ? highest(0n, stated.consumed - stated.generated) : stated.consumed;
  const drawn = rest < -rated * length ? 0n : rest;
  const consumed = drawn - generated > believed * length ? generated + rated * length : drawn;
  return { generated: lowest(generated, consumed + rated * (isDerived ? length : madeIn)), consumed };
}
