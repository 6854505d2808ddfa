/** Extracts the readings of a ledger from the output of `edso ledger export`. */

/** The fields of a block that the rig uses. */
type Block = {
  readonly height: number;
  readonly blockHash: string;
  readonly late: readonly { readonly member: string; readonly from: number; readonly to: number }[];
  readonly intervals: readonly {
    readonly interval: number;
    readonly readings: readonly { readonly member: string; readonly consumedWh: number | null }[];
  }[];
};

/** The contents of a ledger that must never be lost. */
export type Held = {
  /** The block hashes by height. */
  readonly blocks: ReadonlyMap<number, string>;
  /** Has `interval member` for every reading with a value, whether on time or late. */
  readonly readings: ReadonlySet<string>;
};

/** Parses the JSON lines of an export. */
export function heldIn(exported: string): Held {
  const blocks = exported
    .split("\n")
    .filter((line) => line !== "")
    .map((line) => JSON.parse(line) as Block);
  const inTime = blocks.flatMap(({ intervals }) =>
    intervals.flatMap(({ interval, readings }) =>
      readings.filter(({ consumedWh }) => consumedWh !== null).map(({ member }) => nameOf(interval, member)),
    ),
  );
  const late = blocks.flatMap((block) =>
    block.late.flatMap(({ member, from, to }) =>
      Array.from({ length: to - from + 1 }, (_, nth) => nameOf(from + nth, member)),
    ),
  );
  return {
    blocks: new Map(blocks.map(({ height, blockHash }) => [height, blockHash])),
    readings: new Set([...inTime, ...late]),
  };
}

/** Describes everything in `before` that is missing or different in `after`. The list is empty if nothing was lost. */
export function lostSince(before: Held, after: Held): readonly string[] {
  const blocks = [...before.blocks].filter(([height, hash]) => after.blocks.get(height) !== hash);
  const readings = [...before.readings].filter((reading) => !after.readings.has(reading));
  return [...blocks.map(([height]) => `block ${height}`), ...readings.map((reading) => `reading ${reading}`)];
}

/** Returns the intervals between a member's first and last reading that have no reading. */
export function gapsOf({ readings }: Held, member: string): readonly number[] {
  const own = [...readings]
    .map((reading) => reading.split(" "))
    .filter(([, name]) => name === member)
    .map(([interval]) => Number(interval))
    .sort((one, other) => one - other);
  const there = new Set(own);
  const first = own[0] ?? 0;
  const last = own.at(-1) ?? -1;
  return Array.from({ length: last - first + 1 }, (_, nth) => first + nth).filter((one) => !there.has(one));
}

function nameOf(interval: number, member: string): string {
  return `${interval} ${member}`;
}
