/**
 * Stores the first registers of this gateway's members until a reading states them. Until then, neither the ledger
 * nor the outbox has registers from which the energy of an interruption could be counted.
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
};

/** Returns a member's baseline. One that was read from other meters does not count. */
export type BaselineOf = (member: Pick<RosterMember, "id" | "meters">) => OwnBaseline;

const FILE = list(tuple(text(128), text(64), interval, list(list(energy, 2), MAX_METERS)), MAX_MEMBERS);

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

  return ({ id, meters }) => {
    // A baseline applies only to the meters from which it was read.
    const metersHash = hashOf(encode(meters.map(({ role, serial }) => [role, serial])));
    return {
      get: () => {
        const row = rows.find(([member, hash]) => member === id && hash === metersHash);
        return row === undefined ? null : { boundary: row[2], registers: row[3] };
      },
      set: (baseline) => {
        rows = rows.filter(([member]) => member !== id).slice(1 - MAX_MEMBERS);
        if (baseline !== null) rows = [...rows, [id, metersHash, baseline.boundary, baseline.registers]];
        return turns.take(write);
      },
    };
  };
}
