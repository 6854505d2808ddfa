/**
 * Finds what accounts paid for late energy beyond the supplier's mean prices during the outage. The ledger
 * charges the least favourable prices, which only a street's final settlement replaces.
 *
 * @source docs/reference/protocol/late-energy.md, "Excess over the mean price"
 */

import { ceilDivided, floorDivided, least } from "../../core/integers.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { snapshotAbove } from "../../core/ledger/chain/snapshotPlan.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { policiesIn } from "../../core/ledger/settlement/correct.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { isMemberSigner } from "../../core/ledger/state/transaction.ts";
import { priceSum, type StepPrice } from "../../core/market/priceRuns.ts";
import { costOf, worthOf } from "../../core/market/settle.ts";
import { worstStepPrices } from "../../core/market/settleRatedLate.ts";
import { supplierPurchase } from "../../core/market/settleWithHouse.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { PriceStep } from "../../core/membership/policy.ts";
import { type LatePeriod, latePeriodShares } from "../../core/site/tenancy.ts";
import { readBlocks } from "../ledger/reader/blocks.ts";
import { keptState, type LedgerStates, stateBefore } from "../ledger/reader/states.ts";
import { type LateEntry, lateEntriesIn } from "./lateEntries.ts";
import { lateShares } from "./site/balances.ts";
import { isIn } from "./site/dailySummary.ts";
import type { OpenAccounts } from "./site/openAccounts.ts";
import { hasOwnSupplier } from "./site/siteAccounts.ts";

/** What an account paid too much for the late energy of the Unix times `[fromMs, toMs)`. */
export type LateExcess = {
  readonly account: SiteAccount;
  readonly fromMs: number;
  readonly toMs: number;
  readonly microCoins: bigint;
};

/** The `amount` of `outage` is the excess. */
type PricedEntry = Omit<LateEntry, "correction"> & { readonly member: MemberId };

type PriceFacts = Parameters<typeof policiesIn>[1];

/**
 * Returns each excess above 0 in the late energy that a period's bills charge. A site bills late energy with the period
 * in which its outage ended. Blocks that are pruned give nothing.
 *
 * @throws BillingError `BOOKS_UNREADABLE`
 */
export async function siteLateExcess(
  { keeper, siteAccounts }: Pick<OpenAccounts, "keeper" | "siteAccounts">,
  period: Period,
): Promise<readonly LateExcess[]> {
  const { genesis, tenancies, points } = siteAccounts;
  const ledger = await keeper.states();
  const lastHeight = lateShares(siteAccounts, period).at(-1)?.event.height ?? 0;
  return (await excessesFrom(ledger, period, lastHeight))
    .filter(({ member, outage }) => !hasOwnSupplier(siteAccounts, member, outage.to - 1))
    .flatMap(({ member, outage }) => (points.has(member) ? latePeriodShares(tenancies, member, outage) : []))
    .filter(({ to, amount }) => isIn(period, to - 1) && amount > 0n)
    .map((share) => excessOf(genesis, share.account, share));
}

/**
 * Returns the excesses in the blocks from the period's start to at least its end and `lastHeight`. It reads the
 * blocks between two snapshots only if late energy was settled in them.
 */
export async function excessesFrom(
  ledger: LedgerStates,
  period: Period,
  lastHeight: number,
): Promise<PricedEntry[]> {
  const { source, context, head, base } = ledger;
  const found: PricedEntry[] = [];
  let before = await stateBefore(ledger, period.from, base, head.height);
  const isNeeded = (at: number, from: number) => at <= head.height && (from < period.to || at <= lastHeight);
  while (isNeeded(before.height + 1, before.nextInterval)) {
    const next = snapshotAbove(before.height);
    const after = (next < head.height ? await keptState(ledger, next) : null) ?? head;
    let prices: PriceFacts = { ...before, ...(after.council && { council: after.council }) };
    if (mayHaveLateEnergy(before, after))
      for await (const { block } of readBlocks(source, before.height + 1, after.height)) {
        if (!isNeeded(block.header.height, block.header.from)) break;
        prices = withPricesOf(block, prices);
        found.push(...lateEntriesIn(block).flatMap((entry) => priced(context.genesis, prices, entry)));
      }
    before = after;
  }
  return found;
}

/**
 * Returns false if no late energy was settled between two states. The totals of a member that has left are no longer
 * in the state.
 */
export function mayHaveLateEnergy(before: LedgerState, after: LedgerState): boolean {
  if (before.roster.removed.length !== after.roster.removed.length) return true;
  return [...after.members].some(([member, { totals }]) => {
    const { generated = 0n, consumed = 0n } = before.members.get(member)?.totals.corrected ?? {};
    return totals.corrected.generated !== generated || totals.corrected.consumed !== consumed;
  });
}

function withPricesOf({ body }: Block, prices: PriceFacts): PriceFacts {
  let { policies, series = [] } = prices;
  for (const { signed } of body.transactions.filter(({ refusal }) => refusal === null)) {
    const { signer, content } = signed.transaction;
    if (content.kind === "policy") policies = [...policies, content.signed];
    if (content.kind === "prices" && isMemberSigner(signer))
      series = [...series, { ...content.series, publisher: signer }];
  }
  return { ...prices, policies, series };
}

/** Returns the entry with its excess, or nothing if it has none. */
function priced(genesis: GenesisBody, prices: PriceFacts, entry: LateEntry): readonly PricedEntry[] {
  const { correction, outage, booked } = entry;
  const { member, against, generated, consumed, policyVersion, amount, basis, isDirect } = correction;
  // The house charges its metering points its own mean price.
  if (policyVersion === null || isDirect || against === "house") return [];
  const { from, to } = outage;
  const met = basis?.met ?? (to - from === 1 ? least(generated, consumed) : 0n);
  const usual =
    genesis.mode === "islanded"
      ? worstStepPrices(genesis.mode)
      : { consumed: supplierPurchase, generated: ({ supplierBuys }: PriceStep) => supplierBuys };
  const sumFrom = (first: number, priceOf: StepPrice) =>
    priceSum(policiesIn(genesis, prices), first, to - 1, priceOf);
  const since = basis?.since ?? from;
  // The means are rounded like the ledger's prices, so that constant prices give no excess.
  const excess =
    worthOf(generated - met, floorDivided(sumFrom(since, usual.generated), BigInt(to - since))) -
    costOf(consumed - met, ceilDivided(sumFrom(from, usual.consumed), BigInt(to - from))) -
    amount;
  return excess > 0n ? [{ member, booked, outage: { ...outage, amount: excess } }] : [];
}

function excessOf({ intervalMs }: GenesisBody, account: SiteAccount, outage: LatePeriod): LateExcess {
  return {
    account,
    fromMs: outage.from * intervalMs,
    toMs: outage.to * intervalMs,
    microCoins: outage.amount,
  };
}
