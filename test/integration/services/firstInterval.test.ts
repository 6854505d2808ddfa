/** A home that is interrupted before any reading has stated its registers loses no energy. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readState } from "../../../agent/core/ledger/state/state.ts";
import { GRID_ADMIN } from "../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { height } from "../../../agent/core/units.ts";
import { signTransaction } from "../../support/ledger/chainBuilder.ts";
import { enrolmentOf, INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("a home's first interval");
const HOME = "dep2";

type Interruption = (street: MemoryStreet, pass: (intervals: number) => Promise<void>) => Promise<void>;

const killedFor =
  (intervals: number): Interruption =>
  async (street, pass) => {
    street.cutPower(HOME);
    await pass(intervals);
    await street.restart(HOME);
  };

const INTERRUPTIONS: Record<string, Interruption> = {
  "a kill": killedFor(0),
  "a power cut of three intervals": killedFor(3),
  "a clean stop": async (street, pass) => {
    await street.gateway(HOME).stop();
    await killedFor(0)(street, pass);
  },
  "a kill in this interval and the next": async (street, pass) => {
    await killedFor(0)(street, pass);
    await pass(1);
    await killedFor(0)(street, pass);
  },
  "a meter that is silent at the interval's end": async (street, pass) => {
    street.gateway(HOME).consumption.fail("DRIVER_TIMEOUT");
    await pass(1);
    street.gateway(HOME).consumption.fail(null);
  },
};

/** Interrupts the home in its first interval as a member, and returns the energy that the ledger lacks in the end. */
async function lostWh(isFounder: boolean, interrupt: Interruption): Promise<readonly number[]> {
  let file: Uint8Array | null = null;
  const keep = async (bytes: Uint8Array) => {
    file = bytes;
  };
  const street = new MemoryStreet({
    gateways: 2,
    newcomers: isFounder ? [] : [HOME],
    moreModules: (name) => (name === HOME ? { baselineStore: { load: async () => file, keep } } : {}),
  });
  await street.start();
  const enrolment = enrolmentOf(HOME);
  const content = { kind: "roster", change: { kind: "admit", enrolment, isVoter: false } } as const;
  const admission = signTransaction(street.context, { signer: GRID_ADMIN, sequence: 1, content });
  if (!isFounder) await street.gateway("dep1").agent.governance.take(admission, "taken");
  const first = street.context.genesis.firstInterval + (isFounder ? 0 : 2);
  await street.clock.advance((first + 0.2) * INTERVAL_MS - street.clock.nowMs());
  let intervals = 0;
  const pass = (count: number) => {
    intervals += count;
    return street.pass(count, { [HOME]: [200, 500] });
  };
  await interrupt(street, pass);
  await pass(2);
  await street.pass(8, {});
  await street.stop();
  assert.equal(street.gateway(HOME).faults, []);
  const read = readState(street.gateway("dep1").storeDisk.state);
  if (read.kind !== "accept") throw new Error(read.code);
  const { totals } = read.value.members.get(enrolledMember(enrolment.body))!;
  return [
    intervals * 200 - Number(totals.generated + totals.corrected.generated),
    intervals * 500 - Number(totals.consumed + totals.corrected.consumed),
  ];
}

for (const [name, interrupt] of Object.entries(INTERRUPTIONS))
  for (const isFounder of [true, false])
    test(`${isFounder ? "a founder" : "an admitted home"} loses no energy through ${name}`, async () => {
      assert.equal(await lostWh(isFounder, interrupt), [0, 0]);
    });

test("an admitted home's first reading is in time for its first block", async () => {
  await lostWh(false, async (street, pass) => {
    await pass(2);
    const [first] = (await street.gateway("dep1").agent.intervals(height(3))) ?? [];
    assert.is(first?.members.find(({ name }) => name === HOME)?.consumedWh, 500);
  });
});

test("a register that jumps during the restart is not charged", async () => {
  const lost = await lostWh(true, async (street, pass) => {
    street.gateway(HOME).consumption.add(5_000_000);
    await killedFor(0)(street, pass);
  });
  assert.equal(lost, [200, 500]);
});

test.run();
