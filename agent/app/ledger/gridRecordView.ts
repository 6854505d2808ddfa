/**
 * Converts a block's feed-in request, device dispatches and source restrictions to their JSON view and to
 * text.
 */
import type { FeedInResponseView, GridRecordView } from "../../api/printed/grid.ts";
import { type ReportedFeedInResponse, reportedFeedInResponse } from "../../core/grid/feedInResponse.ts";
import type { GridRecord } from "../../core/grid/gridRecord.ts";
import { actionText, dispatchFigures, planFigures } from "../../core/ledger/reports/gridText.ts";
import { coinsText } from "../../core/market/coins.ts";
import { ORDER_LEAD_INTERVALS } from "../../core/market/curtail.ts";
import type { MemberId } from "../../core/membership/address.ts";

const DELIVERY_LABELS = { kept: "fulfilled", short: "fell short", unknown: "unknown" } as const;

export function gridRecordView(
  record: GridRecord,
  interval: number,
  nameOf: (id: MemberId) => string,
): GridRecordView {
  const { tariff, answer, deliveries, rewards, conditions } = record;
  return {
    tariff: tariff && { supplierSells: `${tariff.supplierSells}`, supplierBuys: `${tariff.supplierBuys}` },
    call: answer && answerView(reportedFeedInResponse(answer, rewards)),
    deliveries: deliveries.map((one) => ({
      ...dispatchFigures(one, nameOf),
      deliveredWh: Number(one.delivered),
      result: one.result,
    })),
    rewards: rewards.map(({ member, wh, rate, amount }) => ({
      member: nameOf(member),
      wh: Number(wh),
      rate: `${rate}`,
      amount: `${amount}`,
    })),
    conditions: conditions.map(({ member, met, rest }) => ({
      member: nameOf(member),
      metWh: Number(met),
      restWh: Number(rest),
    })),
    plan: planFigures(record, interval + ORDER_LEAD_INTERVALS, nameOf),
  };
}

export function answerView({
  asked,
  promised,
  given,
  rewarded,
  price,
  paid,
}: ReportedFeedInResponse): FeedInResponseView {
  return {
    askedWh: Number(asked),
    promisedWh: promised === null ? null : Number(promised),
    givenWh: Number(given),
    rewardedWh: Number(rewarded),
    price: `${price}`,
    paid: `${paid}`,
  };
}

export function gridRecordLines({
  tariff,
  call,
  deliveries,
  rewards,
  conditions,
  plan,
}: GridRecordView): readonly string[] {
  return [
    ...(tariff === null
      ? []
      : [
          `tariff   the supplier sells at ${coinsText(tariff.supplierSells)} and buys at ${coinsText(tariff.supplierBuys)}`,
        ]),
    ...conditions.map(
      ({ member, metWh, restWh }) =>
        `source   ${member}: ${metWh} Wh from neighbours met its restriction, ${restWh} Wh remained`,
    ),
    ...deliveries.map(
      (one) =>
        `device   ${one.member} was asked to ${actionText(one)} ${one.wh} Wh and delivered ${one.deliveredWh} Wh: ${DELIVERY_LABELS[one.result]}`,
    ),
    ...(call === null
      ? []
      : [
          `feed-in  requested ${call.askedWh}, promised ${call.promisedWh ?? "n/a"}, delivered ${call.givenWh} Wh; rewards of ${coinsText(call.paid)} for ${call.rewardedWh} Wh`,
        ]),
    ...rewards.map(({ member, wh, amount }) => `reward   ${member} ${wh} Wh, ${coinsText(amount)}`),
    ...planLines(plan),
  ];
}

export function planLines({ interval, promisedWh, dispatches }: GridRecordView["plan"]): readonly string[] {
  return [
    ...(promisedWh === null ? [] : [`promise  ${promisedWh} Wh in interval ${interval}`]),
    ...dispatches.map(
      (one) =>
        `dispatch ${one.member} to ${actionText(one)} ${one.wh} Wh in interval ${interval}${one.calledWh > 0 ? `, ${one.calledWh} Wh of it for the feed-in request` : ""}`,
    ),
  ];
}
