/** Clocks are wrong for a while. Afterwards every home's readings are accepted, and each watt-hour is settled once. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { candidates } from "../../../agent/core/consensus/candidates.ts";
import { genesisState, seatingOf } from "../../../agent/core/ledger/state/context.ts";
import { readState } from "../../../agent/core/ledger/state/state.ts";
import { intervalAt } from "../../../agent/core/metering/interval.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a clock that was wrong");

const USED_WH = 100;
const FLOWS = { dep1: [0, USED_WH], dep2: [0, USED_WH] } as const;
const WRONG_FOR = 6;
const AFTERWARDS = 22;

type Course = {
  readonly gateways: number;
  readonly wrong: readonly string[];
  readonly byIntervals: number;
  /** No clock is trusted while they are wrong. */
  readonly isUntrusted?: true;
  readonly restarts?: "wrong" | "right";
};

const COURSES: Readonly<Record<string, Course>> = {
  "ahead, until what it signed then is due": { gateways: 4, wrong: ["dep1"], byIntervals: 16 },
  "ahead, with a restart": { gateways: 2, wrong: ["dep1"], byIntervals: 16, restarts: "right" },
  "ahead in two homes that hear each other": { gateways: 4, wrong: ["dep1", "dep2"], byIntervals: 16 },
  "ahead by a year": { gateways: 2, wrong: ["dep1"], byIntervals: 6_307_200 },
  "behind in a home that the quorum needs": { gateways: 2, wrong: ["dep1"], byIntervals: -720 },
  "behind in every home, from a start on": {
    gateways: 2,
    wrong: ["dep1", "dep2"],
    byIntervals: -720,
    restarts: "wrong",
  },
  "ahead in every home": { gateways: 2, wrong: ["dep1", "dep2"], byIntervals: 720 },
  "ahead by a year in every home": {
    gateways: 2,
    wrong: ["dep1", "dep2"],
    byIntervals: 6_307_200,
    restarts: "wrong",
  },
  "ahead and not trusted in every home": {
    gateways: 2,
    wrong: ["dep1", "dep2"],
    byIntervals: 720,
    isUntrusted: true,
    restarts: "wrong",
  },
  "ahead and not trusted on a lone gateway": {
    gateways: 1,
    wrong: ["dep1"],
    byIntervals: 720,
    isUntrusted: true,
    restarts: "wrong",
  },
  "ahead by a year on a lone gateway": {
    gateways: 1,
    wrong: ["dep1"],
    byIntervals: 6_307_200,
    restarts: "wrong",
  },
};

async function restart(street: MemoryStreet, names: readonly string[]): Promise<void> {
  for (const name of names) {
    street.cutPower(name);
    await street.restart(name);
  }
}

function settledOf(street: MemoryStreet) {
  const read = readState(street.gateways.at(-1)!.storeDisk.state);
  if (read.kind !== "accept") throw new Error(read.code);
  const member = read.value.members.get(memberNamed(street.context, "dep1").id);
  if (member === undefined) throw new Error("no state of dep1");
  return {
    consumedWh: Number(member.totals.consumed + member.totals.corrected.consumed),
    gaps: member.coverage.gaps.filter(({ before }) => before !== null).length,
    offences: read.value.offences.size,
  };
}

for (const [title, { gateways, wrong, byIntervals, isUntrusted, restarts }] of Object.entries(COURSES))
  test(title, async () => {
    const clockAheadMs: Record<string, number> = {};
    const street = new MemoryStreet({ gateways, clockAheadMs, mode: "grid-tied" });
    const setClocks = (aheadMs: number) => {
      if (isUntrusted) street.clock.setTrust(aheadMs === 0 ? "synchronised" : "unsynchronised");
      for (const name of wrong) {
        clockAheadMs[name] = aheadMs;
        street.gateway(name).generation.delayAnswers(-aheadMs);
        street.gateway(name).consumption.delayAnswers(-aheadMs);
      }
    };
    await street.start();
    await street.pass(4, {});
    setClocks(byIntervals * INTERVAL_MS);
    if (restarts === "wrong") await restart(street, wrong);
    await street.pass(WRONG_FOR, FLOWS);
    setClocks(0);
    if (restarts === "right") await restart(street, wrong);
    await street.pass(8, FLOWS);
    const soon = settledOf(street).consumedWh;
    await street.pass(AFTERWARDS - 8, FLOWS);
    await street.pass(2, {});
    const { consumedWh, gaps, offences } = settledOf(street);
    await street.stop();
    assert.is(soon, (WRONG_FOR + 7) * USED_WH, "heard again, and made up for");
    assert.equal([consumedWh, gaps, offences], [(WRONG_FOR + AFTERWARDS) * USED_WH, 0, 0]);
    assert.equal(
      street.gateways.flatMap(({ faults }) => faults),
      [],
    );
  });

for (const [gateways, withoutNtp, aheadMs] of [
  [2, ["dep1"], -3_600_000],
  [4, ["dep1", "dep2"], 86_400_000],
] as const)
  test(`${withoutNtp.length} of ${gateways} voters without a time vote by the neighbours' clocks`, async () => {
    const clockAheadMs = Object.fromEntries(withoutNtp.map((name) => [name, aheadMs]));
    const street = new MemoryStreet({ gateways, withoutNtp, clockAheadMs, mode: "grid-tied" });
    await street.start();
    await street.pass(6, FLOWS);
    const { nextInterval } = headStateOf(street.gateway("dep1").storeDisk);
    const running = intervalAt(street.clock.nowMs(), INTERVAL_MS);
    const recalls = street.gateways
      .flatMap(({ log }) => log.events)
      .filter(({ event }) => event === "dso.recalled");
    await street.stop();
    assert.ok([running - 1, running].includes(nextInterval), `${running - nextInterval} intervals are open`);
    assert.equal(recalls, []);
  });

test("a voter without a time does not vote for a block, even if its own clock says that it is due", async () => {
  const clockAheadMs = { dep1: 3_600_000, dep2: 3_600_000, dep3: 3_600_000, dep4: 3_600_000 };
  // Only the first DSO trusts its clock, and one voter of four may be faulty.
  const { context } = new MemoryStreet({ gateways: 4 });
  const [dso] = candidates(seatingOf(context, genesisState(context)));
  const withoutNtp = context.roster.members.flatMap(({ id, name }) => (id === dso ? [] : name));
  const street = new MemoryStreet({ gateways: 4, withoutNtp, clockAheadMs });
  await street.start();
  await street.pass(2, {});
  const prepared = withoutNtp.flatMap((name) => street.gateway(name).voteDisk.written);
  await street.stop();
  assert.equal([street.gateway("dep1").storeDisk.blocks.length, prepared.length], [0, 0]);
});

test.run();
