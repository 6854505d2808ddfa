/** `edso grid`: shows the grid's requests to the street, and the offers and dispatches that can meet them. */

import { Command } from "commander";
import type { GridView } from "../../api/grid.ts";
import { planLines } from "../../app/ledger/gridRecordView.ts";
import type { TableClock } from "../../config/policy/instructionTable.ts";
import { offerText, restrictionText } from "../../core/ledger/reports/gridText.ts";
import { type Currency, shortCoins, unitName } from "../../core/market/coins.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { agentCurrency } from "../shared/options/agentCurrency.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { type PeriodFlags, timeOf } from "../shared/options/period.ts";
import { beginText, periodTable, tariffCells } from "../shared/terminal/instructionLines.ts";
import { print } from "../shared/terminal/print.ts";
import { figureTable } from "../shared/terminal/text.ts";

export function gridCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command())
    .option("--time-zone <zone>", "time zone of the displayed times (default: this computer's)")
    .action(async (flags: AgentFlags & PeriodFlags) => {
      const time = timeOf(flags, dependencies, "local");
      const agent = agentOf(flags, dependencies);
      const view = await agent.grid();
      const currency = await agentCurrency(agent);
      print(flags, dependencies, view, () => gridText(view, { time, intervalMs: view.intervalMs }, currency));
    });
}

function gridText(view: GridView, clock: TableClock, currency: Currency): string {
  const { nextInterval, nextNumbers, plans, offers, barred, conditions, mix } = view;
  return [
    `next to settle  interval ${nextInterval}, starting ${beginText(nextInterval, clock)}`,
    `supplier key    ${view.supplierKey ?? "not set"}`,
    `next --number   ${nextNumbers.regulator} for the Regulator, ${nextNumbers.supplier} for the supplier`,
    ...periodSections(view, clock, currency),
    ...section("Planned", plans, plans.flatMap(planLines)),
    ...section(
      "Offers",
      offers,
      offers.map((offer) => offerLine(offer, nextInterval, clock, currency)),
    ),
    ...section(
      "Suspended for failing to deliver dispatches",
      barred,
      barred.map(({ member, until }) => `${member} until ${beginText(until + 1, clock)}`),
    ),
    ...section(
      "Source restrictions",
      conditions,
      conditions.map((one) => `${one.member} ${restrictionText(one)}`),
    ),
    ...section("Energy mix so far (furthest behind its target first)", mix, mixTable(mix)),
    "",
  ].join("\n");
}

function periodSections(
  { supply, calls }: GridView,
  clock: TableClock,
  currency: Currency,
): readonly string[] {
  return [
    ...section(
      "Supplier's deficit and tariff, per interval",
      supply,
      periodTable(supply, clock, ["deficit Wh", "sells", "buys"], (period) => [
        `${period.deficitWh}`,
        ...tariffCells(period),
      ]),
    ),
    ...section(
      "Feed-in requests, per interval",
      calls,
      periodTable(calls, clock, ["requested Wh", `${unitName(currency)}/kWh`, "offered Wh"], (call) => [
        `${call.wh}`,
        shortCoins(call.price),
        `${call.offeredWh}`,
      ]),
    ),
  ];
}

function section(title: string, entries: readonly unknown[], lines: readonly string[]): readonly string[] {
  return entries.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)];
}

function offerLine(
  offer: GridView["offers"][number],
  nextInterval: number,
  clock: TableClock,
  currency: Currency,
): string {
  const { member, totalWh, from, to } = offer;
  return [
    `${member}: ${offerText(offer, currency)}`,
    ...(totalWh === null ? [] : [`${totalWh} Wh left`]),
    ...(from === null || from <= nextInterval ? [] : [`from ${beginText(from, clock)}`]),
    ...(to === null ? [] : [`until ${beginText(to, clock)}`]),
  ].join(", ");
}

function mixTable(mix: GridView["mix"]): readonly string[] {
  const all = Math.max(
    1,
    mix.reduce((sum, { wh }) => sum + wh, 0),
  );
  const rows = mix.map(({ fuel, wh, targetPermille, isBehind }) => [
    fuel,
    `${wh}`,
    ((100 * wh) / all).toFixed(1),
    (targetPermille / 10).toFixed(1),
    isBehind ? "behind" : "",
  ]);
  return figureTable(["fuel", "Wh", "%", "target %", ""], rows);
}
