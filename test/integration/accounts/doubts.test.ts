/** Doubtful bills on real ledgers, decided with commands. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { DEMO_PRICES } from "../../../agent/demo/site/createHouse.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { type BilledStreet, HOUR_MS, hourAt, memberIdOfKey } from "../../support/accounts/billedStreet.ts";
import { withTreasurer } from "../../support/accounts/billedTreasurer.ts";
import { hledgerBalances } from "../../support/accounts/hledger.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { keepMismatches } from "../../support/storage/keptMismatches.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";

const test = suite("doubtful bills");
const SETTINGS = `issuer: Test Street Association
taxPercent: { usual: 20, sold: 20 }
changes:
  - { from: 2026-06-30, taxPercent: { usual: 10 } }
`;
const JUMP = hourAt("2026-06-27 02:00");
const NIGHT = hourAt("2026-06-28 01:00");
const PLAN = {
  from: "2026-06-27",
  until: "2026-07-02",
  move: "2026-06-29 12:00",
  rekey: "2026-06-28 12:00",
  late: "2026-06-28 15:00",
  // The connections carry 11 kW, and no home has energy to sell at night.
  planted: { [`dep2 ${JUMP}`]: [0, 46_000], [`dep3 ${NIGHT}`]: [0, 10_000] },
} as const;
const rowsOf = ({ doubts = [] }: BillsView) =>
  doubts.map((one) => [one.account, one.cause, one.wh, one.proposedCents]);

test("a street's doubtful bills wait despite --yes, and any gateway accepts the decided ones", () =>
  withTreasurer(async ({ edso, ok, bills, configure, directory }) => {
    const run = (line: string) => edso(line.split(" "));
    const period = "--from 2026-06-27 --to 2026-06-30";
    await configure(SETTINGS);
    const tenTimes = {
      meter: 1,
      role: "consumption",
      factorPpm: 10_000_000,
      from: NIGHT,
      to: NIGHT + 1,
    } as const;
    await keepMismatches(directory, [[memberIdOfKey("dep3"), tenTimes]]);

    const first = await run(`bill --all ${period} --yes --json --out ${directory}/bills`);
    const view = first.json() as BillsView;
    assert.equal(
      [first.exit, rowsOf(view)],
      [
        75,
        [
          ["0002", "above-rating", 35_000, -1_120],
          ["0003", "scale", 9_000, -288],
        ],
      ],
    );
    assert.equal(
      view.bills.map(({ bill }) => bill.account),
      ["0001", "0004", "0005", "0006", "0007"],
    );

    const text = (await ok(`bill --all ${period} --draft`)).replace(/\s+/g, " ");
    assert.match(text, /0002 dep2 2026-06-27 02:00 2026-06-27 03:00 above-rating 35\.000 credit 11\.20/);
    const [, advised = ""] = /`edso (books decide[^`]*)`/.exec(text) ?? [];
    const [jump = "", scale = ""] = view.doubts?.map(({ id }) => id) ?? [];
    for (const words of ["--keep", `${jump} --all --keep`, jump, `${jump} --credit 0`, "--all --credit 3"])
      assert.is((await run(`books decide ${words} ${period} --yes`)).exit, 64, words);
    await ok(`${advised.replace("DOUBT", scale)} --yes`);
    await ok(`books decide ${jump} ${period} --credit 14.40 --yes`);
    assert.match((await run(`books decide ${jump} ${period} --keep --yes`)).error, "DOUBT_UNKNOWN");
    assert.match(
      await ok("books history"),
      /decided doubts about bills.*-14\.40 on the bill of account 0002/s,
    );

    const decided = (await bills(`--all ${period}`)).filter(({ standing }) => standing === "new");
    assert.equal(
      decided.map(({ account, figures }) => [
        account,
        figures.lines.at(-1)?.cents,
        figures.lines.at(-1)?.taxPercent,
      ]),
      [
        ["0002", -1_440, 20],
        ["0003", -288, 20],
      ],
    );
    const file = join(directory, `bills/0002-bill-${decided[0]?.number}`);
    assert.match(await readFile(`${file}.html`, "utf8"), "The issuer has decided to credit €14.40.");
    assert.match(await ok(`street check-bill ${file}.json`), /matches the ledger.*-14\.40/s);

    const adjust = async (words: string) => {
      const done = await run(`books adjust 0003 --credit 3 --text Meter ${words} --yes --again`);
      return done.exit === 0 ? done.out : done.error.replace(/\s+/g, " ");
    };
    for (const [words, expected] of [
      ["--from 2026-06-29", "must be given together"],
      ["--from 2026-06-29 --to 2026-06-29", "at least one day"],
      ["--from 2026-06-29 --to 2999-01-01", "must not end in the future"],
      ["--from 2026-06-29 --to 2026-07-01", "the tax rate changes on 2026-06-30"],
      ["--from 2026-06-30 --to 2026-07-01 --bill 7", "bill 7 is for other days"],
      ["--from 2026-06-30 --to 2026-07-01", "including 10 % tax"],
      ["--from 2026-06-29 --to 2026-07-01 --sale", "including 0 % tax"],
    ] as const)
      assert.match(await adjust(words), expected);

    if (!hasPrograms("the check of the journal", "hledger")) return;
    const balances = hledgerBalances(await ok("books journal"));
    assert.is(
      balances["Assets:Receivable:0002"],
      `${((decided[0]?.figures.dueCents ?? 0) / 100).toFixed(2)} EUR`,
    );
  }, PLAN));

/** Lets the consumption meter of dep2 fail, and replaces it after some time with its last known reading. */
async function replaceDeadMeter(billed: BilledStreet, wait: () => Promise<void>): Promise<void> {
  const { consumption, agent } = billed.street.gateway("dep2");
  const lastWh = Number((await consumption.sample()).activeEnergyImport);
  const oldSerial = enrolmentOf("dep2").body.meters[1]!.serial;
  consumption.fail("DRIVER_TIMEOUT");
  await wait();

  consumption.fail(null);
  consumption.set(0n);
  const swap = {
    role: "consumption",
    oldSerial,
    newSerial: "new",
    oldEndWh: [lastWh],
    newStartWh: [0],
  } as const;
  assert.is((await agent.governance.swapMeter(swap)).kind, "accept");
  for (let block = 0; block < 5; block += 1) await billed.nextBlock();
}

