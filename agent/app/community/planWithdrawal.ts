/**
 * Plans to withdraw imports of the operator's files, so that the values from before them count again.
 *
 * @source docs/reference/accounts.md, "History"
 */

import type { OperatorImport } from "../../config/stored/communityRecords.ts";
import { hashOf } from "../../core/hash.ts";
import { msg } from "../../input/message.ts";
import type { CommunityAccounting } from "../accounts/accounting.ts";
import { notUndone } from "../accounts/history/historyError.ts";
import type { LocalPlan } from "../plan.ts";
import type { Community } from "./community.ts";
import { type DaySpan, overlaps, spanText } from "./days.ts";
import { asChanges } from "./mergeSeries.ts";
import { addImport, readValues, type SeriesChanges } from "./operatorValues.ts";

/** @throws HistoryError `HISTORY_NOT_UNDONE` if none of the imports is in force */
export async function planWithdrawal(
  { community, change }: CommunityAccounting,
  numbers: readonly number[],
  undoes: number | undefined,
): Promise<LocalPlan<readonly string[]>> {
  const withdrawn = community.imports.filter(({ number }) => numbers.includes(number));
  if (withdrawn.length === 0) throw notUndone(msg`no such import is in force`);
  const span = {
    from: Math.min(...withdrawn.map(({ from }) => from)),
    to: Math.max(...withdrawn.map(({ to }) => to)),
  };
  const before = await readValues(community, span);
  const after = await readValues(
    { ...community, imports: community.imports.filter((one) => !withdrawn.includes(one)) },
    span,
  );
  // A withdrawal is stored like an import, with the changes that restore the values.
  const changes = before.series.map((series): SeriesChanges => {
    const restored = asChanges(after.distinct(series, span));
    return { ...series, amounts: [[span.from, span.to, null, 0, null], ...restored] };
  });
  const withdraws = withdrawn.map(({ number }) => number);
  const empty = new Uint8Array();
  const record = {
    number: community.allImports.length + 1,
    name: "",
    hash: hashOf(empty),
    createdMs: null,
    importedMs: community.nowMs(),
    ...span,
    withdraws,
  };
  return {
    preview: effectsOf(community, withdrawn, span),
    commit: () =>
      change({ kind: "withdrawal", imports: withdraws, undoes }, (staged) =>
        addImport(staged, record, empty, changes),
      ),
  };
}

function effectsOf(
  community: Community,
  withdrawn: readonly OperatorImport[],
  span: DaySpan,
): readonly string[] {
  const last = Math.max(...withdrawn.map(({ number }) => number));
  // Release 0.3.0 stored only those values of an undated file that differed from the withdrawn ones.
  const later = community.imports.filter(
    (one) => one.number > last && one.createdMs === null && overlaps(one, span),
  );
  return [
    ...withdrawn.map(({ name, ...days }) => msg`the values of ${name} ${spanText(days)} no longer count`),
    ...later.map(
      ({ number }) =>
        msg`import ${number} has some of these days; if it is from an earlier release, import its file again with --force`,
    ),
  ];
}
