/** The screen with the intervals of one day, each of which can be verified. */

import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import type { BillMessages } from "../../app/accounts/bills/billMessages.ts";
import type { IntervalRow } from "../../app/statements/intervalRow.ts";
import type { DayView, IntervalRowProof, ReadProgress } from "../../web/site/siteViews.ts";
import { askSite } from "../gateway.ts";
import { Button } from "../shared/form.tsx";
import { type Column, Table } from "../shared/table.tsx";
import type { CheckedIntervalRow } from "./checkIntervalRow.ts";
import { rowVerdict } from "./rowVerdict.ts";
import { errorText, localBillMessages, siteMessages } from "./siteMessages.ts";

/** The row whose proof is open, with the verification result or an error message. */
type Opened = { readonly quarter: IntervalRow; readonly outcome: CheckedIntervalRow | string };

type Props = { readonly view: DayView; readonly account: string; readonly date: string };
type ChecksProps = { readonly outcome: Opened["outcome"]; readonly w: BillMessages; onTamper(): void };

export function DayScreen(props: Props): VNode {
  const { view, account, date } = props;
  useLayoutEffect(() => void scrollTo(0, 0), []);
  return (
    <>
      <h1>{localBillMessages(view.style).calendar(date, { dateStyle: "full" })}</h1>
      <a href={`#/${account}/${date.slice(0, "2027-01".length)}`}>{siteMessages.back}</a>
      <section>{view.quarters.length === 0 ? siteMessages.nothing : <Intervals {...props} />}</section>
    </>
  );
}

function Intervals({ view: { quarters, intervalMs, style }, account }: Props): VNode {
  const w = localBillMessages(style);
  const [opened, setOpened] = useState<Opened>();
  const check = async (quarter: IntervalRow, isTampered: boolean) =>
    setOpened({ quarter, outcome: await outcomeOf(account, quarter, isTampered) });
  const hasSeveral = quarters.some(({ point }) => point !== quarters[0]?.point);
  const cells: Column<(typeof quarters)[number]>["cell"][] = [
    ({ from, to, isLate, name }) => (
      <>
        {isLate ? w.kinds.late : w.timeOf(from * intervalMs)}
        {isLate && <small>{w.span({ fromMs: from * intervalMs, toMs: to * intervalMs })}</small>}
        {hasSeveral && <small>{name}</small>}
      </>
    ),
    (row) => w.figure(row.meteredWh, 0),
    (row) => w.figure(row.gapWh, 0),
    (row) => w.figure(row.localWh, 0),
    (row) => w.figure(row.supplierWh, 0),
    (row) => w.fine(row.microCoins),
    (row) => row.isProvable && <Button onClick={() => check(row, false)}>{siteMessages.check}</Button>,
  ];
  const columns = cells.map((cell, at) => ({ heading: siteMessages.quarters[at] ?? "", cell }));
  const proofRow = (row: IntervalRow) =>
    opened?.quarter === row && (
      <tr>
        <td class="checks" colspan={columns.length}>
          <div class="box" role="status">
            <Checks outcome={opened.outcome} w={w} onTamper={() => check(row, true)} />
          </div>
        </td>
      </tr>
    );
  return <Table class="quarters" columns={columns} rows={quarters} after={proofRow} />;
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

function Checks({ outcome, w, onTamper }: ChecksProps): ComponentChildren {
  if (typeof outcome === "string") return outcome;
  const { checks, chainId, meters } = outcome;
  const verdict = rowVerdict(checks);
  const results = Object.values(checks);
  const heading =
    verdict === "partly"
      ? siteMessages.partly(results.filter((holds) => holds).length, results.length)
      : siteMessages[verdict];
  const kwh = (registers: readonly number[]) => registers.map((wh) => w.kwh(wh, 3)).join(" / ");
  return (
    <>
      <b class={verdict === "refused" ? "failed" : undefined}>{heading}</b>
      <ul>
        {Object.entries(checks).map(([name, holds]) => (
          <li class={holds === false ? "failed" : undefined}>
            {holds === null ? siteMessages.skipped : holds ? "✓" : "✗"}{" "}
            {siteMessages.checks[name as keyof typeof checks]}
          </li>
        ))}
      </ul>
      {verdict !== "refused" && (
        <>
          {meters.map(({ startWh, endWh }) => (
            <p>{`${siteMessages.registers}: ${kwh(startWh)} → ${kwh(endWh)}`}</p>
          ))}
          <small>{`${siteMessages.compare} ${chainId}`}</small>
          <button type="button" onClick={onTamper}>
            {siteMessages.tamper}
          </button>
        </>
      )}
    </>
  );
}
