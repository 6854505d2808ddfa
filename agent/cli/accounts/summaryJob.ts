/** `edso site accounts --summary-job`: writes the missing daily summaries for the running agent. */

import { setTimeout as sleep } from "node:timers/promises";
import { Bookkeeper, siteTariff } from "../../app/accounts/site/bookkeeper.ts";
import { agentSource } from "../../app/ledger/source.ts";
import { readBillSettings } from "../../config/policy/billSettings.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readOwnStreet } from "../../config/stored/directoryFiles.ts";
import { dateAt, periodOfDate } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentOf, placesOf } from "../shared/options/gatewayOption.ts";

/**
 * Prints the number of days that it has written, and the interval at which the unfinished day ends. It reads only
 * through the agent, because an open store would keep a restarting agent from starting.
 */
export async function runSummaryJob(flags: GatewayFlags, dependencies: CliDependencies): Promise<void> {
  const places = placesOf(flags, dependencies);
  const { dataDirectory } = places;
  const context = await readOwnStreet(places, dependencies.verify);
  const source = agentSource(agentOf(flags, dependencies));
  const { timeZone } = readBillSettings(dataDirectory, dependencies.env, await siteTariff(source, context));
  const time = new LocalTime(timeZone);
  const { intervalMs } = context.genesis;
  const onWriteError = (error: unknown) => {
    throw error;
  };
  let days = 0;
  let cpu = process.cpuUsage();
  const { state } = await new Bookkeeper(source, { context, dataDirectory, time, onWriteError }).read(() => {
    const { user, system } = process.cpuUsage(cpu);
    [days, cpu] = [days + 1, process.cpuUsage()];
    // A pause as long as the work leaves at least half of a single core to the agent and the web UI.
    return sleep((user + system) / 1000);
  });
  const today = periodOfDate(time, dateAt(time, (state.nextInterval - 1) * intervalMs), intervalMs);
  dependencies.terminal.out(`${JSON.stringify({ days, dayEnd: today.to })}\n`);
}
