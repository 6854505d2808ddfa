/** Checks bills against the meters' displays, the statements and the ledger, and checks their numbering. */

import { appendFile, cp, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { billHash, billJson } from "../../../agent/app/accounts/bills/billFiles.ts";
import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import { loadDailySummaries, saveDailySummary } from "../../../agent/app/accounts/site/dailySummaryFiles.ts";
import { ALL_TIME, daysIn } from "../../../agent/app/accounts/site/siteAccounts.ts";
import type { StateSource } from "../../../agent/app/ledger/source.ts";
import { noteUsedNumber } from "../../../agent/config/stored/billNumberFiles.ts";
import { readGenesisLayers } from "../../../agent/config/stored/genesisFile.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import { chainContext, contextOfNext } from "../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { recoverySignBytes } from "../../../agent/core/membership/epoch.ts";
import { encodeGenesisFile } from "../../../agent/core/membership/genesisFile.ts";
import { policySignBytes } from "../../../agent/core/membership/policy.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import type { HistoryMeter } from "../../../agent/demo/site/historyMeter.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { printedNumber } from "../../../agent/input/billNumbers.ts";
import {
  agentOver,
  type BilledHouse,
  HOUR_MS,
  HOUSE_TIME,
  houseInterval,
  withBilledHouse,
} from "../../support/accounts/billedHouse.ts";
import { failsWith } from "../../support/base/failure.ts";
import { NOW_MS } from "../../support/commands/cliWorld.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

const test = suite("bills");
const DAY = "--from 2025-03-29 --to 2025-03-30";
const MORNING = "--from 2025-03-29 --to 2025-03-29T10:00";

async function billsOf({ ok, directory }: BilledHouse, words: string): Promise<BillsView> {
  return JSON.parse(await ok(`bill ${words} --yes --json --out ${join(directory, "out")}`));
}

test("with outages, a swap and a move, bills show the meters' registers and add up to the main meter and invoice", () =>
  withBilledHouse(async (house) => {
    const { ok, code, until, past, balance } = house;
    const first = meterOf(house, "flat-1");
    const second = meterOf(house, "flat-2");
    const main = meterOf(house, "main");
    const shown = (meter: HistoryMeter, local: string) =>
      Number(meter.shownAt(houseInterval(local)).importWh);
    const old = [shown(second, "2025-03-29"), shown(second, "2025-03-29 08:00")];
    await until("2025-03-29 08:00");
    await past.submit({ kind: "meter-swap", ...second.replace(past.state.nextInterval) }, second.id);
    first.silentUntil = houseInterval("2025-03-29 16:00");
    main.silentUntil = houseInterval("2025-03-29 12:00");
    await until("2025-03-30 06:00");
    const move = "site move flat-1 --to 3 --on 2025-03-29T13:00 --register";
    const byEye = shown(first, "2025-03-29 13:00");
    assert.is(await code(`${move} 12`), "MOVE_REGISTER");
    await ok(`${move} ${(byEye / 1_000).toFixed(4)}`);
    await ok(`site invoice 12,34 ${DAY}`);
    assert.match(await ok(`site invoice 12.34 ${DAY}`), "no changes, so nothing was signed");
    const { bills, check, lateEnergy } = await billsOf(house, `--all ${DAY}`);
    const figures = bills.map(({ bill }) => bill.figures);
    assert.equal(
      figures.slice(0, 3).map(({ meters }) => meters.map(({ startWh, endWh }) => [startWh, endWh])),
      [
        [[shown(first, "2025-03-29"), byEye]],
        [old, [400, shown(second, "2025-03-30")]],
        [[byEye, shown(first, "2025-03-30")]],
      ],
    );
    const { importedWh, unbilledWh, supplierCents, elsewhereCents } = check!;
    assert.equal(
      [importedWh, unbilledWh, supplierCents, elsewhereCents],
      [shown(main, "2025-03-30") - shown(main, "2025-03-29"), 0, 1_234, 0],
    );
    await ok(`${move} ${(byEye / 1_000).toFixed(4)}`);
    await past.settle(1);
    assert.is(figures[0]?.dueMicroCoins, `${-balance(1)}`);

    const statement = JSON.parse(
      await ok(`statement --member flat-2 ${DAY} --time-zone Europe/Berlin --json`),
    );
    const lines = new Map(figures[1]?.lines.map((line) => [line.kind, line]));
    const { fromNeighbours, fromSupplier, lateConsumed } = statement.energyWh;
    assert.equal(
      [
        lines.get("local")?.wh,
        lines.get("supplier")?.wh,
        lines.get("late")?.wh,
        lines.get("standing")?.cents,
      ],
      [fromNeighbours, fromSupplier, lateConsumed, 20],
    );
    assert.equal(
      lateEnergy?.find(({ account }) => account === "0002"),
      { account: "0002", consumedWh: lateConsumed, generatedWh: 0 },
    );
    const ofAccount = JSON.parse(await ok("statement --member 0002 --json"));
    assert.is(ofAccount.closingMicroCoins, `${balance(2)}`);
    assert.match(
      await ok(`explain ${ofAccount.lines[0].reference}`),
      /0002: passed-on, flat-2.*reading from flat-2/s,
    );
    assert.match(await ok("ledger verify"), "ledger is valid");
  }));

test("a run at a fixed price counts the late energy of a tenant and of a vacant flat, each once", () =>
  withBilledHouse(async (house) => {
    const { ok, until, directory } = house;
    const lateIn = async (from, to) =>
      (await billsOf(house, `--all --from 2025-03-29T${from} --to 2025-03-29T${to}`)).lateEnergy;
    const usedBetween = (flat, from, to) => {
      const shown = (time) => meterOf(house, flat).shownAt(houseInterval(`2025-03-29 ${time}`)).importWh;
      return { consumedWh: Number(shown(to) - shown(from)), generatedWh: 0 };
    };
    await appendFile(join(directory, "bill.yaml"), "\nbasis: registers\nprice: 0.31\n");
    await ok("site move flat-1 --to vacant --on 2025-03-29T01:00");
    await until("2025-03-29 02:00");
    for (const point of ["flat-1", "flat-2", "main"])
      meterOf(house, point).silentUntil = houseInterval("2025-03-29 05:00");
    await until("2025-03-29 04:00");
    assert.is(await lateIn("00:00", "04:00"), undefined);

    await until("2025-03-29 12:00");
    assert.equal(await lateIn("04:00", "08:00"), [
      { account: "0002", ...usedBetween("flat-2", "02:00", "05:00") },
      { account: "house", ...usedBetween("flat-1", "02:00", "05:00") },
    ]);
    assert.is(await lateIn("08:00", "12:00"), undefined);
  }));

test("numbers have no gap, an issued bill never changes, and a correction names it", () =>
  withBilledHouse(async (house) => {
    const { ok, code, until, directory } = house;
    const told = async (words: string) =>
      (await billsOf(house, words)).bills.map(
        ({ standing, bill }) => `${bill.account} ${bill.number} ${standing} ${bill.corrects}`,
      );
    const written = (name: string) => readFile(join(directory, "out", name), "utf8");
    await until("2025-03-29 12:00");
    assert.is(await code(`bill 1 --draft ${DAY}`), "BILL_NOT_SETTLED");
    assert.equal(await told(`1 --draft ${MORNING}`), ["0001 null new null"]);
    assert.equal(await told(`1 2 ${MORNING}`), ["0001 1 new null", "0002 2 new null"]);
    const page = await written("0001-bill-1.html");
    assert.match(page, "Jörg &#60;b&#62;");
    assert.match(await written("all.csv"), ",'=Two,");
    assert.is(await code("bill 1 --draft --from 2025-03-29T09:00 --to 2025-03-29T11:00"), "BILL_OVERLAPS");
    await ok("site move flat-1 --to vacant --on 2025-03-29T06:00");
    assert.equal(await told(`1 2 ${MORNING}`), ["0001 1 outdated null", "0002 2 issued null"]);
    assert.is(await written("0001-bill-1.html"), page);
    assert.equal(await told(`1 2 ${MORNING} --correct`), ["0001 3 new 1", "0002 2 issued null"]);
    const [before, next] = (await billsOf(house, "2 --from 2025-03-29 --to 2025-03-29T12:00")).bills.map(
      ({ bill }) => bill,
    );
    assert.equal(
      [next?.number, next?.figures.fromMs, next?.figures.openingCents],
      [4, before?.figures.toMs, before?.figures.dueCents],
    );
    await writeFile(
      join(directory, "accounts/bills", `${billHash(before!)}.json`),
      billJson({ ...before!, site: "other" }),
    );
    assert.is(await code(`bill 2 --draft ${MORNING}`), "BILL_FILE_LOST");
  }));

test("--last-bill leaves the numbers of lost bills unused, also those of last year's series", () => {
  let nowMs = Date.UTC(2025, 11, 31, 12);
  return withBilledHouse(
    async (house) => {
      const numbersOf = async (words: string) =>
        (await billsOf(house, words)).bills.map(({ bill }) => bill.number);
      await appendFile(join(house.directory, "bill.yaml"), "yearlyNumbers: YYYY-001\n");
      await house.until("2025-03-29 12:00");
      assert.equal(await numbersOf(`1 ${MORNING}`), [1]);

      nowMs = Date.UTC(2026, 0, 2);
      const wrong = await house.run(`bill 2 ${MORNING} --last-bill 2024-005 --out ${house.directory}/out`);
      assert.match(wrong.error, "2024-005 is not the number");
      assert.equal(await numbersOf(`2 ${MORNING} --last-bill 2025-005`), [6]);
      assert.is(house.past.state.accounts?.bills, 6);
    },
    { nowMs: () => nowMs },
  );
});

test("a restored site that was not told its last bill issues none until it is", () =>
  withBilledHouse(async (house) => {
    const alone = (words: string, continueAlone: () => Promise<void>) =>
      house.run(`recover alone ${words}`, {
        agentClient: () => ({ ...agentOver(house.past), continueAlone }) as unknown as LocalApi,
      });
    const numbersOf = async (words: string) =>
      (await billsOf(house, words)).bills.map(({ bill }) => bill.number);
    await house.until("2025-03-30 06:00");

    const refused = await alone("--yes", () => Promise.reject(new AgentError("API_REFUSED")));
    assert.is.not(refused.exit, 0);
    assert.equal(await numbersOf(`1 ${MORNING}`), [1], "a site that was not restored is unchanged");

    assert.match((await alone("--yes", async () => {})).out, "add `--last-bill NUMBER`");
    assert.is(await house.code(`bill 2 ${MORNING} --out ${house.directory}/out`), "BILL_LAST_UNKNOWN");
    await house.ok(`bill 2 --draft ${MORNING}`);
    assert.equal(await numbersOf(`1 ${MORNING}`), [1], "an issued bill is written again");
    assert.equal(await numbersOf(`2 ${MORNING} --last-bill 4`), [5]);

    assert.not.match((await alone("--yes --last-bill 5", async () => {})).out, "next:");
    assert.equal(await numbersOf("1 --from 2025-03-29T10:00 --to 2025-03-30"), [6]);
  }));

/** Continues a house in a new epoch. The recovery is forced unless it is proven. */
async function recover({ directory, past }: BilledHouse, isProven: boolean): Promise<void> {
  const { context, admin } = past.modules;
  const { stateRoot } = (await past.settle(1)).header;
  const { height, head, roster } = past.state;
  const place = { previous: context.epoch.chainId, head: { height, hash: head, stateRoot }, prepared: null };
  const recovery = { ...place, epoch: context.epochs.length, roster, reporters: [], lost: [], isProven };

  const path = join(directory, "genesis.cbor");
  const { genesis, recoveries } = await readGenesisLayers(path, context.voters.verify);
  const signature = await admin.sign(recoverySignBytes(recovery));
  const file = { genesis, recoveries: [...recoveries, { recovery, signature }], adopted: null };
  await writeFile(path, encodeGenesisFile(file));
  Object.assign(past.modules, {
    context: contextOfNext(chainContext(file, context.voters.verify), past.state),
  });
  await past.settle(1);
}

test("after each forced recovery, a site issues no bill until it is told its last one", () =>
  withBilledHouse(async (house) => {
    const numbersOf = async (words: string) =>
      (await billsOf(house, words)).bills.map(({ bill }) => bill.number);
    const refusalOf = (words: string) => house.code(`bill ${words} --out ${house.directory}/out`);
    const afternoon = "--from 2025-03-29T10:00 --to 2025-03-30";
    await house.until("2025-03-30 06:00");

    await recover(house, true);
    assert.equal(await numbersOf(`1 ${MORNING}`), [1], "a proven recovery loses no bill");

    await recover(house, false);
    assert.is(await refusalOf(`2 ${MORNING}`), "BILL_LAST_UNKNOWN");
    assert.equal(await numbersOf(`2 ${MORNING} --last-bill 4`), [5]);

    await rm(join(house.directory, "accounts/last-bill-epoch"));
    assert.equal(await numbersOf(`1 ${afternoon}`), [6], "an earlier release has billed since the recovery");

    await recover(house, false);
    assert.is(await refusalOf(`2 ${afternoon}`), "BILL_LAST_UNKNOWN");
  }));

test("a year's series begins after the bills of that year that a rewind has removed", async () => {
  let nowMs = Date.UTC(2026, 0, 2);
  const printedOf = async (house: BilledHouse, words: string) =>
    (await billsOf(house, words)).bills.map(({ bill }) => printedNumber(bill.style, bill.number));
  const withHouse = (act: (house: BilledHouse) => Promise<void>) =>
    withBilledHouse(
      async (house) => {
        await appendFile(join(house.directory, "bill.yaml"), "yearlyNumbers: YYYY-001\n");
        await house.until("2025-03-30 06:00");
        await act(house);
      },
      { nowMs: () => nowMs },
    );

  await withHouse(async (ahead) => {
    assert.equal(await printedOf(ahead, `1 2 ${MORNING}`), ["2026-001", "2026-002"]);

    // A rewind leaves a ledger without these bills, their files, and the number of the last one.
    nowMs = Date.UTC(2025, 11, 20);
    await withHouse(async (rewound) => {
      const billsIn = ({ directory }: BilledHouse) => join(directory, "accounts", "bills");
      await cp(billsIn(ahead), billsIn(rewound), { recursive: true });
      await noteUsedNumber(rewound.directory, 2);
      assert.equal(await printedOf(rewound, `1 ${MORNING}`), ["2025-003"]);

      nowMs = Date.UTC(2026, 0, 2);
      assert.equal(await printedOf(rewound, `2 ${MORNING}`), ["2026-003"]);
      assert.equal(await printedOf(rewound, "1 --from 2025-03-29T10:00 --to 2025-03-30"), ["2026-004"]);
    });
  });
});

test("a bill that is based on registers has one price, which the ledger follows, and tax depends on the kind of line", () =>
  withBilledHouse(async (house) => {
    const settings = (yaml: string) =>
      writeFile(join(house.directory, "bill.yaml"), `timeZone: Europe/Berlin\n${yaml}`);
    await house.ok("site move flat-1 --to vacant --on 2025-03-29T06:00");
    await house.until("2025-03-29 10:00");
    for (const yaml of ["basis: registers", "currency: €", "taxPercent: { usual: 7,7 }"]) {
      await settings(yaml);
      assert.is(await house.code(`bill 1 --draft ${MORNING}`), "CONFIG_INVALID", yaml);
    }
    // The gross price is 1.19 for each Wh, so the net price is 1.
    await settings("basis: registers\nprice: 1190\ntaxPercent: { usual: 19, standing: 25 }");
    const { meteredWh, taxes, dueCents } = (await billsOf(house, `1 ${MORNING}`)).bills[0]!.bill.figures;
    assert.equal(taxes, [
      { percent: 19, netCents: 100 * meteredWh, taxCents: 19 * meteredWh },
      { percent: 25, netCents: 4, taxCents: 1 },
    ]);
    assert.equal([dueCents, house.balance(1)], [119 * meteredWh + 5, -10_000n * BigInt(dueCents)]);
  }));

test("the policy's currency and time zone are the defaults, and a conflict with bill.yaml is named", () =>
  withBilledHouse(async ({ past, directory, until, run }) => {
    const { context, admin } = past.modules;
    const policy = euroPolicy(
      { currency: "CHF", timeZone: "Europe/Zurich" },
      {
        ...context.genesis,
        isSite: true,
        earliest: laterInterval(past.state.nextInterval, 200),
        deployed: past.state.policies.map((signed) => signed.policy),
      },
    );
    await past.submit({
      kind: "policy",
      signed: { policy, signature: await admin.sign(policySignBytes(policy)) },
    });
    await until("2025-03-29 10:00");
    const drafted = async (yaml: string) => {
      await writeFile(join(directory, "bill.yaml"), yaml);
      return run(`bill 1 --draft ${MORNING} --json --out ${join(directory, "out")}`);
    };
    const plain = await drafted("language: en");
    assert.match(plain.out, '"currency":"CHF"');
    assert.match(plain.out, '"timeZone":"Europe/Zurich"');
    assert.is(plain.error, "");
    assert.match((await drafted("currency: EUR")).error, "is EUR, but the site's prices are in CHF");
    assert.match((await drafted("timeZone: Europe/Berlin")).error, "but the prices follow Europe/Zurich");
  }));

test("daily summaries are rebuilt when damaged, refused when false, and outlive their blocks", () =>
  withBilledHouse(async (house) => {
    const { until, code, past, directory } = house;
    const { store, context } = past.modules;
    const drafted = async (period = DAY) =>
      (await billsOf(house, `--all --draft ${period}`)).bills.map(({ bill }) => bill.figures);
    await until("2025-03-30 01:00");
    const base = past.state;
    await until("2025-03-31 02:00");
    const figures = await drafted();
    const night = "--from 2025-03-31 --to 2025-03-31T02:00";
    const ofNight = await drafted(night);
    const [, sheet] = daysIn({ summaries: await loadDailySummaries(directory, 0) }, ALL_TIME);
    await saveDailySummary(directory, { ...sheet!, posted: {} });
    assert.is(await code("site accounts"), "BOOKS_DIFFER");
    assert.is(await code("pay statement.csv"), "BOOKS_DIFFER");
    assert.is(await code("street households"), "BOOKS_NO_STREET");
    await writeFile(join(directory, `accounts/sheets/${sheet?.from}.1.gz`), "torn");
    assert.equal(await drafted(), figures);
    await house.ok("site move flat-3 --to vacant --on 2025-03-29");
    await past.settle(1);
    await store.dropBelow(base.height, encodeState(base));
    assert.equal(await drafted(), figures);
    assert.is(await code(`bill 1 --draft ${MORNING}`), "BOOKS_GONE");
    await rm(join(directory, "accounts/sheets"), { recursive: true });
    assert.is(await code("bill 1 --draft --from 2025-03-29 --to 2025-03-31"), "BOOKS_GONE");
    assert.equal(
      (await drafted(night)).map(({ meters, lines }) => [meters, lines]),
      ofNight.map(({ meters, lines }) => [meters, lines]),
    );
    const read = (broken: Partial<StateSource>) =>
      new Bookkeeper(
        { ...past.ledger, ...broken },
        { context, dataDirectory: directory, time: HOUSE_TIME },
      ).read();
    await failsWith(() => read({ block: async () => null }), "BOOKS_UNREADABLE");
    await failsWith(() => read({ head: async () => null }), "BOOKS_NO_SITE");
  }));

test("new bills name the wait that the queue expects, and issued ones do not wait for other changes", () =>
  withBilledHouse(async ({ run, ok, until, past, directory }) => {
    await until("2025-03-30 06:00");
    const agent = agentOver(past);
    const bill = `bill --all ${DAY} --yes --out ${join(directory, "out")}`;
    const expectedAt = new Date(NOW_MS + 40 * 60_000).toISOString();
    const changes = async () => ({
      changes: past.waiting.map(({ transaction }) => ({ ...transaction, state: "waiting", expectedAt })),
    });
    const first = await run(bill, { agentClient: () => ({ ...agent, changes }) as unknown as LocalApi });
    assert.match(first.out + first.error, /waiting up to 40 min/);
    await ok("site book 5 --from cash --to 0001");
    const { height } = past.state;
    await ok(bill);
    assert.equal([past.state.height, past.waiting.length], [height, 1]);
  }));

test("summaries that end before the blocks begin are used again once the blocks between are fetched", () =>
  withBilledHouse(async ({ until, past, directory }) => {
    const place = { context: past.modules.context, dataDirectory: directory, time: HOUSE_TIME };
    const states = new Map<number, Uint8Array>();
    const keptUntil = async (local: string) => {
      await until(local);
      states.set(past.state.height, encodeState(past.state));
      return past.state.height;
    };
    const refilled = await keptUntil("2025-03-30 12:00");
    await until("2025-03-31 01:00");
    await new Bookkeeper(past.ledger, place).read();
    let base = await keptUntil("2025-04-02 01:00");
    const { history } = past.ledger;
    const ledger: StateSource = {
      ...past.ledger,
      head: async () => ({ height: past.state.height, base }),
      history: { ...history, stateAfter: async (at) => states.get(at) ?? history.stateAfter(at) },
    };
    const keeper = new Bookkeeper(ledger, place);
    await until("2025-04-03 01:00");
    assert.is((await keeper.read()).since, houseInterval("2025-04-02 01:00"));
    base = refilled;
    await past.settle(1);
    assert.is((await keeper.read()).since, 0);
  }));

test("a move that is recorded after the supplier's invoices gives the bills of one that was recorded before them", async () => {
  const move = "site move flat-1 --to 3 --on 2025-03-31T12:00";
  // The first day has no invoice, and the last invoice includes the period of the one before.
  const invoices = ["40 --from 2025-03-30 --to 2025-04-01", "90 --from 2025-03-30 --to 2025-04-02"].map(
    (words) => `site invoice ${words}`,
  );
  const sharesAfter = async (...commands: readonly string[]) => {
    let shares: number[] = [];
    const act = async (house: BilledHouse) => {
      await house.until("2025-04-02 02:00");
      for (const command of commands) await house.ok(command);
      const { bills } = await billsOf(house, "--all --from 2025-03-29 --to 2025-04-02 --draft");
      shares = bills.map(
        ({ bill }) => bill.figures.lines.find(({ kind }) => kind === "difference")?.cents ?? 0,
      );
    };
    await withBilledHouse(act, { intervalMs: HOUR_MS });
    return shares;
  };

  const punctual = await sharesAfter(move, ...invoices);
  assert.ok(punctual.length === 4 && punctual.every((cents) => cents > 500), `${punctual}`);
  assert.equal(await sharesAfter(...invoices, move), punctual);
});

test.run();
