/** Converts a block to its JSON view, which has names instead of keys and energy as whole numbers of Wh. */

import type {
  BlockTradeView,
  BlockView,
  LateView,
  ReadingView,
  SettledView,
} from "../../api/printed/ledger.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import type { LateEntry } from "../../core/ledger/settlement/lateSection.ts";
import type { MeterDifference } from "../../core/ledger/settlement/meterDifference.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { Currency } from "../../core/market/coins.ts";
import { curtailedWh, maxOf } from "../../core/market/curtail.ts";
import type { ResidualEntry, TradeEntry } from "../../core/market/settle.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import type { Wh } from "../../core/units.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { correctionView } from "./correctionView.ts";
import { disconnectionEventView } from "./disconnectionEventView.ts";
import { gridRecordView } from "./gridRecordView.ts";
import { totalsView } from "./totalsView.ts";
import { settledTransactionView } from "./transactionView.ts";

type NameOf = (id: MemberId) => string;

export function blockView(
  { blockHash }: StoredBlock,
  { header, body }: Block,
  nameOf: NameOf,
  currency: Currency = null,
): BlockView {
  return {
    schema: "edso.block/2",
    height: header.height,
    blockHash,
    parentHash: header.parentHash,
    from: header.from,
    to: header.to,
    dso: nameOf(header.dso),
    dsoAddress: header.dso,
    term: header.term,
    mandate: header.mandate,
    rules: header.rules,
    bodyRoot: header.bodyRoot,
    stateRoot: header.stateRoot,
    late: body.late.map((entry) => lateView(entry, nameOf)),
    intervals: body.intervals.map((settled) => ({
      ...settledView(settled, nameOf),
      ...(settled.grid && { grid: gridRecordView(settled.grid, settled.interval, nameOf) }),
      ...chargesView(settled, nameOf),
      ...(settled.cuts && { cuts: settled.cuts.map((event) => disconnectionEventView(event, nameOf)) }),
      ...(settled.main && { main: mainView(settled.main, nameOf) }),
    })),
    transactions: body.transactions.map((settled) => settledTransactionView(settled, nameOf, currency)),
  };
}

function settledView(
  { interval, readings, outcome, compliance, settlement, totals, adjustments = [] }: SettledInterval,
  nameOf: NameOf,
): SettledView {
  const { signal } = outcome;
  return {
    interval,
    readings: readings.map((signed) => readingView(signed, nameOf)),
    missing: outcome.missing.map(({ member, reason }) => ({ member: nameOf(member), reason })),
    trades: outcome.trades.map(({ from, to, wh }, index) => ({
      from: nameOf(from),
      to: nameOf(to),
      wh: whAsNumber(wh),
      money: tradeMoney(settlement?.trades[index]),
    })),
    orders: outcome.orders.map((order) => ({
      member: nameOf(order.member),
      interval: order.interval,
      kind: order.kind,
      maxWh: whAsNumber(maxOf(order)),
      curtailedWh: whAsNumber(curtailedWh(order)),
    })),
    compliance: compliance.map(({ member, kind, max, measured, acknowledged, result }) => ({
      member: nameOf(member),
      kind,
      maxWh: whAsNumber(max),
      measuredWh: measured === null ? null : whAsNumber(measured),
      acknowledged,
      result,
    })),
    residuals: outcome.residuals.map(({ member, kind, wh }, index) => ({
      member: nameOf(member),
      kind,
      wh: whAsNumber(wh),
      money: residualMoney(settlement?.residuals[index]),
    })),
    signal: {
      excessWh: whAsNumber(signal.excess),
      deficitWh: whAsNumber(signal.deficit),
      unmetWh: whAsNumber(signal.unmet),
      unsoldWh: whAsNumber(signal.unsold),
    },
    stop: outcome.stop,
    adjustments: adjustments.map((entry) => correctionView(entry, nameOf)),
    totals: totals === undefined ? null : totalsView(totals),
    settlement:
      settlement === null
        ? null
        : { policyVersion: settlement.policyVersion, ineligible: settlement.ineligible.map(nameOf) },
  };
}

function mainView({ imported, exported, gap, carry, rule, house, shares }: MeterDifference, nameOf: NameOf) {
  return {
    importedWh: whAsNumber(imported),
    exportedWh: whAsNumber(exported),
    gapWh: whAsNumber(gap),
    carryWh: whAsNumber(carry),
    rule,
    houseWh: whAsNumber(house),
    shares: shares.map(({ member, wh }) => ({ member: nameOf(member), wh: whAsNumber(wh) })),
  };
}

function chargesView({ charges }: SettledInterval, nameOf: NameOf): Pick<SettledView, "charges"> {
  const named = charges?.map(({ point, account, amount, standing }) => ({
    point: nameOf(point),
    account,
    amount: `${amount}`,
    standing: `${standing}`,
  }));
  return named === undefined ? {} : { charges: named };
}

function tradeMoney(entry: TradeEntry | undefined): BlockTradeView["money"] {
  if (entry === undefined) return null;
  const { price, paid, received, fee, carbon } = entry;
  return {
    price: `${price}`,
    paid: `${paid}`,
    received: `${received}`,
    fee: `${fee}`,
    carbon: `${carbon}`,
  };
}

function residualMoney(entry: ResidualEntry | undefined): SettledView["residuals"][number]["money"] {
  if (entry === undefined) return null;
  const { price, amount, carbon } = entry;
  return { price: `${price}`, amount: `${amount}`, carbon: `${carbon}` };
}

function lateView({ signed, correction }: LateEntry, nameOf: NameOf): LateView {
  const { content, interval, sequence } = signed.reading;
  return {
    ...correctionView(correction, nameOf),
    from: content.kind === "spanning" ? content.from : interval,
    to: interval,
    sequence,
  };
}

function readingView({ reading }: SignedReading, nameOf: NameOf): ReadingView {
  const { content } = reading;
  const isMeasured = content.kind === "measured";
  return {
    member: nameOf(reading.member),
    sequence: reading.sequence,
    boot: reading.boot,
    time: reading.time,
    generatedWh: isMeasured ? whAsNumber(content.generated) : null,
    consumedWh: isMeasured ? whAsNumber(content.consumed) : null,
    positionWh: isMeasured ? whAsNumber(content.position) : null,
    reason: content.kind === "missing" ? content.reason : null,
  };
}

/** Converts energy to a number. This is exact, because a household's energy is far below 2^53 Wh. */
function whAsNumber(energy: Wh): number {
  return Number(energy);
}
