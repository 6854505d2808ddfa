/** `edso region demo`: runs a service with simulated streets. Its database is in memory, and it leaves nothing behind. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { openLogger } from "../../adapters/log/pinoLogger.ts";
import { createKeys } from "../../adapters/signer/keyFiles.ts";
import { randomNonceSigner } from "../../adapters/signer/randomNonceSigner.ts";
import { usageError } from "../../app/failures/appError.ts";
import { wholeNumber } from "../../cli/shared/options/values.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { pause, untilInterrupted } from "../../cli/shared/terminal/terminal.ts";
import { LocalTime } from "../../input/localTime.ts";
import { timeIn } from "../../input/typedTime.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import type { Database } from "../database/database.ts";
import { openPglite } from "../database/pglite.ts";
import { addLogin } from "../logins/logins.ts";
import { type Region, ROLES, type Role } from "../region.ts";
import { dayAt } from "../reports/days.ts";
import { type Service, startService } from "../service/startService.ts";
import { createRegion } from "../service/storedSettings.ts";
import { firstDayOf, LEAST_DAYS, playHistory } from "./demoHistory.ts";
import { DemoRegion, demoLogin } from "./demoRegion.ts";
import { DEMO_SETTINGS } from "./demoStreets.ts";
import { type DemoSummary, summaryOf, summaryText } from "./demoSummary.ts";

/** The database is in memory, and a longer history takes minutes to play. */
const MOST_DAYS = 92;
/** The streets upload more often than real ones, so that a user soon sees them fetch what was signed. */
const UPLOAD_EVERY_MS = 15_000;
/** The status with which shells report Ctrl-C. It tells a script that `--no-live` has printed no summary. */
const EXIT_INTERRUPTED = 130;

type Flags = {
  readonly port: string;
  readonly days?: string;
  readonly at?: string;
  readonly live: boolean;
  readonly json?: boolean;
};
type DemoOptions = { readonly port: number; readonly days: number | null; readonly aheadMs: number };
type DemoRun = Pick<DemoOptions, "days"> & {
  readonly service: Service;
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Holds the service's clock at a time. Null lets it run again. */
  readonly setClock: (nowMs: number | null) => void;
};

/** How to reach the running demo. The directory has each role's keys in `ROLE/` and its token in `ROLE.token`. */
type Access = {
  readonly url: string;
  readonly directory: string;
  readonly tokens: Readonly<Record<Role, string>>;
};

/** What `--json` prints. `access` is null with `--no-live`. */
export type DemoView = DemoSummary & { readonly access: Access | null };

export function demoCommand(dependencies: RegionDependencies): Command {
  return new Command()
    .option("--port <port>", "port on 127.0.0.1; 0 takes a free one", "0")
    .option(
      "--days <count>",
      `days of history, from ${LEAST_DAYS} to ${MOST_DAYS} (default: three to five weeks)`,
    )
    .option(
      "--at <time>",
      `set the demo's clock to this time in ${DEMO_SETTINGS.timeZone}, such as "2027-04-28 14:00"`,
    )
    .option("--no-live", "print the summary and exit")
    .option("--json", "print the summary as JSON")
    .action((flags: Flags) => serveDemo(flags, dependencies));
}

