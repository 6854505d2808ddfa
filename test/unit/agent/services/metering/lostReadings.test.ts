/** Own readings that others know and the outbox does not. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeReading, type SignedReading } from "../../../../../agent/core/metering/reading.ts";
import { height, type IntervalIndex, intervalIndex } from "../../../../../agent/core/units.ts";
import { LostReadings } from "../../../../../agent/services/metering/lostReadings.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import {
  FIRST_INTERVAL,
  measured,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";

const test = suite("own readings from others");

const context = testContext(2);
const at = (offset: number): IntervalIndex => intervalIndex(FIRST_INTERVAL + offset);
const said = (offset: number, sequence: number): SignedReading =>
  testReading(context, "dep1", measured([1, 1]), { interval: at(offset), sequence });
const content = measured([1, 1]);
const RELEASE = { sequence: 1, height: height(1), blockHash: context.roster.chainId };
const authentic = () => true;

type Options = {
  readonly pending?: readonly SignedReading[];
  readonly nextSequence?: number;
  readonly hasOthers?: boolean;
  readonly isAmnesiac?: boolean;
};

function world({ pending = [], nextSequence = 2, hasOthers = true, isAmnesiac = false }: Options = {}) {
  const clock = new FakeClock();
  const log = eventLog();
  const outbox = {
    pending: () =>
      pending.map((signed) => ({ sequence: signed.reading.sequence, bytes: encodeReading(signed) })),
    nextSequence: () => nextSequence,
    lastRelease: () => (nextSequence === 1 ? null : RELEASE),
  };
  const state = () => ({ nextInterval: at(2) });
  const heard = new LostReadings({
    outbox,
    state,
    hasOthers: () => hasOthers,
    isAmnesiac: () => isAmnesiac,
    clock,
    logger: log,
  });
  const withheld = (...offsets: readonly number[]) =>
    offsets.map((offset) => heard.withholds({ interval: at(offset), content }));
  return { clock, heard, withheld, events: () => log.events.map(({ event }) => event) };
}

test("block their intervals and all earlier ones, and use up their sequence numbers", () => {
  const { heard, withheld, events } = world();
  assert.equal([withheld(4, 5), heard.firstFree, heard.lastInterval], [[false, false], 1, null]);
  heard.hear(said(4, 70), authentic);
  assert.equal(withheld(3, 4, 5), [true, true, false]);
  assert.equal([heard.firstFree, heard.lastInterval], [70 + 4_096 + 1, at(4)]);
  assert.is(events().filter((event) => event === "outbox.own-reading-from-others").length, 1);
});

test("are logged once, and older ones change nothing", () => {
  const { heard, events } = world();
  for (const signed of [said(4, 70), said(4, 70), said(3, 69)]) heard.hear(signed, authentic);
  assert.equal([heard.firstFree, heard.lastInterval], [70 + 4_096 + 1, at(4)]);
  assert.equal(events(), ["outbox.own-reading-from-others"]);
});

test("that the outbox or a block already holds are skipped without a signature check", () => {
  const { heard } = world({ pending: [said(4, 7), said(5, 8)], nextSequence: 9 });
  const unasked = () => {
    throw new Error("it is known");
  };
  for (const signed of [said(4, 7), said(5, 8), said(1, 3)]) heard.hear(signed, unasked);
  assert.is(heard.lastInterval, null);
});

test("that are not authentic change nothing", () => {
  const { heard, withheld, events } = world();
  heard.hear(said(4, 70), () => false);
  assert.equal([withheld(4), heard.firstFree, events()], [[false], 1, []]);
});

test("that are catch-up readings use up only a sequence number, and may be signed again", () => {
  const { heard, withheld } = world();
  const spanning = { kind: "spanning", from: at(0), meters: content.meters } as const;
  heard.hear(testReading(context, "dep1", spanning, { interval: at(4), sequence: 70 }), authentic);
  assert.equal([withheld(4), heard.firstFree], [[false], 70 + 4_096 + 1]);
  heard.hear(said(4, 71), authentic);
  assert.is(heard.withholds({ interval: at(4), content: spanning }), false);
});

test("are requested before the first reading of an outbox that never held one", () => {
  const { heard, withheld, events } = world({ nextSequence: 1 });
  assert.equal(withheld(3, 4), [true, true]);
  heard.noteLevel();
  assert.equal(withheld(5), [false]);
  assert.equal(events(), ["reading.waits-for-others"]);
});

test("are not waited for where there is nobody to ask, or nobody answers for a minute", async () => {
  assert.equal(world({ nextSequence: 1, hasOthers: false }).withheld(3), [false]);
  const { clock, withheld } = world({ nextSequence: 1 });
  await clock.advance(59_000);
  assert.equal(withheld(3), [true]);
  await clock.advance(1_000);
  assert.equal(withheld(4), [false]);
});

test("are waited for without a limit by a restored gateway, but not by one that has kept its outbox", async () => {
  const { clock, heard, withheld } = world({ nextSequence: 1, hasOthers: false, isAmnesiac: true });
  await clock.advance(600_000);
  assert.equal(withheld(4), [true]);
  heard.noteLevel();
  assert.equal([withheld(4), world({ isAmnesiac: true }).withheld(4)], [[false], [false]]);
});

test.run();