test("a dead meter's energy is proposed after its replacement, and homes that used nothing have no doubt", () => {
  const first = hourAt("2026-01-20");
  const steady = Array.from({ length: 24 }, (_, hour) => [`dep2 ${first + hour}`, [0, 500]]);
  const plan = { from: "2026-01-20", until: "2026-01-21", planted: Object.fromEntries(steady) };

  return withTreasurer(async ({ ok, use, jumpTo, billed }) => {
    await replaceDeadMeter(billed, () => use("2026-01-23", {}));
    await jumpTo("2026-01-24");

    // The home has used 500 Wh in each hour, and no meter has counted that for more than two days.
    const { doubts = [] }: BillsView = JSON.parse(
      await ok("bill --all --from 2026-01-20 --to 2026-01-24 --draft --json"),
    );
    const hours = (doubts[0]!.toMs - doubts[0]!.fromMs) / HOUR_MS;
    assert.ok(hours > 48 && hours < 56, `${hours}`);
    assert.equal(rowsOf({ doubts } as BillsView), [["0002", "missing-counter", hours * 500, hours * 16]]);
  }, plan);
});

for (const [when, diesAt, doubted] of [
  ["in the evening is proposed", "18:00", [["0002", "missing-counter", 6_000, 192]]],
  ["in the home's idle hours causes no doubt", "02:00", []],
] as const)
  test(`the energy of a meter that is dead ${when}`, () => {
    // The home uses 3 kWh in each of the hours from 19:00 to 21:00, and nothing otherwise.
    const first = hourAt("2026-01-20");
    const until = `2026-01-21 ${diesAt}`;
    const hours = Array.from({ length: 48 }, (_, hour) => [
      `dep2 ${first + hour}`,
      [0, [19, 20].includes(hour % 24) ? 3_000 : 0],
    ]);

    return withTreasurer(
      async ({ ok, jumpTo, billed }) => {
        await replaceDeadMeter(billed, async () => {
          for (let block = 0; block < 4; block += 1) await billed.nextBlock();
        });
        await jumpTo("2026-01-23");

        const view: BillsView = JSON.parse(
          await ok("bill --all --from 2026-01-20 --to 2026-01-23 --draft --json"),
        );
        assert.equal(rowsOf({ doubts: [], ...view }), doubted);
        assert.not.ok(view.bills.some(({ bill }) => bill.doubts));
      },
      { from: "2026-01-20", until, planted: Object.fromEntries(hours) },
    );
  });

