/**
 * Plans the import of a grid operator's files. A later file corrects the earlier ones, day by day.
 *
 * @source docs/reference/community.md, "Imports"
 */

import { basename } from "node:path";
import type { ImportedFile, OperatorImportPreview } from "../../api/printed/community.ts";
import { groupsOf } from "../../base/groupsOf.ts";
import { mapPausably, type Pausable, pause, withPauses } from "../../base/pausable.ts";
import type { OperatorImport } from "../../config/stored/communityRecords.ts";
import { hashOf } from "../../core/hash.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { msg } from "../../input/message.ts";
import type { CommunityAccounting, NamedFile } from "../accounts/accounting.ts";
import { RECENT_MS } from "../accounts/bills/issuedSeries.ts";
import type { Commit } from "../accounts/commitChange.ts";
import type { Progress } from "../ledger/source.ts";
import type { OperatorFile } from "../operator/operatorFile.ts";
import { OperatorFileError } from "../operator/read/reading.ts";
import { readOperatorFile, withoutTotalsMessages } from "../operator/read/readOperatorFile.ts";
import type { LocalPlan } from "../plan.ts";
import { checkOperator } from "./checkOperator.ts";
import { type Community, INTERVAL_MS } from "./community.ts";
import { CommunityError } from "./communityError.ts";
import { type DailyAmount, type DailyAmounts, dailyAdder } from "./dailyAmounts.ts";
import { type DaySpan, dateOfDay, daysIn, overlaps } from "./days.ts";
import { daysOfPart } from "./draftMemberBill.ts";
import { holderFinder, whOf } from "./memberEnergy.ts";
import { cancelled, type Merge, merged } from "./mergeSeries.ts";
import { offeredPoints } from "./offeredPoints.ts";
import { addImport, type OperatorValues, readValues, type Series } from "./operatorValues.ts";
import { byMonth, verdictOn } from "./verdict.ts";

/** A file whose values are added up to days. */
type DailyFile = NamedFile &
  DaySpan &
  Omit<OperatorFile, "series"> & {
    readonly hash: string;
    readonly read: OperatorFile["series"];
    readonly series: readonly (Series & DailyAmounts)[];
  };

export type ImportOptions = {
  /** True if the files' values replace the stored ones even if they are older or were imported before. */
  readonly isForced: boolean;
  /** Receives the progress in percent. */
  readonly onProgress?: Progress | undefined;
};

/** The share of the time in which the files are read. Checking them takes the rest. */
const READING_PERCENT = 70;
/** The browser plans one upload for its preview and again for its confirmation. */
const alreadyRead = new WeakMap<NamedFile, OperatorFile>();

/**
 * Plans to store files in the order in which the operator made them, and checks their figures.
 *
 * @throws CommunityError `COMMUNITY_INCOMPLETE`; as `readOperatorFile` and `checkOperator`
 */
export async function planOperatorImport(
  { community, change, ledger }: CommunityAccounting,
  given: readonly NamedFile[],
  { isForced, onProgress }: ImportOptions,
): Promise<LocalPlan<OperatorImportPreview>> {
  const onChecked: Progress = (done, total) =>
    onProgress?.(READING_PERCENT + ((100 - READING_PERCENT) * done) / total, 100);
  const delivery = withoutTotalsMessages(given);
  const files = await dailyFiles(community, delivery.files, onProgress);
  assertSharedEnergy(files);
  const span = {
    from: Math.min(...files.map(({ from }) => from)),
    to: Math.max(...files.map(({ to }) => to)),
  };
  if (!isForced) assertOwnPoints(community, files);
  const values = await readValues(community, span);
  const steps = stepsOf(community, files, values, isForced);
  await pause();
  const writes = steps.filter(({ changes }) => changes.length > 0);
  const { faults, doubts } = await withPauses(verdictOn(community, values, byMonth(span, values)));
  const series = files.flatMap(({ read, isCancellation }) => (isCancellation ? [] : read));
  const changed = [...new Set(steps.flatMap(({ merges }) => changedBills(community, merges)))].sort(
    (one, other) => one - other,
  );
  const { check, notes } = await checkOperator(community, series, span, ledger, onChecked);
  return {
    preview: {
      files: steps.map(({ file, merges, repeats }) =>
        fileView(
          community,
          { ...file, warnings: [...file.warnings, ...otherDirections(community, file, values)] },
          merges,
          repeats,
        ),
      ),
      changes: writes.length > 0,
      faults,
      doubts,
      offered: offeredPoints(community, values, span, series),
      changedBills: changed,
      oldBills: changed.filter((number) => isTooOld(community, number)),
      check,
      notes: [...delivery.notes, ...notes],
    },
    commit: () => commitImports(change, writes),
  };
}