async function serveDemo(flags: Flags, dependencies: RegionDependencies): Promise<void> {
  const { terminal } = dependencies;
  const { port, days, aheadMs } = optionsOf(flags, dependencies.now());
  let playedMs: number | null = null;
  const now = () => playedMs ?? dependencies.now() + aheadMs;
  const setClock = (nowMs: number | null) => {
    playedMs = nowMs;
  };
  const log = openLogger({ level: "error", write: (line) => terminal.error(line) });
  // The service listens before it opens the database, so a taken port is reported at once.
  const openDatabase = () => {
    if (flags.json !== true) terminal.error("Simulating the streets' history. This takes about a minute.\n");
    return emptyDatabase();
  };
  // PGlite blocks the process for seconds while it starts. Without a listener, Ctrl-C still ends the process at once.
  const service = await startService({ openDatabase, log, now, address: { host: "127.0.0.1", port } });
  const isCutShort = await untilInterrupted(terminal, async (signal) => {
    const directory = await mkdtemp(join(tmpdir(), "edso-region-demo-"));
    try {
      await runStreets(flags, dependencies, { service, days, directory, signal, setClock });
      return false;
    } catch (error) {
      if (error !== signal.reason) throw error;
      return true;
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  }).finally(() => service.stop());
  if (isCutShort && !flags.live) terminal.exitNow(EXIT_INTERRUPTED);
}

async function runStreets(
  flags: Flags,
  dependencies: RegionDependencies,
  { service, days, directory, signal, setClock }: DemoRun,
): Promise<void> {
  const { statusLine } = dependencies.terminal;
  const region = service.region();
  const parties = await byRole(async (role) =>
    randomNonceSigner((await createKeys(join(directory, role))).ledger),
  );
  const demo = new DemoRegion(region, parties, signal);
  const nowMs = region.now();
  const period = { firstDay: firstDayOf(dayAt(region, nowMs), days), nowMs };
  const showProgress = (share: number) => statusLine?.show(`${Math.floor(share * 100)} %`);
  await playHistory({ region, demo, parties, setClock }, period, signal, showProgress);
  setClock(null);
  statusLine?.clear();
  const access = flags.live
    ? { url: service.url, directory, tokens: await byRole((role) => tokenOf(region, role, directory)) }
    : null;
  print(flags, dependencies, { ...(await summaryOf(region, period.firstDay)), access }, demoText);
  if (flags.live) await keepUploading(demo, signal);
}

async function emptyDatabase(): Promise<Database> {
  const database = await openPglite(null);
  await createRegion(database, DEMO_SETTINGS);
  return database;
}

async function keepUploading(demo: DemoRegion, signal: AbortSignal): Promise<void> {
  for (await pause(UPLOAD_EVERY_MS, signal); !signal.aborted; await pause(UPLOAD_EVERY_MS, signal))
    await demo.upload();
}

function optionsOf({ port, days, at }: Flags, nowMs: number): DemoOptions {
  const start = timeIn(["day", "local"], at ?? "", { time: new LocalTime(DEMO_SETTINGS.timeZone) });
  if (at !== undefined && !start?.date.startsWith("20"))
    throw usageError(
      `invalid --at ${JSON.stringify(at)}`,
      'use a time from 2000 to 2099, such as "2027-04-28 14:00"',
    );
  return {
    port: wholeNumber("--port", port, 0, 65_535),
    days: days === undefined ? null : wholeNumber("--days", days, LEAST_DAYS, MOST_DAYS),
    aheadMs: start === null ? 0 : start.atMs - nowMs,
  };
}

async function tokenOf(region: Region, role: Role, directory: string): Promise<string> {
  const { token } = await addLogin(region, demoLogin(role));
  await writeFile(join(directory, `${role}.token`), `${token}\n`, { mode: 0o600 });
  return token;
}

async function byRole<Value>(make: (role: Role) => Promise<Value>): Promise<Readonly<Record<Role, Value>>> {
  const entries = await Promise.all(ROLES.map(async (role) => [role, await make(role)] as const));
  return Object.fromEntries(entries) as Record<Role, Value>;
}

function demoText({ access, ...summary }: DemoView): string {
  if (access === null) return summaryText(summary);
  const lines = [
    `Open ${access.url} and sign in with the token of a role:`,
    "",
    ...ROLES.map((role) => `${role.padEnd(10)} ${access.tokens[role]}`),
    "",
    `The tokens and the parties' keys are in ${access.directory}`,
    "Ctrl-C stops the demo and deletes its data.",
  ];
  return `${summaryText(summary)}\n${lines.join("\n")}\n`;
}
