/** Takes a month through the product: the options of `edso tariff dated`, the import, the publisher and the ledger. */
import * as assert from "uvu/assert";
import { queueRequest } from "../../../agent/api/priceQueue.ts";
import { requestedTerms } from "../../../agent/app/prices/datedTerms.ts";
import { readPriceFile } from "../../../agent/app/prices/priceFile/readPriceFile.ts";
import { queueRequestOf } from "../../../agent/cli/tariff/import.ts";
import { planImport } from "../../../agent/cli/tariff/importPlan.ts";
import type { TariffRequest } from "../../../agent/config/policy/tariffRequest.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { memberIdBytes } from "../../../agent/core/membership/address.ts";
import type { SupplierPayer } from "../../../agent/core/membership/tariff.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { type Closers, closeAll } from "../../../agent/services/base/closers.ts";
import { type DatedPrices, startDatedPrices } from "../../../agent/services/prices/datedPrices.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { signPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { MeteredStreet } from "../../support/streets/meteredStreet.ts";
import { commitFeed, memoryQueue } from "../../support/streets/publishingGateway.ts";
import { HOMES, type Month, QUARTER_MS, TIME_ZONE } from "./madeUpMonth.ts";

/** The balances in micro-units by home or account, and what the tie order is drawn from. */
export type Settled = {
  readonly balances: Readonly<Record<string, string>>;
  readonly seed: string;
  readonly addresses: Readonly<Record<string, string>>;
  readonly counts: Readonly<Record<string, number>>;
};

/** balances.py states these terms again, as numbers. */
const WEEKLY: TariffRequest = {
  periods: [
    { from: "00:00", supplierSells: "0.24", trade: "0.16" },
    { from: "06:00", supplierSells: "0.32", trade: "0.20" },
  ],
  fee: "0.005",
  floor: "-0.02",
  cap: "0.45",
  creditLimit: "5000",
};
const FORMULAS = { supplierSells: "(market + 12.5ct) * 1.2", supplierBuys: "market * 0.97 - 0.01" };
const PUBLISHER = "roof";
const NAMES = Object.keys(HOMES);

export async function settleMonth(
  month: Month,
  path: string,
  supplierPaidBy: SupplierPayer,
): Promise<Settled> {
  const street = await streetOf(month, supplierPaidBy).start();
  const clock = new FakeClock(month.first * QUARTER_MS + 30_000);
  const commits = commitFeed();
  const closers = [] as Closers;
  const modules = {
    clock,
    logger: eventLog(),
    random: Math.random,
    isBehind: () => false,
    priceQueue: memoryQueue(),
    self: street.home(PUBLISHER).member.id,
    ledger: Object.assign(street, { onCommit: commits.onCommit }),
    own: {
      submit: async (content: Parameters<typeof street.submit>[1]) => street.submit(PUBLISHER, content),
      waiting: () => street.waiting(),
    },
  };
  let prices = await startDatedPrices(modules, closers);
  await importFile(path, street, prices);
  let warned = 0;
  for (const [index, flows] of month.flows.entries()) {
    await street.pass(1, flows);
    await clock.advance(QUARTER_MS);
    commits.send();
    await clock.advance(0);
    if (prices.notices().some(({ says }) => says?.includes(month.missingDay))) warned += 1;
    if (index !== 100) continue;
    await closeAll(closers.splice(0));
    prices = await startDatedPrices(modules, closers);
  }
  await closeAll(closers);
  const transactions = street.blocks.flatMap(({ body }) => body.transactions);
  const counts = {
    "prices transactions": transactions.length,
    "refused transactions": transactions.filter(({ refusal }) => refusal !== null).length,
    "blocks with a notice about the missing day": warned,
  };
  return { ...resultOf(street), counts };
}

function streetOf({ first }: Month, supplierPaidBy: SupplierPayer): MeteredStreet {
  const homes = Object.fromEntries(NAMES.map((name) => [name, ["generation", "consumption"] as const]));
  const earliest = intervalIndex(first);
  const plan = (request: TariffRequest) =>
    euroPolicy({ ...WEEKLY, supplierPaidBy, ...request }, { microgridId: "test-street", earliest });
  const publisher = new MeteredStreet(homes).home(PUBLISHER).member.id;
  const dated = requestedTerms(FORMULAS, plan({}).tariff, { publisher, hasSupplier: true });
  return new MeteredStreet(homes, { firstInterval: earliest, policies: [signPolicy(plan({ dated }))] });
}

async function importFile(path: string, street: MeteredStreet, prices: DatedPrices): Promise<void> {
  const facts = {
    intervalMs: QUARTER_MS,
    mode: "grid-tied",
    currency: "EUR",
    timeZone: TIME_ZONE,
    usualPrice: 320_000n,
    earliest: intervalIndex(street.state.nextInterval + 3),
    deployed: street.state.policies.map(({ policy }) => policy),
    publisher: street.home(PUBLISHER).member.id,
  } as const;
  const { spans } = planImport(await readPriceFile(path, facts), facts, false);
  const queued = await prices.queuePrices(queueRequest.parse(queueRequestOf(spans, QUARTER_MS)));
  assert.is(queued.kind, "accept");
}

function resultOf(street: MeteredStreet): Omit<Settled, "counts"> {
  const { members } = street.context.roster;
  const nameOf = (account: string) => members.find(({ id }) => id === account)?.name ?? account;
  const balances = [...street.state.money.accounts].map(([account, balance]) => [
    nameOf(account),
    `${balance}`,
  ]);
  return {
    balances: Object.fromEntries(balances),
    seed: toHex(street.context.genesis.seed),
    addresses: Object.fromEntries(members.map(({ name, id }) => [name, toHex(memberIdBytes(id))])),
  };
}