function commitImports(change: Commit, writes: ReturnType<typeof stepsOf>): Promise<void> {
  const names = writes.map(({ file }) => basename(file.name));
  const file = names.length > 1 ? `${names[0]} … ${names.at(-1)}` : names[0];
  return change(
    { kind: "operator-files", file, imports: writes.map(({ record }) => record.number) },
    async (staged) => {
      for (const { record, file, changes } of writes) await addImport(staged, record, file.bytes, changes);
    },
  );
}

/** Reads files, and returns them in the order in which the operator made them. */
async function dailyFiles(
  community: Community,
  given: readonly NamedFile[],
  onProgress: Progress | undefined,
): Promise<readonly DailyFile[]> {
  const files: DailyFile[] = [];
  const onRead: Progress = (done, total) =>
    onProgress?.((READING_PERCENT * (files.length + done / total)) / given.length, 100);
  for (const file of given) {
    const read = alreadyRead.get(file) ?? (await readOperatorFile(file, community, onRead));
    alreadyRead.set(file, read);
    files.push(await withPauses(dailyFile(community, file, read)));
  }
  return files.sort((one, other) => (one.createdMs ?? 0) - (other.createdMs ?? 0));
}

/** Refuses raw readings, which a Swiss vZEV gets. They say what each meter counted, and not what was shared. */
function assertSharedEnergy(files: readonly DailyFile[]): void {
  const hasValue = (values: Float64Array | null) => values?.some((value) => value >= 0);
  const areRaw = ({ layout, isCancellation, read }: DailyFile) =>
    (layout === "sdat" || layout === "plain") &&
    !isCancellation &&
    read.some(({ metered }) => hasValue(metered)) &&
    !read.some(({ shared }) => hasValue(shared));
  if (files[0] === undefined || !files.every(areRaw)) return;
  throw new OperatorFileError("OPERATOR_FILE_FORMAT", {
    path: files[0].name,
    why: msg`${files[0].name} has only raw meter readings, and not the energy that each point bought or sold`,
    fix: msg`import the operator's allocation; edso does not divide readings, so a vZEV must do that itself and add the columns bought and sold`,
  });
}

/** The files of another community would prevent all bills of their days. */
function assertOwnPoints({ members }: Community, files: readonly DailyFile[]): void {
  const held = new Set(Object.values(members).flatMap(({ holdings }) => holdings.map(({ point }) => point)));
  const listed = files.flatMap(({ series }) => series.map(({ point }) => point));
  if (held.size === 0 || listed.some((point) => held.has(point))) return;
  if (files.every(({ isCancellation }) => isCancellation)) return;
  throw new CommunityError("COMMUNITY_INCOMPLETE", {
    why: msg`no metering point of the import belongs to a member, such as ${listed[0]}`,
    fix: msg`check that the file is this community's, and add its members first`,
  });
}

/** A new bill makes up only for the changes in the account's recent bills. */
function isTooOld({ issued }: Community, number: number): boolean {
  const { account, to } = issued.numbered(number) as BillEntry;
  return ((issued.current(account).at(-1)?.to ?? to) - to) * INTERVAL_MS >= RECENT_MS;
}

/** Names the stored values that a file leaves in force beside its own, as after a file with swapped columns. */
function otherDirections(community: Community, file: DailyFile, values: OperatorValues): readonly string[] {
  // Each of these messages has only one direction.
  if (file.layout === "sdat") return [];
  const listed = file.series.filter(({ amounts }) => amounts.length > 0);
  const points = new Set(listed.map(({ point }) => point));
  const own = new Set(listed.map(({ point, direction }) => `${point} ${direction}`));
  const staying = values.series
    .filter(({ point, direction }) => points.has(point) && !own.has(`${point} ${direction}`))
    .flatMap((series) => {
      const value = values
        .distinct(series, file)
        .find(({ milliWh, source }) => milliWh !== 0 && source <= community.allImports.length);
      return value ? { ...series, source: value.source } : [];
    });
  return groupsOf(staying, ({ source }) => `${source}`).map(
    ([{ point, source }, ...more]) =>
      msg`Import ${source} has the opposite direction for ${more.length + 1} of these metering points, such as ${point}, and both count. If it is wrong, undo it in the history (import-${source}).`,
  );
}

