/** Adds the energy of a site's flats to the statement of the account that held them. */

import { readBillSettings } from "../../config/policy/billSettings.ts";
import type { Environment } from "../../config/settings/environment.ts";
import { greatest } from "../../core/integers.ts";
import {
  joinedSums,
  type RunningSums,
  type StatementEnergy,
  sumsWithEnergy,
} from "../../core/ledger/reports/statementSums.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { LocalTime } from "../../input/localTime.ts";
import { Bookkeeper, siteTariff } from "../accounts/site/bookkeeper.ts";
import { isIn } from "../accounts/site/dailySummary.ts";
import { settledPart } from "../accounts/site/siteAccounts.ts";
import { type ItemKind, sumOfKinds, type UsageItem, usageOf } from "../accounts/site/usage.ts";
import type { OpenLedger } from "../ledger/source.ts";
import type { ReadStatement } from "./readStatement.ts";

/**
 * Returns the statement with the energy that the account's bills show. An account has no meter of its own, so
 * its lines hold only money.
 *
 * @throws BillingError with a `BOOKS_…` code
 */
export async function withAccountEnergy(
  read: ReadStatement,
  account: SiteAccount,
  { source, context }: OpenLedger,
  { dataDirectory, env }: { readonly dataDirectory: string; readonly env: Environment },
): Promise<ReadStatement> {
  const { timeZone } = readBillSettings(dataDirectory, env, await siteTariff(source, context));
  const keeper = new Bookkeeper(source, { context, dataDirectory, time: new LocalTime(timeZone) });
  const whole = await keeper.read();
  const known = read.parts.map((part) => settledPart(whole, part)).filter(({ from, to }) => from < to);
  const siteAccounts = await keeper.splitAt(
    whole,
    known.flatMap(({ from, to }) => [from, to]),
  );
  const { items } = usageOf(siteAccounts, settledPart(siteAccounts, read.period)).of(account);
  const parts = read.parts.map((part) => ({
    ...part,
    sums: joinedSums([part.sums, energySums(items.filter(({ at }) => isIn(part, at)))]),
  }));
  return { ...read, parts, sums: joinedSums(parts.map(({ sums }) => sums)) };
}

function energySums(items: readonly UsageItem[]): RunningSums {
  const wh = (...kinds: readonly ItemKind[]) => sumOfKinds(items, ...kinds).wh;
  const generated = -wh("sold", "fed-in");
  const energy: Partial<Record<keyof StatementEnergy, bigint>> = {
    generated,
    consumed: greatest(wh("local", "supplier"), wh("metered", "gap") - wh("late") + generated),
    fromNeighbours: wh("local"),
    fromSupplier: wh("supplier"),
    toNeighbours: -wh("sold"),
    toSupplier: -wh("fed-in"),
    lateConsumed: greatest(0n, wh("late")),
    lateGenerated: greatest(0n, -wh("late")),
  };
  return sumsWithEnergy((name) => energy[name] ?? 0n);
}