test("a home pays nothing for its own energy while its inverter is unread, and a sleeping inverter causes no doubt", () => {
  // Four homes use 500 Wh in each hour. Their roofs give 300 Wh at dawn, and 2 kWh in each of the next eight hours.
  const first = hourAt("2026-06-01");
  const generatedAt = (hour: number) => (hour === 7 ? 300 : hour > 7 && hour < 16 ? 2_000 : 0);
  const planted = ["dep1", "dep2", "dep3", "dep4", "dep5", "dep6"].flatMap((name, home) =>
    Array.from({ length: 5 * 24 }, (_, hour) => [
      `${name} ${first + hour}`,
      home < 4 ? [generatedAt(hour % 24), 500] : [0, 0],
    ]),
  );
  const nights = [1, 2, 3, 4].map((day) => ({
    from: `2026-06-0${day} 17:00`,
    to: `2026-06-0${day + 1} 08:00`,
  }));
  const plan = {
    from: "2026-06-01",
    until: "2026-06-06",
    planted: Object.fromEntries(planted),
    unread: [
      { name: "dep1", from: "2026-06-02 12:00", to: "2026-06-05 10:00" },
      { name: "dep2", from: "2026-06-02 12:00", to: "2026-06-05 10:00" },
      ...nights.map((night) => ({ name: "dep3", ...night })),
    ],
    // The inverter of dep2 responds again while its gateway is off.
    outages: [{ name: "dep2", from: "2026-06-05 04:00", to: "2026-06-05 10:00", isOff: true }],
  };

  return withTreasurer(async ({ ok, bills }) => {
    const earlier = await bills("--all --from 2026-06-01 --to 2026-06-04");

    // The own use is 2 kWh on the first day, 4.3 kWh on each whole day, and 1.3 kWh on the last.
    const period = "--from 2026-06-04 --to 2026-06-06";
    const { doubts = [] }: BillsView = JSON.parse(await ok(`bill --all ${period} --draft --json`));
    assert.equal(
      doubts.map(({ account, cause, isSale = false, wh }) => [account, cause, isSale, wh]),
      [
        ["0001", "own-use", false, 11_900],
        ["0001", "own-use", true, 11_900],
        ["0002", "own-use", false, 10_600],
        ["0002", "own-use", true, 10_600],
        // The neighbours have sold all of it except the 300 Wh of five dawns, when they had nothing to spare.
        ["0003", "neighbour-meter", true, 10_500],
        ["0004", "neighbour-meter", true, 10_500],
      ],
    );

    await ok(`books decide --all ${period} --accept --yes`);
    const all = [...earlier, ...(await bills(`--all ${period}`))];
    const ofSleeping = all.flatMap(({ account, doubts = [] }) => (account === "0003" ? doubts : []));
    assert.equal(
      ofSleeping.map(({ cause }) => cause),
      ["neighbour-meter"],
    );

    // On each of five days, the home has really bought 7.7 kWh at 0.32 and fed in 12 kWh at 0.08.
    const lines = all.filter(({ account }) => account === "0001").flatMap(({ figures }) => figures.lines);
    const cents = lines.reduce((sum, { microCoins }) => sum + Number(microCoins), 0) / 10_000;
    assert.is(Math.round(cents), 752);
  }, plan);
});

