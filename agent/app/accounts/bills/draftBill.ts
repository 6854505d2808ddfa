/** Builds the unnumbered bill of one account of a site. */

import { randomBytes } from "node:crypto";
import type { Bill, PriceLine } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { BankDetailsByAccount } from "../../../config/stored/bankDetailsFile.ts";
import type { BillTexts } from "../../../config/stored/billTextsFile.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import { chainIdOf } from "../../../core/membership/genesis.ts";
import { dateAt, firstOfDate, laterDate } from "../../../input/calendar.ts";
import { paymentTermsOf } from "../document/paymentTerms.ts";
import { paymentReference } from "../paymentReference.ts";
import { settledPart, staysIn } from "../site/siteAccounts.ts";
import { sumOf } from "../site/tally.ts";
import { type PeriodUsage, sumOfKinds, type UsageItem } from "../site/usage.ts";
import { accountPayments } from "./accountPayments.ts";
import { figuresOf, SALE_KINDS } from "./figures.ts";
import { type PricedItem, priceLinesOf } from "./priceLines.ts";
import { standingPriceLines } from "./standingCharges.ts";
import { taxDetailsOf } from "./taxDetails.ts";

/** Everything on a bill that does not come from the ledger, and a way to look at other periods. */
export type DraftSources = {
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  readonly bankDetails: BankDetailsByAccount;
  readonly texts: BillTexts;
  readonly nowMs: number;
  usageIn(period: Period): PeriodUsage;
};

/** A random salt prevents anyone who has the ledger from testing guessed names against a bill's hash. */
const SALT_BYTES = 16;
const PRICED_KINDS = ["local", "supplier", "sold", "fed-in"] as const;
const PARTS = ["fee", "carbon", "reward"] as const;

/** Builds a bill that has no number yet. */
export function draftBill(usage: PeriodUsage, account: SiteAccount, sources: DraftSources): Bill {
  const { settings, tenants, bankDetails, texts, nowMs } = sources;
  const { genesis, state } = usage.siteAccounts;
  const { issuer, notes, footer, language, currency, digits, timeZone } = settings;
  const { name = "", address = "" } = tenants[account] ?? {};
  const figures = figuresOf(usage, account, settings, bankDetails[account]);
  const chainId = chainIdOf(genesis);
  const payments = accountPayments(usage.siteAccounts, account, settings, texts);
  const points = new Set([...figures.stays, ...figures.meters].map(({ point }) => point));
  const lastYearWh = lastYearOf(usage, account, sources);
  return {
    schema: "edso.bill/1",
    number: null,
    corrects: null,
    issuedMs: nowMs,
    site: genesis.microgridId,
    account,
    letter: { issuer, name, address, notes, footer },
    style: { language, currency, digits, timeZone },
    figures: {
      ...figures,
      payments: payments.filter(({ atMs }) => atMs >= figures.fromMs && atMs < figures.toMs),
    },
    ...(account !== HOUSE && {
      taxDetails: taxDetailsOf(settings, bankDetails[account], figures),
      terms: paymentTermsOf(settings, bankDetails[account], paymentReference(chainId, account), nowMs),
      paymentsSince: payments.filter(({ atMs }) => atMs >= figures.toMs),
    }),
    prices: [...energyPrices(usage, account, figures, settings), ...standingPriceLines(usage, account)],
    labels: Object.fromEntries(Object.entries(texts.points).filter(([point]) => points.has(point))),
    ...(lastYearWh !== null && { lastYearWh }),
    ledger: { chainId, height: state.height, blockHash: state.head },
    salt: randomBytes(SALT_BYTES).toString("hex"),
  };
}

function energyPrices(
  { siteAccounts: { time, genesis }, of }: PeriodUsage,
  account: SiteAccount,
  { lines }: Bill["figures"],
  { price = "0" }: BillSettings,
): readonly PriceLine[] {
  const fixed = lines.filter(({ kind }) => kind === "energy");
  const priceMicroCoins = Number(microCoinsOf(price));
  if (fixed.length > 0)
    return fixed.map(({ kind, isSale, wh, microCoins }) => ({
      kind,
      ...(isSale && { isSale }),
      priceMicroCoins,
      wh,
      microCoins,
    }));
  const items = of(account).items.toSorted((one, other) => one.at - other.at);
  const priced = items.flatMap((item) =>
    pricedItemsOf(item, () => dateAt(time, item.at * genesis.intervalMs)),
  );
  return priceLinesOf(
    priced.map((item) =>
      account !== HOUSE && SALE_KINDS.includes(item.kind) ? { ...item, isSale: true } : item,
    ),
  );
}

/** Divides an item by price. The last part is what has no known price. */
function pricedItemsOf(item: UsageItem, dateOf: () => string): readonly PricedItem[] {
  const kind = PRICED_KINDS.find((one) => one === item.kind);
  if (kind === undefined) return [];
  const date = dateOf();
  const known = Object.entries(item.prices ?? {}).map(([key, sum]): PricedItem => {
    const part = PARTS.find((one) => one === key);
    return { kind, date, ...sum, ...(part ? { part, price: null } : { price: BigInt(key) }) };
  });
  const { wh, amount } = sumOf(known);
  return [...known, { kind, date, price: null, wh: item.wh - wh, amount: item.amount - amount }];
}

/**
 * Returns the tenant's consumption in the same days a year earlier. It is null unless the tenant had the same flats
 * throughout both periods, because the two figures could not be compared otherwise.
 */
function lastYearOf(
  { siteAccounts, period }: PeriodUsage,
  account: SiteAccount,
  { usageIn }: DraftSources,
): number | null {
  const { time, genesis, summaries } = siteAccounts;
  const [from, to] = [period.from, period.to].map((boundary) => {
    const date = dateAt(time, boundary * genesis.intervalMs);
    if (firstOfDate(time, date, genesis.intervalMs) !== boundary) return undefined;
    // Counting days from the first of the month turns 29 February into 1 March.
    const earlier = laterDate(
      `${Number(date.slice(0, 4)) - 1}${date.slice(4, 8)}01`,
      Number(date.slice(8)) - 1,
    );
    const first = firstOfDate(time, earlier, genesis.intervalMs);
    return summaries.some((summary) => summary.from === first) ? first : undefined;
  });
  if (from === undefined || to === undefined) return null;
  const span = settledPart(siteAccounts, { from, to: period.to });
  const stays = staysIn(siteAccounts, span).filter((stay) => stay.account === account);
  const isThroughout = stays.length > 0 && stays.every((stay) => stay.from === from && stay.to === period.to);
  return isThroughout ? Number(sumOfKinds(usageIn({ from, to }).of(account).items, "metered").wh) : null;
}
