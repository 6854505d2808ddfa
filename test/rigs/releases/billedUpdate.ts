/**
 * The previous release founds and runs a street or a site. Its gateways are updated one at a time while power flows,
 * and its bills must agree with the simulated meters.
 */
import { copyFile, writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { type CommandStreet, withCommandStreet } from "../../support/processes/commandStreet.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import { type RewiredHome, RewiredStreet } from "../../support/processes/rewiredStreet.ts";
import { sitePolicyText } from "../site/simulatedHouse.ts";

const INTERVAL_S = 15;
const START_WH = 100_000;
/** The meters send kWh as 32-bit floats, so each register that a bill depends on may be read 1 Wh too low. */
const ROUNDING_WH = 5;
/** The prices per kWh of `CommandStreet.found` and of `sitePolicyText`, for each kind of line of a bill. */
const STREET_PRICES: Prices = {
  purchases: { local: 0.18, fee: 0.003, supplier: 0.3, late: 0.3 },
  sales: { sold: 0.18, "fed-in": 0.08, late: 0.08 },
};
/** Late energy on a site has the price of its time, and the gateway restarts while the sun covers all loads. */
const SITE_PRICES: Prices = { purchases: { local: 0.22, supplier: 0.32, late: 0.22 }, sales: {} };

type Prices = Readonly<Record<"purchases" | "sales", Readonly<Record<string, number>>>>;

/** A street or a site whose gateways run the previous release. */
type Community = {
  readonly commands: CommandStreet;
  /** The first one issues the bills. */
  readonly gateways: readonly string[];
  /** Switches the generation and the loads on or off. */
  flow(isSunny: boolean, isUsing: boolean): Promise<unknown>;
  /** Returns the true energy of each load so far. */
  usedWh(): readonly number[];
};

/** What an account's meters have counted. */
type Counted = {
  /** The consumption less the generation. */
  readonly netWh: number;
  /** The consumption while nothing was generated. */
  readonly darkWh: number;
};

export function billStreet(earlier: string): Promise<void> {
  console.log("== the previous release founds a street, which is updated and billed");
  return withCommandStreet(INTERVAL_S, async (commands) => {
    const street = new RewiredStreet(commands);
    commands.program = earlier;
    const seller = await street.wire("oak-1", 101);
    seller.connect(2, 102, 0, START_WH);
    await street.init(seller, seller.name, 101, "generation:eastron-sdm120:2:102:solar");
    const homes = [seller];
    for (const number of [2, 3, 4]) homes.push(await street.enrol(`oak-${number}`, 100 * number + 1));
    const gateways = homes.map(({ name }) => name);
    await commands.found(gateways, { currency: "EUR", supplierPaidBy: "street" });
    await Promise.all(gateways.map((name) => commands.start(name)));
    const used = await updateWhileUsing({
      commands,
      gateways,
      flow: (isSunny, isUsing) =>
        Promise.all([
          seller.flow({ 2: isSunny ? -9_000 : 0 }),
          ...homes.map((home, at) => home.flow({ 1: isUsing ? 600 * (at + 1) : 0 })),
        ]),
      usedWh: () => homes.map((home) => importedWh(home, 1)),
    });
    const generatedWh = seller.registers(2).exportWh - START_WH;
    const counted = used.map((load, at) => ({ ...load, netWh: load.netWh - (at === 0 ? generatedWh : 0) }));
    const bills = await issueBills(commands, seller.name, "--all");
    checkBills(bills, counted, STREET_PRICES);
    assert.is(sum(bills.map((bill) => whOf(bill, "local", "sold"))), 0, "all that was sold was bought");
  });
}

/** A site has no time lapse, so its meters show little power. They count 60 times as fast as real ones. */
export function billSite(earlier: string): Promise<void> {
  console.log("== the previous release founds a site, which is updated and billed");
  return withCommandStreet(INTERVAL_S, async (commands) => {
    const street = new RewiredStreet(commands);
    commands.program = earlier;
    const house = await street.wire("house", 101);
    const flats = await street.wire("flats", 103);
    const rows = ["Main", "Solar", "Flat 1", "Flat 2"].map((name, at) => {
      const [bus, line] = at < 2 ? [house, "A"] : [flats, "B"];
      bus.connect(1 + (at % 2), 101 + at, START_WH, START_WH);
      return `${name};SDM120;${line};${1 + (at % 2)};${101 + at}\n`;
    });
    await writeFile(commands.path("flats.csv"), `Name;Meter;Line;Unit;Serial number\n${rows.join("")}`);
    await writeFile(commands.path("prices.yaml"), sitePolicyText(INTERVAL_S));
    const network = `--line ${house.line.path} --line ${flats.line.path} --listen /ip4/127.0.0.1/tcp/${await freePorts(1)}`;
    await commands.run(
      `site init --name elm-house --data ~/site ${network} --policy ~/prices.yaml --interval-seconds ${INTERVAL_S}`,
    );
    await commands.run("site import ~/flats.csv --data ~/site --yes");
    await copyFile(commands.path("site", "genesis.cbor"), commands.path("genesis.cbor"));
    await commands.start("site");
    await blocks(commands, "site", 3);
    const today = new Date().toISOString().slice(0, 10);
    for (const flat of [1, 2])
      await commands.run(
        `site move flat-${flat} --to ${flat} --on ${today} --name Tenant --yes --data ~/site`,
      );
    const used = await updateWhileUsing({
      commands,
      gateways: ["site"],
      flow: (isSunny, isUsing) => {
        const solarW = isSunny ? -240 : 0;
        const flatW = isUsing ? 60 : 0;
        return Promise.all([
          house.flow({ 1: solarW + 3 * flatW, 2: solarW }),
          flats.flow({ 1: flatW, 2: 2 * flatW }),
        ]);
      },
      usedWh: () => [1, 2].map((unitId) => importedWh(flats, unitId)),
    });
    checkBills(await issueBills(commands, "site", "1 2"), used, SITE_PRICES);
  });
}

/** The generation and the loads never switch in the same interval, so the source of all energy is known. */
async function updateWhileUsing({
  commands,
  gateways,
  flow,
  usedWh,
}: Community): Promise<readonly Counted[]> {
  const first = gateways[0]!;
  const during = async (count: number, isSunny: boolean, isUsing: boolean) => {
    await flow(isSunny, isUsing);
    await blocks(commands, first, count);
  };
  await during(4, false, false);
  await during(2, true, false);
  await during(3, true, true);
  commands.program = PROGRAM;
  for (const name of gateways) {
    await commands.end(name);
    await commands.start(name);
    console.log(`${name} is updated, and the ledger has block ${await blocks(commands, first, 1)}`);
  }
  await during(2, true, true);
  await during(2, true, false);
  const sunnyWh = usedWh();
  await during(2, false, false);
  await during(2, false, true);
  await during(2, false, false);
  for (const name of gateways) await commands.run(`ledger verify --data ~/${name}`);
  return usedWh().map((wh, at) => ({ netWh: wh, darkWh: wh - sunnyWh[at]! }));
}

async function issueBills(
  commands: CommandStreet,
  gateway: string,
  accounts: string,
): Promise<readonly Bill[]> {
  const last = await commands.until(gateway, async (agent) => (await agent.status()).ledger.lastInterval);
  const to = new Date((last + 1) * INTERVAL_S * 1_000).toISOString().replace(".000", "");
  await writeFile(commands.path(gateway, "bill.yaml"), "issuer: Oak Road\ncurrency: EUR\ntimeZone: UTC\n");
  const { bills }: BillsView = JSON.parse(
    await commands.run(
      `bill ${accounts} --from 2020-01-01 --to ${to} --out ~/bills --yes --json --data ~/${gateway}`,
    ),
  );
  return bills.map(({ bill }) => bill);
}

/** A restart can delay a reading, and late energy is not traded. The meters therefore only limit the traded share. */
function checkBills(bills: readonly Bill[], counted: readonly Counted[], prices: Prices): void {
  assert.equal(
    bills.map(({ number }) => number),
    counted.map((_, at) => at + 1),
  );
  for (const [at, bill] of bills.entries()) {
    const { lines, totalCents, gapWh } = bill.figures;
    const { netWh, darkWh } = counted[at]!;
    const billedWh = sum(lines.filter(({ kind }) => kind !== "fee").map(({ wh }) => wh)) - gapWh;
    const centsOf = ({ kind, wh, isSale }: (typeof lines)[number]) =>
      ((kind === "fee" ? whOf(bill, "local") : wh) *
        (prices[isSale ? "sales" : "purchases"][kind] ?? Number.NaN)) /
      10;
    const cents = sum(lines.map(centsOf));
    console.log(
      `bill ${bill.number} has ${billedWh} Wh (${whOf(bill, "late")} late) and ${totalCents} cents; the meters give ${netWh} Wh, and the prices ${cents.toFixed(2)} cents`,
    );
    const shown = JSON.stringify(lines);
    assert.ok(Math.abs(billedWh - netWh) <= ROUNDING_WH, shown);
    assert.ok(Math.abs(Number(bill.figures.dueMicroCoins) / 1e4 - cents) < 0.01, shown);
    // The bills of a period are rounded together.
    assert.ok(Math.abs(totalCents - cents) < 1, shown);
    assert.ok(
      whOf(bill, "supplier", "late") >= Math.min(darkWh, netWh) - Math.abs(gapWh) - ROUNDING_WH,
      shown,
    );
    assert.ok(Math.abs(whOf(bill, "local", "sold")) > darkWh, shown);
  }
}

function whOf({ figures }: Bill, ...kinds: readonly string[]): number {
  return sum(figures.lines.filter(({ kind }) => kinds.includes(kind)).map(({ wh }) => wh));
}

/** Waits for that many further blocks, and returns the height of the last one. */
async function blocks(commands: CommandStreet, name: string, count: number): Promise<number> {
  const heightOf = () => commands.until(name, async (agent) => (await agent.status()).ledger);
  const wanted = (await heightOf()).height + count;
  await commands.until(name, async (agent) => (await agent.status()).ledger.height >= wanted);
  return wanted;
}

function importedWh(home: RewiredHome, unitId: number): number {
  return home.registers(unitId).importWh - START_WH;
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
