/** Reads signed readings from ledgers that the product's own rules built. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { sourceOfStore } from "../../../../../agent/app/ledger/source.ts";
import { readSignedReadings } from "../../../../../agent/app/operator/reconcile/signedReadings.ts";
import type { LedgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../../../agent/core/ledger/state/state.ts";
import { HOUR_MS } from "../../../../../agent/core/units.ts";
import { readerOf } from "../../../../support/commands/cliStreet.ts";
import { memoryStatements } from "../../../../support/fakes/memoryStatements.ts";
import { memoryStore, type StoreDisk } from "../../../../support/fakes/memoryStore.ts";
import { FIRST_INTERVAL, testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { snapshotDisk } from "../../../../support/ledger/paperLedger.ts";
import { RegisterChain } from "../../../../support/ledger/registerChain.ts";
import { agedLedger, agedStreet } from "../../../../support/streets/agedStreet.ts";

/** Reads some hours, counted from the street's first. The two hours on each side are left out. */
async function hoursOf(disk: StoreDisk, context: LedgerContext, names: string[], from: number, to: number) {
  const startMs = context.genesis.firstInterval * context.genesis.intervalMs;
  const source = sourceOfStore(readerOf(memoryStore(disk), memoryStatements()));
  const period = { fromMs: startMs + from * HOUR_MS, toMs: startMs + to * HOUR_MS };
  const { readings, prunedUntilMs } = await readSignedReadings({ source, context }, names, period);
  const texts = [...readings].map(([name, { basis, importWh, exportWh }]) => {
    const hours = [...importWh].map((wh, hour) => (Number.isNaN(wh) ? "-" : `${wh}/${exportWh[hour]}`));
    return `${name} ${basis} ${hours.slice(2, -2).join(" ")}`;
  });
  return { texts, prunedHours: prunedUntilMs && (prunedUntilMs - startMs) / HOUR_MS };
}

test("a grid meter gives its two registers, other homes their own meters, and a gap gives nothing", async () => {
  assert.is(FIRST_INTERVAL % 4, 0);
  const street = new RegisterChain([
    testEnrolment("roof", ["grid", "generation"]),
    testEnrolment("pair", ["generation", "consumption"]),
    testEnrolment("flat", ["grid"]),
  ]);
  const flows = { "roof-1": [30, 200], "roof-2": -500, "pair-1": -70, "pair-2": 90, "flat-1": 25 } as const;
  const blocks = Array.from({ length: 16 }, (_, at) =>
    street.pass(flows, { silent: at === 5 ? ["flat"] : [], unread: at === 11 ? ["roof-2", "pair-1"] : [] }),
  );
  assert.ok(
    blocks.some(({ body }) => body.late.some(({ signed }) => signed.reading.content.kind === "spanning")),
  );
  const { entries, state, context } = street.chain;
  const disk = { blocks: [...entries], state: encodeState(state) };
  assert.equal(await hoursOf(disk, context, ["roof", "pair", "flat", "nobody"], 0, 5), {
    texts: [
      "roof registers 120/800 120/800 120/800 120/800 -",
      "pair net 360/280 360/280 - 360/280 -",
      "flat registers 100/0 - 100/0 100/0 -",
    ],
    prunedHours: null,
  });
});

test("late readings and earlier keys count, and pruned blocks are reported", async () => {
  const disk = await agedLedger();
  const { context } = agedStreet();
  const measured = async (from: StoreDisk, first: number, end: number) => {
    const { texts, prunedHours } = await hoursOf(from, context, ["dep5"], first, end);
    return [texts[0]?.replace(/\d+\/\d+/g, "x"), prunedHours];
  };
  // The reading of hour 15 is late, and dep3 becomes dep5 in hour 257.
  assert.equal(await measured(disk, 14, 17), ["dep5 net x x -", null]);
  assert.equal(await measured(disk, 255, 260), ["dep5 net x x x x x", null]);
  const pruned = await snapshotDisk(
    memoryStore({ ...disk, snapshots: disk.snapshots?.filter(({ height }) => height === 256) ?? [] }),
  );
  assert.equal(await measured(pruned, 254, 259), ["dep5 net - - x x x", 256]);
});

test.run();