test("short times of an unread inverter add up, for the home and for the neighbour that sold to it", () => {
  // The first home uses 500 Wh in each hour. For eight hours a day, its roof gives 200 Wh and the neighbour's 4 kWh.
  const first = hourAt("2026-06-01");
  const isSunny = (hour: number) => hour % 24 > 7 && hour % 24 < 16;
  const flowsAt = (hour: number) => [
    [isSunny(hour) ? 200 : 0, 500],
    [isSunny(hour) ? 4_000 : 0, 0],
  ];
  const planted = ["dep1", "dep2", "dep3", "dep4", "dep5", "dep6"].flatMap((name, home) =>
    Array.from({ length: 10 * 24 }, (_, hour) => [`${name} ${first + hour}`, flowsAt(hour)[home] ?? [0, 0]]),
  );
  // Each time has 1.6 kWh, which is worth far less than the threshold.
  const unread = [2, 3, 4, 5, 6, 7, 8, 9].map((day) => ({
    name: "dep1",
    from: `2026-06-0${day} ${day === 5 ? "10" : "06"}:00`,
    to: `2026-06-0${day} 18:00`,
  }));
  const plan = { from: "2026-06-01", until: "2026-06-11", planted: Object.fromEntries(planted), unread };

  return withTreasurer(async ({ ok }) => {
    const view: BillsView = JSON.parse(
      await ok("bill --all --from 2026-06-01 --to 2026-06-11 --draft --json"),
    );
    assert.equal(
      (view.doubts ?? []).map(({ account, cause, isSale = false, wh }) => [account, cause, isSale, wh]),
      [
        // On the fifth day, the first two hours are read. On the last day, the week before shows only those two, so the
        // later hours count alike. That gives ten hours 160 Wh each, and eight of them have trades.
        ["0001", "own-use", false, 7 * 1_600 + 1_200],
        ["0001", "own-use", true, 7 * 1_600 + 1_200],
        ["0002", "neighbour-meter", true, 6 * 1_600 + 1_200 + 8 * 160],
      ],
    );
  }, plan);
});

test("a neighbour's sales to a home whose inverter is unread end as if it had been read", async () => {
  // The first home uses 3 kWh in each hour. For eight hours a day, its roof gives 1 or 2 kWh and the neighbour's 4 kWh.
  const first = hourAt("2026-06-01");
  const isSunny = (hour: number) => hour % 24 > 7 && hour % 24 < 16;
  const flowsAt = (hour: number) => [
    [isSunny(hour) ? 1_000 + (hour % 2) * 1_000 : 0, 3_000],
    [isSunny(hour) ? 4_000 : 0, 0],
  ];
  const planted = ["dep1", "dep2", "dep3", "dep4", "dep5", "dep6"].flatMap((name, home) =>
    Array.from({ length: 5 * 24 }, (_, hour) => [`${name} ${first + hour}`, flowsAt(hour)[home] ?? [0, 0]]),
  );
  const plan = { from: "2026-06-01", until: "2026-06-06", planted: Object.fromEntries(planted) };

  const billed = async (unread: readonly Record<"name" | "from" | "to", string>[]) => {
    const cents: Record<string, number> = {};
    await withTreasurer(
      async ({ ok, bills }) => {
        const all = [...(await bills("--all --from 2026-06-01 --to 2026-06-04"))];

        // The neighbour's bill must not depend on whether the home's bill is issued already.
        const period = "--from 2026-06-04 --to 2026-06-06";
        const { doubts = [] }: BillsView = JSON.parse(await ok(`bill --all ${period} --draft --json`));
        for (const account of ["0001", "0002"]) {
          const ids = doubts.filter((one) => one.account === account).map(({ id }) => id);
          if (ids.length > 0) await ok(`books decide ${ids.join(" ")} ${period} --accept --yes`);
          all.push(...(await bills(`${account} ${period}`)));
        }
        for (const { account, figures } of all) cents[account] = (cents[account] ?? 0) + figures.totalCents;
      },
      { ...plan, unread },
    );
    return cents;
  };

  const unread = [{ name: "dep1", from: "2026-06-02 04:00", to: "2026-06-05 04:00" }];
  assert.equal(await billed(unread), await billed([]));
});

