/** Assigns the channels of all files to homes, and joins the files that belong to the same home. */
import { basename, dirname, extname, resolve } from "node:path";
import { EstimateError } from "../estimateError.ts";
import type { Channel, MeterFile } from "./meterFile.ts";
import { contains, FLOWS, hull, overlap, type Series, type Span, seriesOver, valueAt } from "./series.ts";

/** The size of the largest street. */
export const MAX_HOMES = 200;
/** The name of a downloaded file fits. */
const MAX_NAME_CHARACTERS = 128;
/** A file with a longer name was named by the utility, so the id of its meter is the better name. */
const MAX_CHOSEN_CHARACTERS = 32;
/** Two downloads of the same reading may be rounded differently. */
const TOLERANCE_MILLI_WH = 1_000;
/** The words by which the names of a home's import file and export file differ. */
const DIRECTION_WORD =
  /(?:^|[\s_.-]+)(?:import|export|used|made|consumption|generation|feed-?in|(?:jahres)?(?:verbrauch|einspeisung)|bezug|afname|injectie)(?=$|[\s_.-])/gi;

/** A file, and the name that the user gave to its home. */
export type NamedFile = { readonly name: string | null; readonly file: MeterFile };

/** A home's energy. Its span is the time for which it has data in both directions. */
export type Home = Span & {
  readonly name: string;
  readonly paths: readonly string[];
  /** Null for a direction that no file has, which counts as zero. */
  readonly used: Series | null;
  readonly made: Series | null;
  /**
   * True if `used` and `made` are the import and export of the home's grid meter. Otherwise they may include
   * energy that never left the home, and only their difference can be shared.
   */
  readonly isGridMeter: boolean;
};

/** One direction of one home in one file. */
type Part = Pick<Channel, "flow" | "series" | "isGridMeter"> & {
  readonly name: string;
  readonly path: string;
};

/** Formats the start of an interval for a message. */
export type IntervalText = (interval: number) => string;

/**
 * Returns the homes in the order of the files, and a sentence for each direction that was filled with zeros.
 *
 * @throws EstimateError `ESTIMATE_DATA_INVALID`, `ESTIMATE_TOO_LARGE`
 */
export function homesOf(
  files: readonly NamedFile[],
  intervalMs: number,
  timeText: IntervalText,
): { readonly homes: readonly Home[]; readonly assumptions: readonly string[] } {
  const assumptions: string[] = [];
  const parts = files.flatMap((named) =>
    groupsOf(named.file.channels, ({ owner }) => owner).flatMap((channels, _, owners) => {
      const name = homeName(named, channels[0]?.owner ?? "", owners.length, files);
      const found = partsOf(name, named.file, channels, intervalMs);
      const filled = withExportFilled(found, named.file, intervalMs);
      const made = found.find(({ flow }) => flow === "made")?.series;
      if (filled !== found && made !== undefined)
        assumptions.push(
          `${name} has export readings only from ${timeText(made.from)} to ${timeText(made.to)}. Its export counts as zero at other times.`,
        );
      return filled;
    }),
  );
  const byHome = groupsOf(parts, ({ name }) => name);
  if (byHome.length > MAX_HOMES)
    throw new EstimateError("ESTIMATE_TOO_LARGE", {
      why: `the files have ${byHome.length} homes, but a street has at most ${MAX_HOMES}`,
    });
  return { homes: byHome.map((ofHome) => homeOf(ofHome, intervalMs, timeText)), assumptions };
}

function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly (readonly Item[])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item).toLowerCase();
    groups.set(key, [...(groups.get(key) ?? []), item]);
  }
  return [...groups.values()];
}

function homeName(
  { name, file }: NamedFile,
  owner: string,
  owners: number,
  all: readonly NamedFile[],
): string {
  const ofFile = () => {
    const stem = nameOfFile(file.path, all);
    return stem.length > MAX_CHOSEN_CHARACTERS && /^[\dA-Z]+$/.test(owner) ? owner : stem;
  };
  const own = name !== null || file.format === "plain" || owners > 1 ? owner : ofFile();
  const full = name === null ? own : owners > 1 ? `${name} ${owner}` : name;
  const characters = [
    ...full
      .normalize()
      .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, " ")
      .trim(),
  ];
  if (characters.length <= MAX_NAME_CHARACTERS) return characters.join("");
  throw new EstimateError("ESTIMATE_DATA_INVALID", {
    path: file.path,
    why: `${file.path}: the name of a home has more than ${MAX_NAME_CHARACTERS} characters`,
    fix: "use a shorter name",
  });
}

