/** `edso estimate`: shows what each home would have paid with and without a street, from past meter data. */
import { existsSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { Command, Option } from "commander";
import type { EstimateView } from "../../api/printed/estimate.ts";
import type { Basis } from "../../app/estimate/caveats.ts";
import { estimateViewOf } from "../../app/estimate/estimateView.ts";
import { type Home, homesOf, type NamedFile } from "../../app/estimate/meterData/homes.ts";
import type { Span } from "../../app/estimate/meterData/series.ts";
import { periodOf } from "../../app/estimate/period.ts";
import { reportHtml } from "../../app/estimate/report/reportHtml.ts";
import { type Street, settleHomes, type Tallies } from "../../app/estimate/settleHomes.ts";
import { defaultAgreement, type Registration } from "../../app/estimate/settleUnderScheme.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { readAgreement } from "../../app/operator/schemes/readAgreement.ts";
import { SCHEME_NAMES, SCHEMES, type SchemeName } from "../../app/operator/schemes/schemes.ts";
import { compilePolicy } from "../../app/prices/compilePolicy.ts";
import { dateAt, firstOfDate, laterDate } from "../../input/calendar.ts";
import { LocalTime, machineTimeZone } from "../../input/localTime.ts";
import { timeIn } from "../../input/typedTime.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { print } from "../shared/terminal/print.ts";
import { type Display, withProgress } from "../shared/terminal/progress.ts";
import { type DataFlags, readFiles, readOptionsOf, timeZoneOption, withDataOptions } from "./dataOptions.ts";
import { estimateText } from "./estimateText.ts";
import { type PriceFlags, type Prices, pricesOf, withPriceOptions } from "./priceOptions.ts";

type Flags = PriceFlags &
  DataFlags &
  Partial<Record<"timeZone" | "from" | "to" | "out" | "shares", string>> & {
    readonly json?: boolean;
    readonly scheme?: SchemeName;
  };

export function estimateCommand(dependencies: BaseDependencies): Command {
  const command = new Command()
    .argument(
      "<file...>",
      "meter data as CSV, in a format from docs/reference/meter-data.md; write NAME=FILE to name a home or to join its files",
    )
    .option("--from <day>", "first day, such as 2026-01-01 (default: the first that all homes cover)")
    .option("--to <day>", "last day (default: the last that all homes cover)")
    .option(
      "--time-zone <zone>",
      "the street's time zone (default: the policy's, the scheme's, the utility's, or this computer's)",
    )
    .addOption(
      new Option(
        "--scheme <country>",
        "share as this country's grid operator would (default: a street's own market)",
      ).choices(SCHEME_NAMES),
    )
    .option(
      "--shares <file>",
      "fixed shares or participation factors for the scheme; see docs/reference/schemes.md",
    )
    .option("--out <file>", "also write a report with charts, as one HTML file")
    .option("--json", "print the result as JSON");
  return withDataOptions(withPriceOptions(command)).action(async (args: readonly string[], flags: Flags) => {
    const { out } = flags;
    if (flags.shares !== undefined && flags.scheme === undefined)
      throw usageError("--shares needs a scheme", `add --scheme with one of ${SCHEME_NAMES.join(", ")}`);
    // Reading and settling can take a minute, so this is checked first.
    if (out !== undefined && existsSync(out)) throw new AppError("CLI_FILE_EXISTS", { path: out });
    const view = await estimate(args, flags, dependencies);
    if (out !== undefined) await writeNewFile(out, reportHtml(view));
    print(
      flags,
      dependencies,
      view,
      () => `${estimateText(view)}${out === undefined ? "" : `wrote ${escapeControls(out)}\n`}`,
    );
  });
}

async function estimate(
  args: readonly string[],
  flags: Flags,
  { terminal, env }: BaseDependencies,
): Promise<EstimateView> {
  const scheme = flags.scheme === undefined ? null : SCHEMES[flags.scheme];
  const prices = pricesOf(flags, scheme);
  const intervalMs = prices.file.intervalSeconds * 1_000;
  const { from, to } = chosenDays(flags);
  const usualZone = prices.policyPath === null ? scheme?.timeZone : prices.file.timeZone;
  const givenZone = flags.timeZone === undefined ? usualZone : timeZoneOption("--time-zone", flags.timeZone);
  const named = await readFiles(
    args,
    readOptionsOf(flags, intervalMs, givenZone ?? machineTimeZone(env)),
    terminal,
  );
  const time = new LocalTime(givenZone ?? utilityZone(named) ?? machineTimeZone(env));
  const timeText = (interval: number) => time.textOf(interval * intervalMs).slice(0, 16);
  const { homes, assumptions } = homesOf(named, intervalMs, timeText);
  const startOf = (day: string | undefined, later: number) =>
    day === undefined ? undefined : firstOfDate(time, laterDate(day, later), intervalMs);
  const { period, warnings } = periodOf(
    homes,
    { from: startOf(from, 0), to: startOf(to, 1) },
    intervalMs,
    timeText,
  );
  const basis: Basis = {
    homes,
    period,
    intervalMs,
    time,
    policies: policiesFor(prices, period, time),
    networkCharge: prices.networkCharge,
    registration: await registrationOf(flags, homes),
    files: named.map(({ file }) => file),
    prices: prices.file,
    policyPath: prices.policyPath,
  };
  const context = {
    currency: prices.currency,
    timeText,
    assumptions,
    warnings: [...prices.warnings, ...warnings],
  };
  return estimateViewOf(basis, await settleWithProgress(basis, terminal), context);
}

async function registrationOf(
  { scheme: name, shares: path }: Flags,
  homes: readonly Home[],
): Promise<Registration | null> {
  if (name === undefined) return null;
  if (path === undefined) return { name, path: null, agreement: defaultAgreement(name, homes) };
  return {
    name,
    path,
    agreement: await readAgreement(
      path,
      SCHEMES[name],
      homes.map((home) => home.name),
    ),
  };
}

function dayOption(option: string, text: string | undefined): string | undefined {
  if (text === undefined) return undefined;
  const day = timeIn(["day"], text)?.date;
  if (day !== undefined && day >= "1990" && day < "2100") return day;
  throw usageError(`invalid ${option} ${JSON.stringify(text)}`, "use a day such as 2026-01-31");
}

/** Returns the time zone of the first utility's download. Brisbane keeps the time of NEM12 files all year. */
function utilityZone(named: readonly NamedFile[]): string | undefined {
  const file = named.find(({ file: { format } }) => format !== "plain" && format !== "named")?.file;
  if (file?.format === "nem12") return "Australia/Brisbane";
  return file?.timeZone?.includes("/") ? file.timeZone : undefined;
}

/** Compiles the prices for the days of the period, in place of the policy's own dates. */
function policiesFor({ file }: Prices, period: Span, time: LocalTime): Street["policies"] {
  const dayOf = (interval: number) => dateAt(time, interval * file.intervalSeconds * 1_000);
  const days = { from: laterDate(dayOf(period.from), -1), to: laterDate(dayOf(period.to), 1) };
  return compilePolicy({ ...file, ...days, timeZone: time.zone });
}

function settleWithProgress(street: Street, terminal: Display): Promise<Tallies> {
  const task = { label: "Settling", total: street.period.to - street.period.from, unit: "intervals" };
  return withProgress(terminal, task, async (report) => {
    for (const steps = settleHomes(street); ;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      report(step.value);
      // The process handles Ctrl-C only between turns of the event loop.
      await nextTurn();
    }
  });
}

function chosenDays(flags: Flags): Readonly<Record<"from" | "to", string | undefined>> {
  const from = dayOption("--from", flags.from);
  const to = dayOption("--to", flags.to);
  if (from !== undefined && to !== undefined && to < from)
    throw usageError("--to is before --from", "swap the two days");
  return { from, to };
}
