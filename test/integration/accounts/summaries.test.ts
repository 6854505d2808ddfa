/** Tests that a site's summaries are written once, shared between processes, and merged without changing a figure. */

import { readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { figuresOf } from "../../../agent/app/accounts/bills/figures.ts";
import { crossCheck } from "../../../agent/app/accounts/bills/invoice.ts";
import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import {
  ALL_TIME,
  accountsOf,
  daysIn,
  type SiteAccounts,
} from "../../../agent/app/accounts/site/siteAccounts.ts";
import { usageOf } from "../../../agent/app/accounts/site/usage.ts";
import type { StateSource } from "../../../agent/app/ledger/source.ts";
import { readBillSettings } from "../../../agent/config/policy/billSettings.ts";
import { SUMMARIES_DIRECTORY } from "../../../agent/config/stored/siteFiles.ts";
import { encodeState } from "../../../agent/core/ledger/state/state.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { AccountingTurns } from "../../../agent/web/accounts/accountingTurns.ts";
import type { PageModules } from "../../../agent/web/pageModules.ts";
import { SiteQueries } from "../../../agent/web/site/siteQueries.ts";
import {
  agentOver,
  type BilledHouse,
  HOUR_MS,
  HOUSE_TIME,
  houseInterval,
  withBilledHouse,
} from "../../support/accounts/billedHouse.ts";
import { NOW_MS } from "../../support/commands/cliWorld.ts";

const test = suite("a site's summaries");
const at = (local: string) => houseInterval(local, HOUR_MS);
const withHouse = (act: (house: BilledHouse) => Promise<void>) =>
  withBilledHouse(act, { firstDay: "2025-03-27", intervalMs: HOUR_MS });

/** Returns a keeper, and the heights of the blocks whose content it has read. */
function keeperOf({ past, directory }: BilledHouse, changes: Partial<StateSource> = {}) {
  const read: number[] = [];
  const ledger: StateSource = { ...past.ledger, ...changes };
  const blocks: StateSource["blocks"] = async ({ from }) => {
    read.push(from);
    return [await ledger.block(from)].filter((stored) => stored !== null);
  };
  const place = { context: past.modules.context, dataDirectory: directory, time: HOUSE_TIME };
  return { keeper: new Bookkeeper({ ...ledger, blocks }, place), read };
}

function figuresBy(unit: "day" | "month", { directory }: BilledHouse, siteAccounts: SiteAccounts) {
  const settings = readBillSettings(directory, {});
  const days = daysIn(siteAccounts, ALL_TIME);
  const source = unit === "day" ? { ...siteAccounts, summaries: days } : siteAccounts;
  return [at("2025-01-01"), at("2025-04-03")].map((from) => {
    const usage = usageOf(source, { from, to: at("2026-01-01") }, unit);
    const figures = accountsOf(source).map((account) => figuresOf(usage, account, settings));
    return { figures, check: crossCheck(usage, figures, settings) };
  });
}

const startsOf = ({ summaries }: SiteAccounts) =>
  summaries.map(({ from }) => HOUSE_TIME.textOf(from * HOUR_MS).slice(5, 13));

test("merged summaries give the figures of their days, also after a meter swap, an outage and a late move", () =>
  withHouse(async (house) => {
    const { until, past, ok } = house;
    await until("2025-03-29 08:00");
    const meter = meterOf(house, "flat-2");
    await past.submit({ kind: "meter-swap", ...meter.replace(past.state.nextInterval) }, meter.id);
    await until("2025-04-01 20:00");
    meterOf(house, "flat-1").silentUntil = at("2025-04-02 05:00");
    await until("2025-04-07 05:00");
    const { keeper } = keeperOf(house);
    const before = await keeper.read();
    assert.equal(startsOf(before).slice(1), ["03-27 00", "03-30 00", "04-01 00", "04-07 00"]);
    assert.equal(figuresBy("month", house, before), figuresBy("day", house, before));
    await ok("site move flat-1 --to 3 --on 2025-04-04T12:00");
    await until("2025-04-07 06:00");
    for (const after of [await keeper.read(), await keeperOf(house).keeper.read()]) {
      assert.equal(startsOf(after).slice(3), ["04-01 00", "04-04 12", "04-07 00"]);
      assert.equal(figuresBy("month", house, after), figuresBy("day", house, after));
    }
  }));

test("a reader takes the days that the agent's job has written, and reads each block of today once", () =>
  withHouse(async (house) => {
    const { until, past, ok } = house;
    await until("2025-03-27 05:00");
    const { keeper, read } = keeperOf(house);
    await keeper.read();
    await until("2025-03-30 00:00");
    await past.settle(1);
    assert.equal(JSON.parse(await ok("site accounts --summary-job")), { days: 3, dayEnd: at("2025-03-31") });
    read.length = 0;
    const first = await keeper.read();
    assert.is(await keeper.read(), first);
    assert.equal(read.splice(0), [past.state.height - 1, past.state.height]);
    await past.settle(1);
    const extended = await keeper.read();
    assert.equal(read, [past.state.height]);
    assert.equal(
      figuresBy("day", house, extended),
      figuresBy("day", house, await keeperOf(house).keeper.read()),
    );
  }));

test("a merged summary is rebuilt without blocks when it is damaged, and dropped when its days are undone", () =>
  withHouse(async (house) => {
    const { until, past, directory } = house;
    await until("2025-03-29 05:00");
    const earlier = past.state;
    const early = await keeperOf(house).keeper.read();
    await until("2025-03-31 01:00");
    const figures = figuresBy("month", house, await keeperOf(house).keeper.read());
    const sheets = join(directory, SUMMARIES_DIRECTORY);
    for (const name of await readdir(sheets))
      if (name.includes("merged")) await writeFile(join(sheets, name), "torn");
    const { keeper, read } = keeperOf(house);
    assert.equal(figuresBy("month", house, await keeper.read()), figures);
    assert.is(read.length, 1);
    const rewound = keeperOf(house, {
      head: async () => ({ height: earlier.height, base: 0 }),
      block: async (height) => (height > earlier.height ? null : past.ledger.block(height)),
      history: { ...past.ledger.history, stateAfter: async () => encodeState(earlier) },
    });
    assert.equal(figuresBy("month", house, await rewound.keeper.read()), figuresBy("month", house, early));
  }));

test("the job fails if it cannot save a summary, whereas a reader goes on", () =>
  withHouse(async ({ until, run, directory }) => {
    await until("2025-03-28 05:00");
    await rm(join(directory, SUMMARIES_DIRECTORY), { recursive: true, force: true });
    await writeFile(join(directory, SUMMARIES_DIRECTORY), "");
    assert.is.not((await run("site accounts --summary-job")).exit, 0);
    assert.is((await run("site accounts")).exit, 0);
  }));

test("a manager's job reports its progress through a backlog, and lets other requests in", () =>
  withHouse(async ({ until, past, directory }) => {
    await until("2025-03-30 05:00");
    const seen = [] as string[];
    const isReading = Promise.withResolvers<void>();
    let delayMs = 2_100;
    const blocks: StateSource["blocks"] = async ({ from }) => {
      isReading.resolve();
      await sleep(delayMs);
      delayMs = 0;
      return [await past.ledger.block(from)].filter((stored) => stored !== null);
    };
    const site = { ledger: { ...past.ledger, blocks }, street: async () => past.modules.context };
    const queries = new SiteQueries(site as never, directory);
    const modules = {
      dataDirectory: directory,
      accounts: { agent: () => agentOver(past) },
      clock: { nowMs: () => NOW_MS },
    };
    const job = new AccountingTurns(modules as unknown as PageModules, queries).take(
      ({ stage }) => void seen.push(stage),
      async () => seen.push("manager"),
    );
    await isReading.promise;
    await Promise.all([job, queries.inTurn(async () => seen.push("other"))]);
    assert.equal([seen.includes("reading"), seen.includes("other"), seen.at(-1)], [true, true, "manager"]);
  }));

test.run();