/** Names a home after its file, or after its folder if the name of the file does not identify it. */
function nameOfFile(path: string, all: readonly NamedFile[]): string {
  const stemOf = (one: string) =>
    basename(one, extname(one))
      .replace(DIRECTION_WORD, "")
      .replace(/^[\s_.-]+/, "");
  const stem = stemOf(path);
  const folder = dirname(resolve(path));
  const isShared = all.some(
    ({ name, file }) => name === null && stemOf(file.path) === stem && dirname(resolve(file.path)) !== folder,
  );
  return stem === "" || isShared ? `${basename(folder)}${stem && `/${stem}`}` : stem;
}

/** Adds up the registers of each direction. */
function partsOf(
  name: string,
  { path }: MeterFile,
  channels: readonly Channel[],
  intervalMs: number,
): readonly Part[] {
  return groupsOf(channels, ({ flow }) => flow).flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const all = [first, ...others];
    const part = { name, path, flow: first.flow, isGridMeter: all.every(({ isGridMeter }) => isGridMeter) };
    if (others.length === 0) return [{ ...part, series: first.series }];
    const sumAt = (interval: number) => {
      let sum: number | null = null;
      for (const { series, isPartTime } of all) {
        const value = valueAt(series, interval);
        if (!Number.isNaN(value) || (contains(series, interval) && !isPartTime)) sum = (sum ?? 0) + value;
      }
      return sum ?? Number.NaN;
    };
    return [{ ...part, series: seriesOver(hull(all.map(({ series }) => series)), intervalMs, sumAt) }];
  });
}

/** These utilities write export rows only from the day on which the home was registered as a generator. */
function withExportFilled(
  parts: readonly Part[],
  { format }: MeterFile,
  intervalMs: number,
): readonly Part[] {
  const [used, made] = FLOWS.map((flow) => parts.find((part) => part.flow === flow));
  if (!["esb", "fluvius", "nem12"].includes(format) || used === undefined || made === undefined) return parts;
  if (made.series.from <= used.series.from && used.series.to <= made.series.to) return parts;
  const series = seriesOver(hull([used.series, made.series]), intervalMs, (interval) =>
    contains(made.series, interval) ? valueAt(made.series, interval) : 0,
  );
  return [used, { ...made, series }];
}

function homeOf(parts: readonly Part[], intervalMs: number, timeText: IntervalText): Home {
  const [used = null, made = null] = FLOWS.map((flow) =>
    joined(
      parts.filter((part) => part.flow === flow),
      intervalMs,
      timeText,
    ),
  );
  const span = overlap([used, made].filter((series) => series !== null));
  return {
    ...span,
    name: parts[0]?.name ?? "",
    paths: [...new Set(parts.map(({ path }) => path))],
    used,
    made,
    isGridMeter: parts.every(({ isGridMeter }) => isGridMeter),
  };
}

/** Joins the files of one direction. Where they overlap, they must agree. */
function joined(parts: readonly Part[], intervalMs: number, timeText: IntervalText): Series | null {
  if (parts.length <= 1) return parts[0]?.series ?? null;
  return seriesOver(hull(parts.map(({ series }) => series)), intervalMs, (interval) => {
    const [first, ...others] = parts.filter(({ series }) => !Number.isNaN(valueAt(series, interval)));
    if (first === undefined) return Number.NaN;
    const value = valueAt(first.series, interval);
    const other = others.find(
      ({ series }) => Math.abs(valueAt(series, interval) - value) > TOLERANCE_MILLI_WH,
    );
    if (other === undefined) return value;
    throw new EstimateError("ESTIMATE_DATA_INVALID", {
      path: other.path,
      why: `${first.path} and ${other.path} have different values for what ${first.name} ${first.flow} at ${timeText(interval)}`,
      fix: "if the files belong to different homes, name each with NAME=FILE; otherwise leave one out",
    });
  });
}
