/** Tells the GridAdmin how to get a proven recovery, and which energy a recovery leaves unsettled. */
import { maxFaulty, quorum } from "../../core/consensus/quorum.ts";
import { type RecoveryCount, reportsNeeded } from "../../core/consensus/recoveryCount.ts";
import type { ReportedChain } from "../../core/ledger/chain/validateReport.ts";
import { openGapsOf, openGapsText } from "../../core/ledger/reports/openGaps.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";

const FORCE = "name every destroyed voter with --lost and add --force, which marks the recovery as unproven";

/**
 * Returns the next step after too few reports. Each voter that is declared lost saves one report, but only up
 * to the number of faulty voters that the street tolerates. Declaring more saves none.
 *
 * @param reports the number of reports, including those that do not count
 * @param lost the number of voters that were declared lost
 */
export function tooFewAdvice(
  { voters, sound, missing }: RecoveryCount,
  reports: number,
  lost: number,
): string {
  const most = Math.min(maxFaulty(voters), voters - reports);
  const stillMissing = reportsNeeded(voters, most) - sound;
  if (stillMissing > 0) {
    const other =
      stillMissing < missing ? `, or ${stillMissing} more with exactly ${most} named by --lost` : "";
    return `get valid reports from ${missing} more of the voters${other}; if that is impossible, ${FORCE}`;
  }
  if (lost < most)
    return `get valid reports from ${missing} more of the voters; or, if they are permanently lost, name ${lost + missing} of the voters without a report with --lost`;
  const fewer = `name fewer voters with --lost: these reports prove a recovery that names only ${most}`;
  const needed = quorum(voters - most);
  return reports >= needed
    ? `${fewer}; when the street settles again, remove the others with \`edso admin revoke\``
    : `${fewer}, but the street then settles only if ${needed} voters run; if fewer are left, ${FORCE}`;
}

/** Returns a warning for each lost voter that has meters, because its energy can no longer be settled. */
export function unsettledWarnings({ context, state }: ReportedChain, lost: readonly MemberId[]): string[] {
  const { intervalMs } = context.genesis;
  const timeText = (atMs: number) => new Date(atMs).toISOString();
  const since = timeText(intervalStartMs(state.nextInterval, intervalMs));
  return contextOfNext(context, state)
    .roster.members.filter(({ id, meters }) => lost.includes(id) && meters.length > 0)
    .map(({ id, name }) => {
      const gaps = openGapsOf(state, id, intervalMs, timeText);
      const earlier = gaps.length === 0 ? "" : `, and also its open gaps (${openGapsText(gaps)})`;
      return `removing ${name} leaves its energy since ${since} unsettled${earlier}; if the home joins again under the same name, its first bill proposes that energy, and otherwise read its meters and enter an adjustment`;
    });
}