/** Applies each file to `values`, so that the next one is compared with the result. */
function stepsOf(
  community: Community,
  files: readonly DailyFile[],
  values: OperatorValues,
  isForced: boolean,
) {
  const imports: Omit<OperatorImport, "changesHash">[] = [...community.imports];
  return files.map((file) => {
    const { name, hash, createdMs, from, to } = file;
    const repeats = imports.find((one) => one.hash === hash)?.number ?? null;
    const merges =
      repeats === null || isForced
        ? file.series.map((one) => (file.isCancellation ? cancelled : merged)(file, one, values, isForced))
        : [];
    const isStored = merges.some(({ amounts }) => amounts.length > 0);
    const changes = (isStored ? merges : [])
      .map(({ point, direction, amounts, confirmed }) => ({
        point,
        direction,
        amounts: [...amounts, ...confirmed],
      }))
      .filter(({ amounts }) => amounts.length > 0);
    const record = {
      number: community.allImports.length + imports.length - community.imports.length + 1,
      name,
      hash,
      createdMs,
      from,
      to,
      importedMs: community.nowMs(),
    };
    if (changes.length > 0) imports.push(record);
    values.apply(changes, record.number);
    return { file, repeats, merges, changes, record };
  });
}

function* dailyFile(
  { time }: Community,
  file: NamedFile,
  { series: read, ...about }: OperatorFile,
): Pausable<DailyFile> {
  const add = dailyAdder(time, about.createdMs);
  const series = yield* mapPausably(
    read,
    (one) => ({ point: one.point, direction: one.direction, ...add(one) }),
    { every: 10 },
  );
  const from = series.reduce((first, { span }) => Math.min(first, span.from), Number.POSITIVE_INFINITY);
  const to = series.reduce((last, { span }) => Math.max(last, span.to), from);
  return { ...file, ...about, read, series, from, to, hash: hashOf(file.bytes) };
}

/** Returns the new and the replaced values, without the pairs that have the same days and energy. */
function differing({ added, replacing, replaced }: Merge): readonly DailyAmount[] {
  const keyOf = ({ from, to, milliWh }: DailyAmount) => `${from} ${to} ${milliWh}`;
  const before = new Set(replaced.map(keyOf));
  const after = new Set(replacing.map(keyOf));
  return [
    ...added,
    ...replacing.filter((one) => !before.has(keyOf(one))),
    ...replaced.filter((one) => !after.has(keyOf(one))),
  ];
}

function changedBills(community: Community, merges: readonly Merge[]): readonly number[] {
  const holdersOf = holderFinder(community.members);
  return merges.flatMap((merge) => {
    const changed = differing(merge);
    const accounts = new Set(changed.flatMap((days) => holdersOf(merge, days).map(({ account }) => account)));
    return [...accounts]
      .flatMap((account) => community.issued.current(account))
      .filter((entry) => {
        const billed = daysOfPart(community, entry);
        return changed.some((days) => overlaps(days, billed));
      })
      .map(({ number }) => number);
  });
}

function fileView(
  community: Community,
  file: DailyFile,
  merges: readonly Merge[],
  repeats: number | null,
): ImportedFile {
  const { name, layout, hash, series, isCancellation } = file;
  const holdersOf = holderFinder(community.members);
  const countOf = (spans: readonly DaySpan[]) => new Set(spans.flatMap(daysIn)).size;
  const total = (wanted: Series["direction"]) =>
    whOf(series.flatMap(({ direction, amounts }) => (direction === wanted ? amounts : [])));
  const incomplete = series.filter((one) => one.incomplete.length > 0 && !isCancellation);
  return {
    name,
    layout,
    hash,
    repeats,
    isCancellation,
    from: dateOfDay(file.from),
    to: dateOfDay(file.to),
    points: new Set(series.map(({ point }) => point)).size,
    boughtWh: total("consumption"),
    soldWh: total("generation"),
    newDays: countOf(merges.flatMap(({ added }) => added)),
    keptDays: countOf(merges.flatMap(({ kept }) => kept)),
    replaced: merges.flatMap((merge) => {
      const { point, direction, replaced, replacing } = merge;
      const days = countOf(differing({ ...merge, added: [] }));
      const accounts = [...new Set(holdersOf(merge, file).map(({ account }) => account))];
      return days === 0
        ? []
        : { point, direction, accounts, days, changeWh: whOf(replacing) - whOf(replaced) };
    }),
    warnings: [
      ...file.warnings,
      ...incomplete.map(
        ({ point, incomplete: days }) =>
          msg`Metering point ${point} lacks some values on ${countOf(days)} of the days, first on ${dateOfDay(days[0]?.from ?? 0)}. Those days are not imported.`,
      ),
    ],
  };
}
