/** The screen with the intervals of one day, each of which can be verified. */

import type { ComponentChildren } from "preact";
import type { BillMessages } from "../../app/billing/bills/billMessages.ts";
import type { IntervalRow } from "../../app/statements/intervalRow.ts";
import type { DayView, IntervalRowProof, ReadProgress } from "../../web/site/siteViews.ts";
import { askSite } from "../gateway.ts";
import type { CheckedIntervalRow } from "./checkIntervalRow.ts";
import { tableOf, tableRow, withNote } from "./parts.tsx";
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
  redraw: (screen: ComponentChildren) => void,
  opened?: Opened,
): ComponentChildren {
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
      quarter.isProvable && (
        <button class="plain" onClick={() => check(quarter, false)}>
          {siteMessages.check}
        </button>
      ),
    ]);
    return [row, opened?.quarter === quarter && outcomeRow(opened.outcome, w, () => check(quarter, true))];
  });
  return [
    <h1>{w.calendar(place.date, { dateStyle: "full" })}</h1>,
    <a href={`#/${place.account}/${place.date.slice(0, "2027-01".length)}`}>{siteMessages.back}</a>,
    <section>
      {rows.length === 0 ? siteMessages.nothing : tableOf("quarters", siteMessages.quarters, rows)}
    </section>,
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

function outcomeRow(outcome: Opened["outcome"], w: BillMessages, tamper: () => void): ComponentChildren {
  const box = (
    <div class="box" role="status">
      {typeof outcome === "string" ? outcome : checksOf(outcome, w, tamper)}
    </div>
  );
  return (
    <tr>
      <td class="checks" colspan={siteMessages.quarters.length}>
        {box}
      </td>
    </tr>
  );
}

/**
 * Renders the result of each check. A share that is not proportional is flagged but does not fail the
 * verification, because bids and priorities can legitimately change it.
 */
function checksOf(
  { checks, chainId, meters }: CheckedIntervalRow,
  w: BillMessages,
  tamper: () => void,
): ComponentChildren {
  const isProven = checks.signed === true && checks.row === true;
  const kwh = (registers: readonly number[]) => registers.map((wh) => w.kwh(wh, 3)).join(" / ");
  const item = ([name, holds]: [string, boolean]) => (
    <li class={!holds ? "failed" : undefined}>
      {holds ? "✓ " : "✗ "}
      {siteMessages.checks[name as keyof typeof checks]}
    </li>
  );
  return [
    <b class={!isProven ? "failed" : undefined}>{isProven ? siteMessages.proven : siteMessages.refused}</b>,
    <ul>{Object.entries(checks).map(item)}</ul>,
    isProven && [
      meters.map(({ startWh, endWh }) => (
        <p>{`${siteMessages.registers}: ${kwh(startWh)} → ${kwh(endWh)}`}</p>
      )),
      <small>{`${siteMessages.compare} ${chainId}`}</small>,
      <button onClick={tamper}>{siteMessages.tamper}</button>,
    ],
  ];
}
