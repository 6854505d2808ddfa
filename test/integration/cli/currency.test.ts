/** Tests the commands that show money in a street with a currency, and in a street without prices. */
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatementView } from "../../../agent/api/printed/statement.ts";
import { signedSumText, sumText } from "../../../agent/cli/shared/terminal/money.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { keys, type Office, withOffice } from "../../support/commands/office.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import type { StreetOptions } from "../../support/streets/memoryStreet.ts";

const test = suite("money in the street's currency");
const SIGNERS = ["--admin-keys", keys("grid-admin"), "--keys", keys("regulator"), "--yes"];
/** dep1 needs 1 kWh, and gets 0.4 kWh of it from dep2. */
const FLOWS = { dep1: [0, 1_000], dep2: [400, 0] } as const;
/** The street's clock starts on 1 January 2026. */
const JANUARY = ["--month", "2026-01"];

/** The supplier sells at 0.32 and buys at 0.08, and neighbours trade at 0.20. */
function street(request: TariffRequest): Partial<StreetOptions> {
  return {
    gateways: 2,
    mode: "grid-tied",
    intervalMs: 900_000,
    policiesFrom: (earliest) => [signPolicy(euroPolicy(request, { microgridId: "test-street", earliest }))],
  };
}

async function trade({ street }: Office): Promise<void> {
  await street.pass(1, FLOWS);
  await street.pass(1, {});
}

/** Returns the explanation of each line of dep1's statement, oldest first. */
async function explained({ read }: Office): Promise<readonly string[]> {
  const { lines }: StatementView = JSON.parse((await read("statement", "--json")).out);
  return Promise.all(lines.map(async ({ reference }) => (await read("explain", reference)).out));
}

test("sums are rounded to the currency's smallest unit, with halves rounded down", () => {
  assert.equal(
    [sumText(-31_205_000n, "EUR"), sumText(1_500_000n, "JPY"), sumText(1_234_400n, "KWD"), sumText(5n, null)],
    ["-31.21", "1", "1.234", "0.000005"],
  );
  assert.equal([signedSumText(4_999n, "EUR"), signedSumText(-4_999n, "EUR")], ["0.00", "0.00"]);
});

test("a statement shows the saving, and keeps the home's own supplier out of the balance", () =>
  withOffice(street({ supplierPaidBy: "homes" }), async (office) => {
    const { read } = office;
    await trade(office);
    const view: StatementView = JSON.parse((await read("statement", "--json")).out);
    assert.equal(
      [view.currency, view.closingMicroCoins, view.offLedger],
      ["EUR", "-80000", { alone: "-320000", saved: "48000", directBought: "-192000" }],
    );
    assert.match(
      (await read("statement")).out,
      /EUR\/kWh .* own supplier +saved\n.* 0\.048000\n.* -0\.192000 .*closing balance -0\.080000 EUR/s,
    );
    assert.match(
      (await read("statement", "--csv")).out,
      /,reason,currency,own supplier \(coins\),saved \(coins\)\r\n.*,EUR,,0\.048000\r\n.*,EUR,-0\.192000,0\.000000\r\n/,
    );
    const summary = (...more: string[]) => read("statement", "--summary", "--from", "2026-01-01", ...more);
    assert.match(
      (await summary()).out,
      /\(Europe\/Vienna\).*neighbours +-0\.08\n +closing balance +-0\.08 +EUR.*bought +-0\.19 EUR.*alone +0\.05 EUR/s,
    );
    assert.match((await summary("--csv")).out, /,-0\.080000,EUR,-0\.192000,0\.048000\r\n$/);
    assert.match((await summary("--time-zone", "Asia/Tokyo")).out, "(Asia/Tokyo)");
    const [bought = "", supplied = ""] = await explained(office);
    assert.match(
      bought,
      /saved 0\.048000 EUR.*\(Europe\/Vienna\)\n +neighbours trade at 0\.200000 EUR\/kWh/s,
    );
    assert.match(supplied, "own supplier about -0.192000 EUR");
  }));

test("a saving counts from the day of registration, after the network charge, and trades stay the same", () =>
  withOffice(street({ sharing: "unregistered", networkCharge: "0.04" }), async (office) => {
    const statement = async () => (await office.read("statement", "--json")).json() as StatementView;
    await trade(office);
    // 0.4 kWh would save 0.32 − 0.20 − 0.04 each.
    const missed = { directBought: "-192000", networkCharge: "-16000", wouldSave: "32000" };
    assert.equal((await statement()).offLedger, { alone: "-320000", saved: "0", ...missed });
    assert.match(
      (await office.read("statement")).out,
      "would have saved as a registered community  0.03 EUR",
    );
    const set = ["tariff", "set", "--sharing", "registered", "--network-charge", "2ct", ...SIGNERS];
    const agent = () => agentClient(office.file("socket"));
    assert.is((await edso([...set, "--data", office.file(".")], { agentClient: agent })).exit, 0);
    await office.street.pass(6, {});
    await trade(office);
    const { offLedger, closingMicroCoins } = await statement();
    assert.equal([offLedger?.saved, offLedger?.wouldSave, closingMicroCoins], ["40000", "32000", "-160000"]);
    const { sharing, networkCharge } = await agent().tariff();
    assert.equal([sharing, networkCharge], ["registered", "20000"]);
  }));

