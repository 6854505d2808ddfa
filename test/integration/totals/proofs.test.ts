/** A proof reads few blocks, however long ago its subject was settled. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LedgerSource } from "../../../agent/app/ledger/source.ts";
import { findRecord } from "../../../agent/app/proofs/findRecord.ts";
import { gatherProof } from "../../../agent/app/proofs/gatherProof.ts";
import { encode } from "../../../agent/core/codec.ts";
import { hashOf } from "../../../agent/core/hash.ts";
import { checkProofIn } from "../../../agent/core/ledger/proofs/checkProof.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { cidOf } from "../../../agent/core/records/entry.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { checkTotals } from "../../../agent/history/totals/checkTotals.ts";
import { fileName, seriesOf } from "../../../agent/history/totals/totalsFiles.ts";
import { updateTotals } from "../../../agent/history/totals/updateTotals.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import {
  commitPaper,
  PaperHouseholds,
  paperLedger,
  paperReadings,
} from "../../support/ledger/paperLedger.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { TotalsGateway } from "../../support/streets/totalsStreet.ts";

const HOUR_SECONDS = 3_600;
/** The street begins at a UTC midnight, and its last day has six blocks. */
const FIRST = intervalIndex(24 * 20_000);
const BLOCKS = 270;
/** The owner of the record that each of these blocks registers. */
const OWNERS: Readonly<Record<number, string>> = { 2: "dep1", 130: "dep1", 131: "dep2", 268: "dep1" };
/** The readings of the first block arrive with this one. No other interval has readings. */
const LATE_AT = 260;

const test = suite("the search for the subject of a proof");
const intervalOf = (at: number) => laterInterval(FIRST, at - 1);
const digestOf = (at: number) => hashOf(encode(at));
const { context } = new MemoryStreet({
  gateways: 2,
  intervalMs: HOUR_SECONDS * 1_000,
  mode: "grid-tied",
  amendGenesis: () => ({
    firstInterval: FIRST,
    policies: [],
    records: { keepers: null, copies: 2, inquiryDays: 0 },
  }),
});
const keysOf = (name: string) => new Set([memberNamed(context, name).id]);
const disk = emptyStoreDisk();
const ledger = await paperLedger(context, memoryStore(disk));
const late: readonly SignedReading[] = paperReadings(ledger, new PaperHouseholds());
for (let at = 1; at <= BLOCKS; at += 1) {
  const from = intervalOf(at) * HOUR_SECONDS;
  const entry = { span: { from, to: from + HOUR_SECONDS }, digest: digestOf(at), bytes: 65_536 };
  const content = { kind: "records", act: { kind: "record", entry } } as const;
  const owner = OWNERS[at];
  const wish = owner === undefined ? undefined : { signer: memberNamed(context, owner).id, content };
  await commitPaper(ledger, { intervals: [[]], late: at === LATE_AT ? late : [], wish });
}

function opened(gateway: TotalsGateway) {
  const { head, block, history } = gateway.source();
  gateway.blocksRead = 0;
  return { context, source: { kind: "store", head: async () => head, block, history } as LedgerSource };
}

const find = (gateway: TotalsGateway, name: string, at: number) =>
  findRecord(opened(gateway), gateway.files, keysOf(name), `${cidOf(digestOf(at))}`);

const withLists = (use: (gateway: TotalsGateway) => Promise<void>) => () =>
  withTemporaryDirectory(async (directory) => {
    const gateway = new TotalsGateway({ context, disk }, directory);
    // The totals of an earlier release have no lists.
    await gateway.update();
    await updateTotals({ ...gateway.source(), hasRecords: true, pace: async () => {} });
    await use(gateway);
  });

test(
  "a record of any day, and one that does not exist, cost only the current day and a few blocks",
  withLists(async (gateway) => {
    for (const name of ["dep1", "dep2"])
      for (const at of [2, 130, 131, 268, 77]) {
        const expected = OWNERS[at] === name ? intervalOf(at) : null;
        assert.is(await find(gateway, name, at), expected);
        assert.ok(gateway.blocksRead <= 15, `${gateway.blocksRead} blocks were read`);
        assert.is(await find(gateway.withoutTotals(), name, at), expected);
      }
  }),
);

test(
  "a day is read if its list is missing or was made from an archive, and a check finds a wrong list",
  withLists(async (gateway) => {
    const { files } = gateway;
    const file = (await files.list(seriesOf("records", context))).find(({ first }) => first === 121)!;
    await files.write(file, { isWhole: false, records: [] });
    assert.is(await find(gateway, "dep2", 131), intervalOf(131));
    assert.is((await checkTotals(gateway.source())).unused, 0);
    await files.write(file, { isWhole: true, records: [] });
    await failsWith(() => checkTotals(gateway.source()), "TOTALS_WRONG");
    await files.remove(fileName(file));
    assert.is(await find(gateway, "dep1", 130), intervalOf(130));
  }),
);

test("the blocks are left out while a reading is still awaited", async () => {
  const gateway = new TotalsGateway({ context, disk }, "absent");
  const prove = (interval: typeof FIRST) =>
    gatherProof(opened(gateway), keysOf("dep1"), { kind: "reading", interval }, interval);
  const proof = await prove(FIRST);
  assert.ok(proof !== null && checkProofIn(context, proof).isProven);
  assert.ok(gateway.blocksRead <= 20, `${gateway.blocksRead} blocks were read`);
  assert.is(await prove(intervalOf(2)), null);
  assert.ok(gateway.blocksRead <= 20, `${gateway.blocksRead} blocks were read`);
});

test.run();
