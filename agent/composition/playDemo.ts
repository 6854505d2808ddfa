/** Assembles the playable demo. Its gateways and its web UI run in this process, on the demo's clock. */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { agentClient } from "../adapters/http/client.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import type { StreetModules } from "../app/accounts/street/streetAccounts.ts";
import { AgentSettings } from "../app/settings/agentSettings.ts";
import type { MeterDependencies, PlayPlan, RunningPage } from "../cli/shared/dependencies.ts";
import { CONFIG_FILE_NAME } from "../config/settings/configPath.ts";
import { DEFAULT_PAGE_PORT } from "../config/settings/pageSchema.ts";
import { OwnerFiles } from "../config/stored/ownerFiles.ts";
import { bankStatement, issueFirstBills } from "../demo/play/accounts.ts";
import { calendarAt } from "../demo/play/calendar.ts";
import { createStreet, type PlayableStreet, writeHistory } from "../demo/play/history.ts";
import { LiveStreet } from "../demo/play/liveStreet.ts";
import { ADMIN_DIRECTORY } from "../demo/street/setup.ts";
import { isNamedTimeZone, LocalTime, machineTimeZone } from "../input/localTime.ts";
import type { Logger } from "../ports/logger.ts";
import type { SettableClock } from "../ports/settableClock.ts";
import { type Closers, closeAll } from "../services/base/closers.ts";
import { demoRoutes } from "../web/demo/demoRoutes.ts";
import { codeOf } from "../web/pageError.ts";
import { sealAdminKeys } from "./gridAdminKeys.ts";
import { openSite } from "./household.ts";
import { startServer } from "./page.ts";
import { superviseAgent } from "./runGateway.ts";

const LOOPBACK = "127.0.0.1";
const TOKEN_BYTES = 24;

type DemoParts = Readonly<{ street: PlayableStreet; live: LiveStreet; token: string; logger: Logger }>;

/** Runs the demo until `stopping` aborts. The link is its last line of output, so that it stays in view. */
export async function playDemo(
  plan: PlayPlan,
  stopping: AbortSignal,
  dependencies: MeterDependencies,
): Promise<void> {
  const { terminal, env, nowMs } = dependencies;
  const zone = machineTimeZone(env);
  const calendar = calendarAt(new LocalTime(isNamedTimeZone(zone) ? zone : "UTC"), nowMs());
  const street = await createStreet(plan, calendar, dependencies);
  const loggerOf = (name: string) =>
    openLogger({ level: "warn", write: (line) => plan.isVerbose && terminal.error(`${name}: ${line}`) });
  const startAgent = (configFile: string, name: string) => {
    // The user's EDSO_* variables are meant for a real gateway.
    const settings = new AgentSettings(configFile, { ...dependencies, env: {} });
    return superviseAgent(settings, stopping, {
      clock: live.clock,
      logger: live.listenTo(name, loggerOf(name)),
      transportOf: (transport, gateway) =>
        live.network.wrap(name, live.narrator.cheat.wrap(transport, gateway), gateway.context),
    });
  };
  const live: LiveStreet = new LiveStreet(street, startAgent, stopping);
  const closers: Closers = [street.removeSockets, () => live.stop()];
  try {
    terminal.out(`Settling a month for ${plan.gateways} homes. Their data is kept in ${street.dataDir}\n`);
    await writeHistory(street, stopping);
    await live.start();
    await issueFirstBills(await accountsOf(street, live), calendar.billed);
    const token = randomBytes(TOKEN_BYTES).toString("base64url");
    const parts = { street, live, token, logger: loggerOf("web UI") };
    const page = await startDemoPage(parts, dependencies);
    closers.push(page.stop);
    await live.endHistory();
    terminal.out("The street is running. Open this link, and press Ctrl-C here to stop.\n\n");
    terminal.out(`  http://${LOOPBACK}:${page.welcome?.port}/?demo=${token}\n\n`);
    await live.run();
  } catch (error) {
    if (!stopping.aborted) throw error;
  } finally {
    await closeAll(closers);
  }
}

async function accountsOf({ own }: PlayableStreet, { clock }: LiveStreet): Promise<StreetModules> {
  const dataDirectory = own.directory;
  const { ledger, street } = openSite(dataDirectory, join(dataDirectory, CONFIG_FILE_NAME));
  const agent = agentClient(own.socketPath);
  return { ledger, context: await street(), agent, dataDirectory, env: {}, nowMs: clock.nowMs };
}

async function startDemoPage(
  { street, live, token, logger }: DemoParts,
  dependencies: MeterDependencies,
): Promise<RunningPage> {
  const dataDirectory = street.own.directory;
  const routes = demoRoutes({
    token,
    sealedKey: await sealAdminKeys(join(street.dataDir, ADMIN_DIRECTORY, "keys"), token),
    files: new OwnerFiles(dataDirectory, randomBytes),
    street: live,
    bankStatement: async () => bankStatement(await accountsOf(street, live)),
  });
  const clock: SettableClock = {
    nowMs: live.clock.nowMs,
    isSet: async () => true,
    step: async () => "synchronised",
    confirm: async () => {},
  };
  const run = {
    dataDirectory,
    configFile: join(dataDirectory, CONFIG_FILE_NAME),
    address: LOOPBACK,
    lines: [],
  };
  const startOn = (port: number) =>
    startServer({ ...run, port }, dependencies, { clock, logger, demoRoutes: routes });
  return startOn(DEFAULT_PAGE_PORT).catch((error: unknown) =>
    codeOf(error) === "PAGE_PORT_TAKEN" ? startOn(0) : Promise.reject(error),
  );
}
