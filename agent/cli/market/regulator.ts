/**
 * `edso regulator report`: reports a street's totals to the Regulator, from a gateway's ledger or from an
 * export.
 */

import { Command } from "commander";
import type { StreetReportView } from "../../api/printed/market.ts";
import { answerView } from "../../app/ledger/gridRecordView.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { type CsvSeparator, csvText } from "../../core/ledger/reports/csv.ts";
import type { StreetReport } from "../../core/ledger/reports/streetReport.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import { intervalStartMs } from "../../core/metering/interval.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { feedInColumns, feedInTable } from "../grid/feedInReport.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { type CsvFlags, separatorOf, withCsv } from "../shared/options/csvOption.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { type PeriodFlags, timeOf, wantedPeriod, withPeriod } from "../shared/options/period.ts";
import { textTable } from "../shared/terminal/text.ts";
import { regulatorInstructionCommands } from "./gridInstructions.ts";
import { regulatorSuccessionCommands } from "./regulatorSuccession.ts";
import { reportedStreet } from "./reportedStreet.ts";

type Flags = GatewayFlags &
  PeriodFlags &
  CsvFlags & {
    readonly blocks?: string;
    readonly genesis?: string;
    readonly json?: boolean;
  };

const ENERGIES = [
  ["generated", "generatedWh"],
  ["consumed", "consumedWh"],
  ["traded", "tradedWh"],
  ["base load", "baseLoadWh"],
  ["fed in", "fedInWh"],
  ["uncovered", "uncoveredWh"],
  ["unsold", "unsoldWh"],
  ["curtailed", "curtailedWh"],
] as const;

export function regulatorCommand(dependencies: CliDependencies): Command {
  const regulator = new Command();
  withCsv(withPeriod(withGateway(regulator.command("report"))), "the intervals")
    .description("report energy mix, curtailment, feed-in and base load")
    .option(
      "--blocks <file>",
      "verify and read a file from `edso ledger export --format cbor` instead of a gateway's ledger",
    )
    .option("--genesis <file>", "the street's genesis file, required with --blocks")
    .option("--json", "print as JSON")
    .action((flags: Flags) => report(flags, dependencies));
  for (const command of regulatorInstructionCommands(dependencies)) regulator.addCommand(command);
  for (const command of regulatorSuccessionCommands(dependencies)) regulator.addCommand(command);
  return regulator;
}

function reportView(
  { intervals, mix }: StreetReport,
  { microgridId, mode, intervalMs }: Pick<GenesisBody, "microgridId" | "mode" | "intervalMs">,
): StreetReportView {
  return {
    schema: "edso.street-report/1",
    microgrid: microgridId,
    mode,
    mix: mix.map((share) => ({ ...share, wh: Number(share.wh) })),
    intervals: intervals.map((entry) => ({
      interval: entry.interval,
      start: new Date(intervalStartMs(entry.interval, intervalMs)).toISOString(),
      policyVersion: entry.policyVersion,
      generatedWh: Number(entry.generated),
      consumedWh: Number(entry.consumed),
      tradedWh: Number(entry.traded),
      baseLoadWh: Number(entry.baseLoad),
      fedInWh: Number(entry.fedIn),
      uncoveredWh: Number(entry.uncovered),
      unsoldWh: Number(entry.unsold),
      curtailedWh: Number(entry.curtailed),
      orders: entry.orders,
      complied: entry.complied,
      exceeded: entry.exceeded,
      missing: entry.missing,
      ...(entry.answer && { call: answerView(entry.answer) }),
    })),
  };
}

function reportCsv({ intervals }: StreetReportView, separator: CsvSeparator): string {
  const feedIn = feedInColumns(intervals);
  return csvText(
    [
      [
        "start (UTC)",
        "interval",
        "policy",
        ...ENERGIES.map(([name]) => `${name} (Wh)`),
        "orders given",
        "orders complied with",
        "orders exceeded",
        "members missing",
        ...feedIn.headings,
      ],
      ...intervals.map((row) => [
        row.start,
        row.interval,
        row.policyVersion ?? "",
        ...ENERGIES.map(([, key]) => row[key]),
        row.orders,
        row.complied,
        row.exceeded,
        row.missing,
        ...feedIn.cellsOf(row),
      ]),
    ],
    separator,
  );
}

function reportText(view: StreetReportView, time: LocalTime): string {
  const { intervals, mix } = view;
  const totals = ENERGIES.map(([, key]) => String(intervals.reduce((sum, row) => sum + row[key], 0)));
  const rows = intervals.map((row) => [
    `  ${row.interval}`,
    time.textOf(Date.parse(row.start)).replace(" ", "T"),
    ...ENERGIES.map(([, key]) => String(row[key])),
    String(row.orders),
    String(row.complied),
    String(row.exceeded),
    String(row.missing),
  ]);
  return [
    `Street ${view.microgrid}, ${view.mode}: ${intervals.length} intervals; street totals in Wh`,
    "",
    ...textTable(
      [
        "  interval",
        `start (${time.zone})`,
        ...ENERGIES.map(([name]) => name),
        "orders",
        "complied",
        "exceeded",
        "missing",
      ],
      [...rows, ["  total", "", ...totals]],
      ["left", "left", ...ENERGIES.map(() => "right" as const), "right", "right", "right", "right"],
    ),
    "",
    ...feedInTable(intervals, view.currency ?? null),
    ...mixTable(mix),
    "",
  ].join("\n");
}

async function report(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const time = timeOf(flags, dependencies, "UTC");
  const street = await reportedStreet(flags, dependencies, (genesis) =>
    wantedPeriod(flags, time, genesis, dependencies.nowMs()),
  );
  if (street.prunedBefore !== null)
    terminal.error(
      `edso: the report leaves out the blocks before interval ${street.prunedBefore}, which are no longer stored\n`,
    );
  const { currency } = street;
  const view = { ...reportView(street.report, street.genesis), ...(currency !== null && { currency }) };
  if (flags.json === true) terminal.out(`${JSON.stringify(view)}\n`);
  else if (flags.csv === true) await terminal.write(reportCsv(view, separatorOf(flags)));
  else terminal.out(reportText(view, time));
  const { warning } = street;
  if (warning !== null)
    terminal.error(`edso: ${warning.says} Set prices with \`edso tariff set\`. (${warning.code})\n`);
}

function mixTable(mix: StreetReportView["mix"]): readonly string[] {
  if (mix.length === 0) return ["  no energy was sold or supplied"];
  return textTable(
    ["  sold, fed in or supplied", "Wh", "share", "target"],
    mix.map(({ fuel, wh, permille, targetPermille }) => [
      `  ${fuel}`,
      String(wh),
      percent(permille),
      targetPermille === null ? "" : percent(targetPermille),
    ]),
    ["left", "right", "right", "right"],
  );
}

function percent(permille: number): string {
  return `${Math.floor(permille / 10)}.${permille % 10} %`;
}
