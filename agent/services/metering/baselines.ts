/**
 * Stores the first registers of this gateway's members until a reading states them. Until then, neither the ledger
 * nor the outbox has registers from which the energy of an interruption could be counted. It also stores the first
 * registers after each recent reset, at which a swap that is reported late ends its catch-up reading, and the hourly
 * counters that wait for theirs.
 *
 * @source docs/reference/protocol/late-energy.md, "A gap without a start boundary"
 */

import { Turns } from "../../base/turns.ts";
import { decode, encode, energy, interval, list, text, tuple } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { MAX_MEMBERS } from "../../core/membership/genesis.ts";
import { MAX_METERS } from "../../core/membership/meterRoles.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { CountedBoundary } from "../../core/metering/periodicCounters.ts";
import type { CounterSeriesStore } from "../../ports/counterSeriesStore.ts";
import type { Logger } from "../../ports/logger.ts";

/** One member's baseline. It is stored only while this gateway has signed nothing for the interval that it begins. */
export type OwnBaseline = {
  readonly get: () => CountedBoundary | null;
  /** Stores the baseline, or deletes it if it is null. */
  readonly set: (baseline: CountedBoundary | null) => Promise<void>;
  /** Returns the registers after the member's recent resets, oldest first. */
  readonly resets: () => readonly CountedBoundary[];
  readonly setResets: (resets: readonly CountedBoundary[]) => Promise<void>;
  /** Returns the unsettled counters of a meter that skips boundaries, oldest first. */
  readonly counted: () => readonly CountedBoundary[];
  readonly setCounted: (counted: readonly CountedBoundary[]) => Promise<void>;
};

/** Returns a member's baseline. One that was read from other meters does not count. */
export type BaselineOf = (member: Pick<RosterMember, "id" | "meters">) => OwnBaseline;

/** Each member can have a baseline, and the other rows are for resets. The oldest rows are dropped first. */
const MAX_BASELINES = 2 * MAX_MEMBERS;
/** One home's counters of 35 days fit, and the file stays below the 256 KiB that its store reads. */
const MAX_COUNTED = 1_000;
const MAX_ROWS = MAX_BASELINES + MAX_COUNTED;
/** The keys of counters begin with this. The other keys are hashes. */
const COUNTED = "counted:";
const FILE = list(tuple(text(128), text(64), interval, list(list(energy, 2), MAX_METERS)), MAX_ROWS);

type Rows = ReturnType<typeof FILE>;

/** Reads the stored baselines. A damaged file counts as empty, and a failed write is only logged. */
export async function openBaselines(store: CounterSeriesStore, logger: Logger): Promise<BaselineOf> {
  const bytes = (await store.load()) ?? new Uint8Array();
  const read = decode(bytes, FILE, bytes.length);
  let rows = read.kind === "accept" ? read.value : [];
  let written = rows;

  const turns = new Turns();
  const write = async () => {
    // The metering points of a site all begin at once, and share one write.
    if (written === rows) return;
    written = rows;
    await store.keep(encode(rows)).catch((error: unknown) => logger.error("meter.baseline-not-kept", error));
  };

  const get = (id: string, key: string): readonly CountedBoundary[] =>
    rows
      .filter((row) => row[0] === id && row[1] === key)
      .map((row) => ({ boundary: row[2], registers: row[3] }));

  return ({ id, meters }) => {
    // Registers apply only to the meters from which they were read. The key also tells the kinds of row apart.
    const listed = meters.map(({ role, serial }) => [role, serial]);
    const resetKey = hashOf(encode(["reset", listed]));
    const baselineKey = hashOf(encode(listed));
    const countedKey = COUNTED + baselineKey.slice(0, 8);

    const keep = (changedKey: string, changed: readonly CountedBoundary[]) => {
      const own = [countedKey, resetKey, baselineKey].flatMap(
        (key): Rows =>
          (key === changedKey ? changed : get(id, key)).map(({ boundary, registers }) => [
            id,
            key,
            boundary,
            registers,
          ]),
      );
      rows = withinLimits([...rows.filter(([member]) => member !== id), ...own]);
      return turns.take(write);
    };

    return {
      get: () => get(id, baselineKey)[0] ?? null,
      set: (baseline) => keep(baselineKey, baseline === null ? [] : [baseline]),
      resets: () => get(id, resetKey),
      setResets: (resets) => keep(resetKey, resets),
      counted: () => get(id, countedKey),
      setCounted: (counted) => keep(countedKey, counted),
    };
  };
}

/** Dropping counters costs trades but no energy, so they have their own limit and displace no other row. */
function withinLimits(rows: Rows): Rows {
  const counted = rows.filter(([, key]) => key.startsWith(COUNTED)).sort((one, other) => one[2] - other[2]);
  const others = rows.filter(([, key]) => !key.startsWith(COUNTED));
  return [...counted.slice(-MAX_COUNTED), ...others.slice(-MAX_BASELINES)];
}