test("a payment in euros is refused if its point could separate thousands", () =>
  withOffice(street({}), async ({ admin, settle }) => {
    const pay = (...amount: string[]) =>
      admin("grid-admin", "payment", "--account", "dep1", ...amount, "--reason", "January");
    for (const option of ["--paid-in", "--paid-out"]) {
      const { error } = await pay(option, "1.200");
      assert.match(error, `${option} is 1.200, which is ambiguous`);
      assert.match(error, "write 1200 or 1.20\n");
    }
    const paid = pay("--paid-in", "1.2340");
    assert.match(await settle(paid), "change     1.2340 EUR");
    assert.match((await paid).error, "more decimal places than a bill shows");
  }));

test("dues are whole cents that add up and say what they include, and a payment names its currency", () =>
  withOffice(street({ supplierPaidBy: "street" }), async (office) => {
    const { read, ask, admin, settle, file } = office;
    await trade(office);
    const pay = ["payment", "--account", "dep1", "--paid-in", "0,104", "--reason", "part"];
    assert.match(await settle(admin("grid-admin", ...pay)), "change     0.104 EUR");
    // dep1 owes 0.08 + 0.192 − 0.104 = 0.168.
    assert.match(
      (await read("dues", ...JANUARY)).out,
      /Europe\/Vienna.* in EUR.*dep1 +0\.00 +-0\.27 +\+0\.10 +0\.17\n.*include the energy that the street bought/s,
    );
    assert.match(
      (await read("dues", ...JANUARY, "--csv")).out,
      /dep1,.*,0\.168000,0\.000000,EUR,0\.17,0\r\n/,
    );
    assert.match((await ask("accounts")).out, /account +EUR\ndep1 +-0\.17 /);
    assert.match((await read("trades")).out, "EUR/kWh  paid EUR");
    assert.match((await ask("bid", "sell", "--limit", "0,15", "--cap", "5")).out, "0.15 EUR per kWh");
    assert.match((await read("proof", "statement", "--out", file("proof"))).out, "EUR/kWh");
    assert.match((await edso(["verify", file("proof"), "--genesis", file("genesis.cbor")])).out, "EUR/kWh");
    assert.not.match((await ask("policy", "show")).out, /warning|hint/);
  }));

test("each line is explained by the prices of its time, which may be replaced or dated", () =>
  withOffice(street({ supplierPaidBy: "homes" }), async (office) => {
    const { street, read, file } = office;
    const tariff = async (...args: string[]) => {
      const run = await edso(["tariff", ...args, "--data", file(".")], {
        agentClient: () => agentClient(file("socket")),
      });
      assert.is(run.exit, 0, run.error);
      await street.pass(6, {});
    };
    await trade(office);
    await tariff("set", "--supplier-paid-by", "street", "--supplier-sells", "0.40", ...SIGNERS);
    await tariff("dated", "--supplier-sells", "market * 1.2 + 0.15", "--cap", "0.60", ...SIGNERS);
    await trade(office);
    await writeFile(file("prices.csv"), "time,EUR/MWh\n2026-01-01T08:00Z,100\n2026-01-01T09:00Z,100\n");
    await tariff("import", file("prices.csv"), "--yes");
    while (street.clock.nowMs() < Date.UTC(2026, 0, 1, 8, 15)) await street.pass(1, {});
    await trade(office);
    const [, first = "", , weekly = "", , dated = ""] = await explained(office);
    assert.match(first, /policy 1,.*sells at 0\.320000/s);
    assert.match(weekly, /policy 3,.*sells at 0\.400000.*no market price applied/s);
    assert.match(dated, /sells at 0\.270000.*the market price × 1\.2 \+ 0\.15/s);
    assert.equal((await read("dues", ...JANUARY, "--json")).json().supplierPaidBy, ["homes", "street"]);
  }));

test("a street without prices is told by each report how to set them, and the exit code stays 0", () =>
  withOffice({}, async ({ read, ask }) => {
    for (const { exit, out, error } of [
      await read("statement"),
      await read("dues"),
      await read("regulator", "report"),
      await ask("policy", "show"),
    ]) {
      assert.match(out + error, /has no prices.*edso tariff set/s);
      assert.is(exit, 0);
    }
  }));

test.run();
