/**
 * `edso site demo`: settles the history of a fictional building, then runs its gateway on simulated meters.
 */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { Command } from "commander";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { DEFAULT_PAGE_PORT } from "../../config/settings/pageSchema.ts";
import { OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { readTenants } from "../../config/stored/tenantsFile.ts";
import { showShortCode } from "../../core/membership/shortCode.ts";
import { HOUR_MS } from "../../core/units.ts";
import { DemoError, DemoGateways, type GatewayExit } from "../../demo/street/gateways.ts";
import { commandLineOf } from "../../demo/street/report.ts";
import { prepareDataDirectory } from "../../demo/street/setup.ts";
import { machineTimeZone } from "../../input/localTime.ts";
import { billCommand } from "../accounts/bill.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { wholeNumber } from "../shared/options/values.ts";
import { wrapped } from "../shared/terminal/text.ts";

type Flags = {
  readonly points: string;
  readonly days: string;
  readonly data?: string;
  readonly hourly?: boolean;
  readonly live: boolean;
};

/**
 * The allowed number of flats. The main meter, the solar plant and the stairwell are additional metering
 * points.
 */
const FLATS = { least: 2, most: 60 } as const;
const DAYS = { least: 2, most: 366 } as const;

export function siteDemoCommand(dependencies: CliDependencies): Command {
  return new Command("demo")
    .description("run a demo building with a history and simulated meters")
    .option("--points <number>", `number of flats, ${FLATS.least} to ${FLATS.most}`, "24")
    .option("--days <number>", "days of history to simulate; 365 for a year", "30")
    .option("--hourly", "use hourly instead of 15-minute intervals, which is a quarter of the work")
    .option("--data <dir>", "empty data directory (default: a temporary directory, which is kept)")
    .option("--no-live", "exit once the history is settled")
    .action((flags: Flags) => demo(flags, dependencies));
}

async function demo(flags: Flags, dependencies: CliDependencies): Promise<void> {
  const { terminal, env } = dependencies;
  const flats = wholeNumber("--points", flags.points, FLATS.least, FLATS.most);
  const days = wholeNumber("--days", flags.days, DAYS.least, DAYS.most);
  const data = await prepareDataDirectory(flags.data ?? null);
  terminal.out(
    wrapped(
      `Simulating the last ${days} days of a building with ${flats} flats and rooftop solar in ${data}\n\n`,
      terminal.columns,
    ),
  );
  const site = await dependencies.createDemoSite({
    dataDirectory: data,
    flats,
    days,
    intervalMs: flags.hourly ? HOUR_MS : HOUR_MS / 4,
    timeZone: machineTimeZone(env),
    report: (line) => terminal.out(wrapped(`${line}\n`, terminal.columns)),
  });
  const billArguments = ["--all", "--from", site.from, "--to", site.to, "--data", data];
  terminal.out("\n");
  await billCommand(dependencies).parseAsync([...billArguments, "--draft", "--out", join(data, "drafts")], {
    from: "user",
  });
  if (!flags.live) return;
  terminal.out(
    `To issue these bills: ${commandLineOf(process.argv[1] ?? "", process.cwd())} bill ${billArguments.join(" ")} --out ${join(data, "bills")}\n\n`,
  );
  const lines = await site.startLines();
  await live(data, dependencies).finally(() => Promise.all(lines.map((line) => line.stop())));
}

async function live(data: string, dependencies: CliDependencies): Promise<void> {
  const { terminal } = dependencies;
  const configFile = join(data, CONFIG_FILE_NAME);
  const ended = Promise.withResolvers<GatewayExit | null>();
  const gateways = new DemoGateways({ onDeath: ended.resolve, onLine: () => {} });
  const code = await new OwnerFiles(data, randomBytes).newCode();
  const [tenant] = Object.entries(await readTenants(data));
  const page = await dependencies.offerPage({
    configFile,
    port: DEFAULT_PAGE_PORT,
    isLoopback: true,
    logLevel: null,
  });
  const unlisten = terminal.onSignal(() => ended.resolve(null));
  const args = [...process.execArgv, process.argv[1] ?? "", "start", "--config", configFile, "--no-page"];
  gateways.start({ name: "gateway", executable: process.execPath, args }, dependencies.env);
  if (page.url !== null && tenant?.[1] !== undefined)
    terminal.out(
      `Web UI: ${page.url}/site\n  as a tenant     account ${tenant[0]}, code ${showShortCode(tenant[1].code)}\n  as the manager  owner code ${code}, and a password of your choice\n`,
    );
  terminal.out("The gateway now reads the meters every interval. Press Ctrl-C to stop.\n");
  const death = await ended.promise;
  await Promise.all([gateways.stop(), page.stop()]);
  unlisten();
  if (death !== null) throw new DemoError("DEMO_GATEWAY_FAILED", { why: death.tail.join(" ") });
}
