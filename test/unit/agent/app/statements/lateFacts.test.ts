/** What the terminal and the browser say about late energy. Expected amounts follow from the test policy's prices. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { isPricedRight, lateEntryAt, lateView } from "../../../../../agent/app/statements/lateFacts.ts";
import { pricingOf } from "../../../../../agent/app/statements/pricing.ts";
import { statementLines } from "../../../../../agent/core/ledger/reports/statementLine.ts";
import { openStreetHistory } from "../../../../../agent/core/ledger/reports/streetHistory.ts";
import { contractsOf } from "../../../../../agent/core/membership/contracts.ts";
import { signPolicy, testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const DAY_MS = 86_400_000;
const FIRST = 20_000;
const policy = (from, changes = {}) =>
  signPolicy(testPolicy(FIRST + from, { carbon: { grams: [], rate: 0n }, ...changes }));

/** An interval lasts a day, so that 40 days take 40 blocks. The supplier sells for 0.30 and buys for 0.08. */
async function solarHome(changes = {}) {
  const terms = { intervalMs: DAY_MS, firstInterval: FIRST, policies: [policy(0)], ...changes };
  const street = await new MeteredStreet({ a: ["generation", "consumption"] }, terms).start();
  await street.pass(2, { a: [0, 0] });
  return street;
}

async function switchOffFor(street, days, flows) {
  street.meter("a", 0).isSilent = street.meter("a", 1).isSilent = true;
  await street.pass(days, { a: flows });
  street.meter("a", 0).isSilent = street.meter("a", 1).isSilent = false;
  await street.pass(3, { a: [0, 0] });
}

function lateLines(street) {
  const { genesis } = street.context;
  const book = openStreetHistory(genesis, street.state);
  const time = { zone: "UTC", textOf: (ms) => `day ${ms / DAY_MS - FIRST}` };
  return street.blocks.flatMap((block) =>
    statementLines(block, new Set([street.home("a").member.id]))
      .filter(({ kind }) => kind === "correction")
      .map((line) => ({
        block,
        line,
        late: lateView(lateEntryAt(block, line.ref), block, genesis, false),
        why: pricingOf(block, line.ref, { book, genesis, time, currency: "EUR" }).why.join("\n"),
      })),
  );
}

for (const version of [2, 5, 6])
  test(`a gap has its whole period and a price for each direction, in protocol version ${version}`, async () => {
    const street = await solarHome({ contracts: contractsOf(version) });
    await switchOffFor(street, 3, [500, 100]);

    const [{ block, line, late, why }] = lateLines(street);
    assert.equal(late, {
      from: FIRST + 2,
      to: FIRST + 6,
      cause: "gap",
      nettedWh: 0,
      parts: [
        { direction: "consumed", wh: 300, price: "300000", amount: "-90000" },
        { direction: "generated", wh: 1_500, price: "80000", amount: "120000" },
      ],
      excludedWh: 0,
      rule: "least-favourable",
      mayLackPrices: false,
    });
    assert.match(why, /day 2 to day 6.*300 Wh consumed at 0.300000.*1500 Wh generated at 0.080000/s);
    assert.not.match(why, "35 days");
    assert.is(isPricedRight(block, line), true);
    assert.is(isPricedRight(block, { ...line, amount: line.amount + 1n }), false);
  });

test("a price of 0 after 40 days and a change of prices is put down to the dropped prices", async () => {
  const street = await solarHome({ policies: [policy(0, { to: FIRST + 4 }), policy(4, { version: 2 })] });
  await switchOffFor(street, 40, [1_000, 0]);

  const [{ late, why }] = lateLines(street);
  assert.equal(late.parts, [{ direction: "generated", wh: 40_000, price: "0", amount: "0" }]);
  assert.is(late.mayLackPrices, true);
  assert.match(why, /the lowest prices that the ledger still had.*drops replaced prices/s);
  assert.not.match(why, /could have (paid|earned)/);
});

test("a late reading from the time of dropped prices does not claim that the street had none", async () => {
  const street = await solarHome({ policies: [policy(0, { to: FIRST + 4 }), policy(4, { version: 2 })] });
  street.home("a").isCutOff = true;
  await street.pass(40, { a: [1_000, 400] });
  street.home("a").isCutOff = false;
  await street.pass(2, { a: [0, 0] });

  const lines = lateLines(street);
  const unpriced = lines.filter(({ late }) => late.rule === "no-prices");
  assert.is(unpriced.length, 2);
  for (const { why } of unpriced) assert.match(why, /the ledger had no prices.*drops replaced prices/s);

  const { cause, nettedWh, parts, mayLackPrices } = lines.at(-1).late;
  assert.equal([cause, nettedWh, mayLackPrices], ["reported-late", 400, false]);
  assert.equal(parts, [{ direction: "generated", wh: 600, price: "80000", amount: "48000" }]);
  for (const { block, line, late } of lines)
    assert.is(isPricedRight(block, line), late.rule === "no-prices" ? null : true);
});

async function reportLate(street, days, flows) {
  street.home("a").isCutOff = true;
  await street.pass(days, { a: flows });
  street.home("a").isCutOff = false;
  await street.pass(2, { a: [0, 0] });
}

test("a sleeping inverter changes neither the period nor the cause of late consumption", async () => {
  const street = await solarHome();
  street.meter("a", 0).isSilent = true;
  await street.pass(40, { a: [0, 100] });
  await reportLate(street, 1, [0, 100]);

  const [{ late, why }] = lateLines(street);
  assert.equal(
    [late.from, late.to, late.cause, late.mayLackPrices],
    [FIRST + 42, FIRST + 43, "reported-late", false],
  );
  assert.match(why, /day 42 to day 43.*\nreported late:/);
});

test("generation has the period in which its meter was not read", async () => {
  const street = await solarHome();
  street.meter("a", 0).isSilent = true;
  await street.pass(3, { a: [500, 0] });
  street.meter("a", 0).isSilent = false;
  await street.pass(3, { a: [0, 0] });

  const [{ late }] = lateLines(street);
  assert.equal([late.from, late.to, late.cause], [FIRST + 2, FIRST + 6, "generator-unread"]);
});

test("an entry without energy has no prices to explain", async () => {
  const street = await solarHome();
  await reportLate(street, 1, [0, 0]);

  const [{ late, why }] = lateLines(street);
  assert.equal([late.rule, late.parts, why], ["no-energy", [], ""]);
});

test("in protocol version 2, a single interval is netted, and quarantined energy has no price to check", async () => {
  const street = await solarHome({ contracts: contractsOf(2) });
  await reportLate(street, 1, [1_000, 400]);
  await reportLate(street, 1, [0, 900_000]);

  const [netted, quarantined] = lateLines(street);
  assert.is(netted.late.nettedWh, 400);
  assert.equal(netted.late.parts, [{ direction: "generated", wh: 600, price: "80000", amount: "48000" }]);
  assert.is(isPricedRight(netted.block, netted.line), true);
  assert.is(quarantined.late.rule, "over-rating");
  assert.is(isPricedRight(quarantined.block, quarantined.line), null);
});

test.run();
