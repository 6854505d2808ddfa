/** Connects a running agent to Prometheus, Home Assistant and notifications. Their code is loaded on demand. */
import { resolve } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { CountedBlocks } from "../adapters/homeAssistant/moneyCounter.ts";
import type { GatewayMetrics } from "../adapters/metrics/gatewayMetrics.ts";
import { keepHealthFile } from "../adapters/systemd/healthFile.ts";
import { reportsUrl } from "../adapters/systemd/reportsUrl.ts";
import type { Config } from "../config/settings/schema.ts";
import { MQTT_SENSORS_FILE } from "../config/stored/seriesFiles.ts";
import { intervalStartMs } from "../core/metering/interval.ts";
import { FinalBlocks, type FinalSource } from "../history/finalBlocks.ts";
import { differenceFiles } from "../history/totals/differenceFiles.ts";
import { TotalsError } from "../history/totals/totalsError.ts";
import type { Expose } from "../ports/metrics.ts";
import type { AgentModules } from "../services/agentModules.ts";
import type { Closers } from "../services/base/closers.ts";
import type { StartedAgent } from "../services/startAgent.ts";
import { durableFile } from "./disk.ts";

/** Number of meter polls that may fail before the last value is too old to publish. */
const MISSED_SAMPLES = 3;
/** A generator that charges a battery can exceed the connection's rating, so a register may count this much faster. */
const RATING_MARGIN = 4;

export type Watched = Pick<AgentModules, "clock" | "context" | "logger" | "self"> & {
  readonly agent: StartedAgent;
  readonly metrics: GatewayMetrics;
};

export async function openMetrics(): Promise<GatewayMetrics> {
  return (await import("../adapters/metrics/gatewayMetrics.ts")).gatewayMetrics();
}

/** Starts the metrics, the health file and the health reports, and returns the function that renders `/metrics`. */
export async function startMonitoring(
  { dataDirectory }: Config,
  watched: Watched,
  closers: Closers,
): Promise<Expose> {
  const stopNoting = noteCommits(watched);
  closers.push(async () => stopNoting());

  // systemd sets this variable for the service. A gateway that is started by hand has no status.txt, and sends no reports.
  const { RUNTIME_DIRECTORY: directory } = process.env;
  const stopWriting = directory
    ? keepHealthFile(resolve(directory, "health.json"), watched.agent.view, watched)
    : null;
  closers.push(async () => stopWriting?.());

  const url = directory ? await reportsUrl() : null;
  if (url !== null) (await import("./reports.ts")).startReports({ url, dataDirectory }, watched, closers);

  return async (accept) => watched.metrics.expose(await watched.agent.view.status(), accept);
}

/** Starts Home Assistant's sensors and the notifications, as far as they are configured. */
export async function startIntegrations(config: Config, watched: Watched, closers: Closers): Promise<void> {
  await startHomeAssistant(config, watched, closers);
  const { notify } = config;
  if (notify !== undefined)
    (await import("./notifications.ts")).startNotifications({ ...config, notify }, watched, closers);
}

function noteCommits({ agent: { view, ledger }, metrics, clock }: Watched): () => void {
  let term = ledger.state.office?.term;
  return view.onCommit(() => {
    const { office, nextInterval } = ledger.state;
    const endedMs = intervalStartMs(nextInterval, ledger.next.genesis.intervalMs);
    metrics.noteCommit(clock.nowMs() - endedMs, office?.term !== term && office?.mandate.kind === "recall");
    term = office?.term;
  });
}

/** Differences that the agent has not stored yet are computed in small steps, so that no block has to wait. */
function countedBlocks(dataDirectory: string, { agent: { view }, context }: Watched): CountedBlocks {
  const finalBlocks = new FinalBlocks(context);
  const source: FinalSource = {
    block: (at) => view.block(at),
    base: async () => (await view.status()).ledger.base,
    stateAfter: (at) => view.history.stateAfter(at),
    unreadable: (at) => new TotalsError("TOTALS_SOURCE", { height: at }),
    differences: differenceFiles(dataDirectory),
    pace: () => setImmediate(),
  };
  return { block: source.block, complete: (block) => finalBlocks.complete(block, source) };
}

async function startHomeAssistant(
  { mqtt, name, dataDirectory, profile }: Config,
  watched: Watched,
  closers: Closers,
): Promise<void> {
  if (mqtt === undefined) return;
  const { agent, logger, self } = watched;
  const { HomeAssistant } = await import("../adapters/homeAssistant/homeAssistant.ts");
  const { MoneyCounter } = await import("../adapters/homeAssistant/moneyCounter.ts");
  const { EnergySensors } = await import("../adapters/homeAssistant/energySensors.ts");
  const { microgridId, intervalMs, timeLapse } = agent.ledger.next.genesis;
  const inData = (path: string | undefined) => path && resolve(dataDirectory, path);
  const files = { passwordFile: inData(mqtt.passwordFile), caFile: inData(mqtt.caFile) };
  const maxAgeSeconds = MISSED_SAMPLES * (profile.everySeconds || intervalMs / 1000);
  const options = { ...mqtt, ...files, id: `${microgridId}_${name}`, maxAgeSeconds };
  const blocks = countedBlocks(dataDirectory, watched);
  const counter = new MoneyCounter(resolve(dataDirectory, "mqtt-totals.json"), self.id, blocks);
  const ratingW = Math.max(
    ...agent.ledger.next.roster.members.map(({ connectionRatingW }) => connectionRatingW),
  );
  const sensorFile = durableFile(resolve(dataDirectory, MQTT_SENSORS_FILE));
  const sensors = new EnergySensors(sensorFile, RATING_MARGIN * ratingW * timeLapse);
  await sensors.start();
  const homeAssistant = new HomeAssistant(options, { view: agent.view, counter, sensors, logger });
  closers.push(
    () => counter.stop(),
    async () => homeAssistant.stop(),
  );
  await homeAssistant.start();
  agent.integrations.add(homeAssistant);
  closers.push(async () => void agent.integrations.delete(homeAssistant));
  // The status must not be requested while the health check is still reporting its changes.
  const stopRefreshing = agent.view.onHealthChange(() => queueMicrotask(() => homeAssistant.refresh()));
  const stopAdvising = agent.view.surplus.onAdvice((advice) => homeAssistant.noteAdvice(advice));
  closers.push(
    async () => stopRefreshing(),
    async () => stopAdvising(),
  );
}
