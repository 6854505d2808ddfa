/** What a utility does to its meter without telling anybody: it replaces it, or the meter falls back to fewer data. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { laterInterval } from "../../../../../agent/core/metering/interval.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const DRAWS = { a: [[150, 0]] } as const;
const OLD_END = [1_000_450, 1_000_000];

async function home(edition = 5): Promise<MeteredStreet> {
  const street = new MeteredStreet({ a: ["grid"] }, { contracts: contractsOf(edition) });
  street.meter("a").isUtility = true;
  await (await street.start()).pass(3, DRAWS);
  return street;
}

const swapped = suite("a swap that is announced late");

for (const edition of [4, 5])
  for (const newStart of [0, 7_000_000])
    swapped(
      `settles exactly what both meters counted, from ${newStart} Wh in version ${edition}`,
      async () => {
        const street = await home(edition);
        Object.assign(street.meter("a"), { registers: [newStart, newStart], isSilent: true });
        await street.pass(4, DRAWS);
        street.meter("a").isSilent = false;
        await street.pass(1, DRAWS);
        assert.equal(street.notices("a"), ["METER_DOUBTED"]);
        await street.pass(4, DRAWS);
        assert.equal(street.notices("a"), ["METER_RESET"]);
        assert.is(await street.tellSwap("a", 0, OLD_END, [newStart, newStart]), "accept");
        await street.pass(4, DRAWS);
        assert.equal(street.standing("a"), { coins: -16 * 150 * 320, generated: 0, consumed: 16 * 150 });
        assert.equal([street.next.roster.members[0]?.meters[0]?.serial, street.notices("a")], ["new-a", []]);
      },
    );

swapped(
  "after a restart without the stored registers gives up the two intervals of the reset, and charges nothing else",
  async () => {
    const street = await home();
    street.meter("a").registers = [0, 0];
    await street.pass(4, DRAWS);
    street.switchOff("a");
    street.switchOn("a");
    await street.pass(2, DRAWS);
    assert.is(await street.tellSwap("a", 0, OLD_END, [0, 0]), "accept");
    await street.pass(4, DRAWS);
    assert.is(street.standing("a").consumed, (13 - 2) * 150);
  },
);

for (const newStart of [1_000_400, 1_000_450, 1_000_500])
  swapped(`changes only the serial number if the readings have continued with ${newStart} Wh`, async () => {
    const street = await home();
    street.meter("a").registers = [newStart, 1_000_000];
    await street.pass(10, DRAWS);
    assert.is(await street.tellSwap("a", 0, OLD_END, [0, 0]), "SWAP_BELOW_LAST");
    assert.is(await street.tellSwap("a", 0, [0, 0], [0, 0]), "SWAP_BELOW_LAST");
    assert.is(await street.tellSwap("a", 0, OLD_END, [newStart, 1_000_000]), "accept");

    await street.pass(4, DRAWS);
    assert.is(street.standing("a").consumed, street.meter("a").registers[0] - 1_000_000);
    assert.equal([street.next.roster.members[0]?.meters[0]?.serial, street.notices("a")], ["new-a", []]);
  });

swapped("is refused with a closing reading of 0, which would give up the time before the reset", async () => {
  const street = await home();
  street.meter("a").registers = [0, 0];
  await street.pass(6, DRAWS);
  assert.is(await street.tellSwap("a", 0, [0, 0], [0, 0]), "SWAP_BELOW_LAST");
});

swapped("is refused when the old meter's end continues nothing", async () => {
  const street = await home();
  assert.is(await street.tellSwap("a", 0, [10_004_500, 1_000_000], [0, 0]), "SWAP_RANGE");
});

swapped("is refused while the ledger has closed the running interval", async () => {
  const street = await home();
  street.state = { ...street.state, nextInterval: laterInterval(street.state.nextInterval, 8) };
  assert.is(await street.tellSwap("a", 0, OLD_END, [0, 0]), "SWAP_NOT_NOW");
});

const reduced = suite("a meter that falls back to its reduced data");

for (const edition of [4, 5])
  reduced(`is settled in whole kWh without a gap, also across a restart, in version ${edition}`, async () => {
    const street = await home(edition);
    await street.pass(1, { a: [[0, 321]] });
    Object.assign(street.meter("a"), {
      shows: (at: number) => at - (at % 1_000),
      resolutionMilliWh: 1_000_000,
    });
    await street.pass(4, DRAWS);
    assert.equal(
      [street.traded("a").slice(4), street.notices("a")],
      [["0/0", "0/0", "0/0", "0/550"], ["METER_WHOLE_KWH"]],
    );
    street.switchOff("a");
    street.switchOn("a");
    await street.pass(3, DRAWS);
    assert.is(street.traded("a").at(-1), "0/0");
    Object.assign(street.meter("a"), { shows: Number, resolutionMilliWh: 1_000 });
    await street.pass(1, DRAWS);
    assert.equal([street.standing("a").generated, street.standing("a").consumed], [321, 11 * 150]);
  });

reduced("without its export register loses nothing, however long that lasts", async () => {
  const street = await home();
  street.meter("a").hasExport = false;
  await street.pass(100, { a: [[10, 20]] });
  assert.equal(street.notices("a"), ["METER_EXPORT_GONE"]);
  street.meter("a").hasExport = true;
  await street.pass(3);
  assert.equal([street.standing("a").generated, street.standing("a").consumed], [2_000, 1_450]);
});

reduced("from the start is not paid for the export register that appears", async () => {
  const street = new MeteredStreet({ a: ["grid"] });
  Object.assign(street.meter("a"), { hasExport: false, registers: [5_000, 2_000] });
  await (await street.start()).pass(2, DRAWS);
  street.meter("a").hasExport = true;
  await street.pass(3, DRAWS);
  assert.equal([street.standing("a").generated, street.traded("a").at(-1)], [0, "0/150"]);
});

swapped.run();
reduced.run();
