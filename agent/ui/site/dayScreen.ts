/** The screen with the intervals of one day, each of which can be verified. */

import type { BillMessages } from "../../app/billing/bills/billMessages.ts";
import { tableOf, tableRow, withNote } from "../../app/billing/bills/billParts.ts";
import type { DayView, IntervalRow, IntervalRowProof, ReadProgress } from "../../web/site/siteViews.ts";
import { askSite } from "../gateway.ts";
import { type Child, h } from "../shared/dom.ts";
import type { CheckedIntervalRow } from "./checkIntervalRow.ts";
import { errorText, localBillMessages, siteMessages } from "./siteMessages.ts";

/** The row whose proof is open, with the verification result or an error message. */
type Opened = { readonly quarter: IntervalRow; readonly outcome: CheckedIntervalRow | string };

/**
 * Renders the day's table.
 *
 * @param redraw replaces the screen when a verification result arrives
 */
export function dayScreen(
  view: DayView,
  place: { readonly account: string; readonly date: string },
  redraw: (screen: Child) => void,
  opened?: Opened,
): Child {
  const { quarters, intervalMs } = view;
  const w = localBillMessages(view.style);
  const check = async (quarter: IntervalRow, isTampered: boolean) =>
    redraw(
      dayScreen(view, place, redraw, {
        quarter,
        outcome: await outcomeOf(place.account, quarter, isTampered),
      }),
    );
  const hasSeveral = quarters.some(({ point }) => point !== quarters[0]?.point);
  const rows = quarters.map((quarter) => {
    const period = { fromMs: quarter.from * intervalMs, toMs: quarter.to * intervalMs };
    const row = tableRow([
      withNote(
        quarter.isLate ? withNote(w.kinds.late, w.span(period)) : w.timeOf(period.fromMs),
        hasSeveral && quarter.name,
      ),
      ...[quarter.meteredWh, quarter.gapWh, quarter.localWh, quarter.supplierWh].map((wh) => w.figure(wh, 0)),
      w.fine(quarter.microCoins),
      quarter.isProvable &&
        h("button", { class: "plain", onclick: () => check(quarter, false) }, siteMessages.check),
    ]);
    return [row, opened?.quarter === quarter && outcomeRow(opened.outcome, w, () => check(quarter, true))];
  });
  return [
    h("h1", {}, w.calendar(place.date, { dateStyle: "full" })),
    h("a", { href: `#/${place.account}/${place.date.slice(0, "2027-01".length)}` }, siteMessages.back),
    h(
      "section",
      {},
      rows.length === 0 ? siteMessages.nothing : tableOf("quarters", siteMessages.quarters, rows),
    ),
  ];
}

async function outcomeOf(
  account: string,
  quarter: IntervalRow,
  isTampered: boolean,
): Promise<Opened["outcome"]> {
  const { point, height, from } = quarter;
  const answer = await askSite<IntervalRowProof | ReadProgress>(
    `accounts/${account}/proof?point=${point}&height=${height}&from=${from}`,
  );
  if (answer.kind !== "done") return errorText(answer);
  if ("readPercent" in answer.value) return siteMessages.reading(answer.value.readPercent);
  return (await import("./checkIntervalRow.ts")).checkIntervalRow(quarter, answer.value, isTampered);
}

function outcomeRow(outcome: Opened["outcome"], w: BillMessages, tamper: () => void): Child {
  const box = h(
    "div",
    { class: "box", role: "status" },
    typeof outcome === "string" ? outcome : checksOf(outcome, w, tamper),
  );
  return h("tr", {}, h("td", { class: "checks", colspan: siteMessages.quarters.length }, box));
}

/**
 * Renders the result of each check. A share that is not proportional is flagged but does not fail the
 * verification, because bids and priorities can legitimately change it.
 */
function checksOf(
  { checks, chainId, meters }: CheckedIntervalRow,
  w: BillMessages,
  tamper: () => void,
): Child {
  const isProven = checks.signed === true && checks.row === true;
  const kwh = (registers: readonly number[]) => registers.map((wh) => w.kwh(wh, 3)).join(" / ");
  const item = ([name, holds]: [string, boolean]) =>
    h(
      "li",
      { class: !holds && "failed" },
      holds ? "✓ " : "✗ ",
      siteMessages.checks[name as keyof typeof checks],
    );
  return [
    h("b", { class: !isProven && "failed" }, isProven ? siteMessages.proven : siteMessages.refused),
    h("ul", {}, Object.entries(checks).map(item)),
    isProven && [
      meters.map(({ startWh, endWh }) =>
        h("p", {}, `${siteMessages.registers}: ${kwh(startWh)} → ${kwh(endWh)}`),
      ),
      h("small", {}, `${siteMessages.compare} ${chainId}`),
      h("button", { onclick: tamper }, siteMessages.tamper),
    ],
  ];
}