test("a site's bill waits for a wrong meter, and the ledger's balance follows the decision", () =>
  withBilledHouse(async ({ directory, past, until, ok, code, balance }) => {
    await until("2025-03-30");
    const period = "--from 2025-03-29 --to 2025-03-30";
    const drafts = async () => JSON.parse(await ok(`bill --all --draft --json ${period}`)) as BillsView;
    const sound = await drafts();
    const usual = sound.bills.find(({ bill }) => bill.account === "0002")!.bill.figures;
    assert.is(sound.doubts, undefined);

    const [gateway] = past.modules.context.roster.members;
    const half = {
      point: "flat-2",
      role: "consumption",
      factorPpm: 250_000,
      from: houseInterval("2025-03-29"),
    } as const;
    await keepMismatches(directory, [[gateway!.id, half]]);
    const [doubt, ...others] = (await drafts()).doubts ?? [];
    assert.equal([doubt?.account, doubt?.wh, others], ["0002", 3 * usual.meteredWh, []]);
    assert.is(await code(`bill --all ${period} --out ${directory}/bills`), "BILLS_WAIT");

    const before = balance(2);
    await ok(`books decide --all ${period} --charge 2.50`);
    await ok(`bill --all ${period} --out ${directory}/bills`);
    const decided = (await drafts()).bills.find(({ bill }) => bill.account === "0002");
    assert.equal([decided?.standing, decided?.bill.figures.totalCents], ["issued", usual.totalCents + 250]);
    assert.ok(balance(2) <= before - 2_500_000n);
  }));

test("after an outage of a site's gateway, the proposal restores what a flat would have paid", () =>
  withBilledHouse(
    async ({ past, until, ok }) => {
      const from = houseInterval("2025-02-01", HOUR_MS);
      const to = houseInterval("2025-02-03", HOUR_MS);
      await until("2025-02-01");
      for (const meter of past.modules.meters) meter.silentUntil = to;
      await until("2025-02-03 16:00");
      const { doubts = [] } = JSON.parse(await ok("bill 1 --draft --json --from 2025-02-01 --to 2025-02-03"));

      // In each hour, the flat gets the same share from the supplier as the whole building.
      const usedIn = (meter, hour) => Number(meter.shownAt(hour + 1).importWh - meter.shownAt(hour).importWh);
      const [main, , ...consumers] = past.modules.meters;
      let suppliedWh = 0;
      for (let hour = from; hour < to; hour += 1) {
        const all = consumers.reduce((sum, meter) => sum + usedIn(meter, hour), 0);
        suppliedWh += usedIn(meterOf({ past }, "flat-1"), hour) * Math.min(1, usedIn(main, hour) / all);
      }
      const trueCents = (suppliedWh * Number(DEMO_PRICES.supplierSells - DEMO_PRICES.trade)) / 1e7;
      assert.equal(
        doubts.map(({ cause }) => cause),
        ["outage-price"],
      );

      // The hours of a flat's late energy are not known, so it gets the building's mean share.
      assert.ok(Math.abs(doubts[0].proposedCents / trueCents - 1) < 0.1, `${trueCents}`);
    },
    { firstDay: "2025-01-31", intervalMs: HOUR_MS },
  ));

test.run();
