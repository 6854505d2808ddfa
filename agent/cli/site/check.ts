/**
 * `edso site check`: checks that every meter responds, has the expected serial number, and is wired to its
 * own metering point.
 */

import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import { sampleOf, withBorrowedLines } from "../../app/meters/lines.ts";
import { differenceWarnings } from "../../app/site/differenceWarnings.ts";
import type { PolledMeter } from "../../app/site/meteringPointList.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { type MeterOnLine, meteringPointMeters } from "../../config/settings/meteringPointsInConfig.ts";
import type { MeterConfig } from "../../config/settings/schema.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { labelOf } from "../../core/membership/label.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { wholeNumber } from "../shared/options/values.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { busTimingText, pollMeters, pollTable, throwIfFaulty } from "./pollMeters.ts";

type Flags = GatewayFlags & { readonly loadWatts?: string };

/**
 * The fraction of a known load by which a meter's power must rise. It is below 1 because the flat's other
 * loads switch on and off during the test.
 */
const MIN_RISE_FRACTION = 1 / 2;

export function siteCheckCommand(dependencies: MeterDependencies): Command {
  return withGateway(new Command("check"))
    .description("read every meter of the site and detect swapped meters")
    .argument("[points...]", "metering points to test with the load (default: all with a consumption meter)")
    .option(
      "--load-watts <W>",
      "check the wiring with a known load, such as a kettle, switched on at each point in turn",
    )
    .action((names: readonly string[], flags: Flags) => check(names.map(labelOf), flags, dependencies));
}

async function check(names: readonly string[], flags: Flags, dependencies: MeterDependencies): Promise<void> {
  const { terminal } = dependencies;
  const config = configOf(flags, dependencies);
  const meters = meteringPointMeters(config);
  const loadW =
    flags.loadWatts === undefined ? null : wholeNumber("--load-watts", flags.loadWatts, 100, 100_000);
  const unknown = names.find((name) => !meters.some(({ meter }) => meter.point === name));
  if (meters.length === 0 || unknown !== undefined)
    throw usageError(
      `the site has no metering point ${unknown ?? "yet"}`,
      "enrol metering points with `edso site import`",
    );
  if (names.length > 0 && loadW === null)
    throw usageError("testing individual metering points needs a known load", "add --load-watts");
  const { genesis } = await readGenesisFile(config.genesisFile, dependencies.verify);
  // Polling is paused for only one round of reads at a time, because a walk through the building takes longer
  // than an interval.
  const look = () =>
    withBorrowedLines(
      config.lines.map(({ port }) => port),
      flags,
      dependencies,
      () => pollMeters(meters, config, dependencies),
    );
  const polled = await look();
  terminal.out(pollTable(polled, config));
  terminal.out(wrapped(busTimingText(polled, config, genesis.intervalMs), terminal.columns));
  throwIfFaulty(polled);
  for (const warning of differenceWarnings(polled)) terminal.out(wrapped(`${warning}\n`, terminal.columns));
  if (loadW === null)
    return terminal.out(
      wrapped(
        `all ${polled.length} meters respond\nnext: to check that each meter is wired to its own flat, run this again with --load-watts 2000 and a kettle\n`,
        terminal.columns,
      ),
    );
  const wanted = meters.filter(({ meter }) =>
    names.length === 0 ? meter.role === "consumption" : names.includes(meter.point ?? ""),
  );
  await testWithLoad(wanted, { loadW, called: polled, look }, terminal);
}

/**
 * Asks the user to switch the load on at each metering point in turn. Each round of reads is compared with
 * the previous one, in which the load was elsewhere.
 */
async function testWithLoad(
  wanted: readonly MeterOnLine[],
  {
    loadW,
    called: polled,
    look,
  }: {
    readonly loadW: number;
    readonly called: readonly PolledMeter[];
    look(): Promise<readonly PolledMeter[]>;
  },
  terminal: Terminal,
): Promise<void> {
  const findings = [];
  let before = polled;
  for (const { meter } of wanted) {
    await terminal.ask(
      `Switch on the ${loadW} W load in ${meter.point} only, wait 10 seconds, then press Enter. `,
      "shown",
    );
    const after = await look();
    const fault = loadFault(meter, before, after, loadW);
    terminal.out(`${meter.point}: ${fault ?? "its meter measures the load"}\n`);
    findings.push({ meter, fault });
    before = after;
  }
  throwIfFaulty(findings);
}

function loadFault(
  { point }: MeterConfig,
  before: readonly PolledMeter[],
  after: readonly PolledMeter[],
  loadW: number,
): string | null {
  const powerW = (one: PolledMeter | undefined) =>
    (one?.readOut && sampleOf(one.readOut).activePowerW) ?? Number.NaN;
  const risen = after
    .filter((one, place) => powerW(one) - powerW(before[place]) >= MIN_RISE_FRACTION * loadW)
    .map(({ meter }) => meter.point);
  if (risen.includes(point)) return null;
  const others = risen.filter((name) => name !== MAIN_NAME);
  return others.length === 0
    ? "no sub-meter measures the load"
    : `the load appears on the meter of ${others.join(" or ")}`;
}
