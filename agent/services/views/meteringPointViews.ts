/** Reports a mismatch between the configured metering points and those on the ledger. */

import type { NoticeView } from "../../api/status.ts";
import { CODES, type Code } from "../../codes/codes.ts";
import { meteringPointsOf, type RosterMember } from "../../core/membership/roster.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { areMetersOf, type MeteringPointMeter } from "../metering/meteringPoints.ts";

/** The ledger and the configuration to compare. */
export type MeteringPointFacts = {
  readonly enrolled: RosterMember;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly pointMeters?: readonly MeteringPointMeter[];
};

/** Returns notices for the metering points that are not being metered, with the reason. */
export function meteringPointNotices({
  enrolled,
  ledger,
  pointMeters = [],
}: MeteringPointFacts): readonly NoticeView[] {
  const listed = meteringPointsOf(ledger.next.roster, enrolled.id);
  const names = new Set(listed.map(({ name }) => name));
  const waiting = new Set(pointMeters.map(({ point }) => point).filter((point) => !names.has(point)));
  const metersOf = new Map<string, readonly MeteringPointMeter[]>();
  for (const one of pointMeters) metersOf.set(one.point, [...(metersOf.get(one.point) ?? []), one]);
  const unread = listed.filter((member) => !areMetersOf(member, metersOf.get(member.name) ?? [], ledger));
  const noticeFor = (code: Code, [first, ...more]: readonly string[]) => {
    const says = `${CODES[code].what} ${first}${more.length === 0 ? "" : ` and ${more.length} more`}.`;
    return first === undefined ? [] : [{ code, says, next: CODES[code].next }];
  };
  return [
    ...noticeFor("POINTS_WAITING", [...waiting]),
    ...noticeFor(
      "POINTS_UNREAD",
      unread.map(({ name }) => name),
    ),
  ];
}
