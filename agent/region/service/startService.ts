/** Starts a whole regional service: its listeners, its database and its background jobs. */
import type { BlockList } from "node:net";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Database } from "../database/database.ts";
import { EXCHANGE_JOB } from "../exchange/settleExchange.ts";
import { regionApp } from "../http/app.ts";
import { connectionOf } from "../http/connection.ts";
import { type Handler, type Listener, listen, type TlsFiles } from "../http/listener.ts";
import { maintainPartitions } from "../ingest/partitions.ts";
import type { Region } from "../region.ts";
import { SUMS_JOB } from "../reports/sums/recompute.ts";
import { EMBEDDED_MAINTENANCE } from "./embeddedMaintenance.ts";
import { frontApp, type RunningRegion } from "./frontApp.ts";
import { type Job, repeatJob } from "./job.ts";
import { RegionMetrics } from "./metrics.ts";
import { codeOf, RegionSupervisor } from "./regionSupervisor.ts";

/** The background jobs of the service. */
// biome-ignore format: a line a job
const JOBS: readonly Job[] = [
  EMBEDDED_MAINTENANCE,
  { name: "partitions", everyMs: 3_600_000, run: maintainPartitions },
  SUMS_JOB,
  EXCHANGE_JOB,
];

export type TcpAddress = { readonly host: string; readonly port: number };

export type ServicePlan = {
  /** Opens a database in which a region has been created. It is called again after a failure. The service closes it. */
  readonly openDatabase: () => Promise<Database>;
  readonly log: Logger;
  /** The default is any free port on 127.0.0.1. */
  readonly address?: TcpAddress;
  readonly tls?: TlsFiles | undefined;
  /** The reverse proxies whose `X-Forwarded-For` is believed. */
  readonly proxies?: BlockList | null;
  /** Where `/metrics` is served, over plain HTTP. By default it is not served. */
  readonly metricsAddress?: TcpAddress | undefined;
  readonly now?: () => number;
  readonly jobs?: readonly Job[];
};

export type Service = {
  readonly url: string;
  readonly metricsUrl: string | null;
  /** Returns the open region. While there is none, it throws the cause. */
  region(): Region;
  useCertificate(tls: TlsFiles): void;
  /** Finishes the running requests and jobs, and closes the database. */
  stop(): Promise<void>;
};

/**
 * Starts the service. It resolves after the first attempt to open the database, and keeps trying if that failed.
 *
 * @throws RegionError `REGION_LISTEN_FAILED`
 */
export async function startService(plan: ServicePlan): Promise<Service> {
  const { openDatabase, log, now = Date.now, jobs = JOBS } = plan;
  const metrics = new RegionMetrics(jobs.map(({ name }) => name));
  const start = (region: Region) => runOn(region, jobs, metrics);
  const supervisor = new RegionSupervisor({ openDatabase, log, now, verify: nodeVerifier().verify, start });
  const main = await listenForClients(plan, supervisor, metrics);
  const scraped = await listenForScrapes(plan, supervisor, metrics).catch(async (error) => {
    await main.close();
    throw error;
  });
  const metricsUrl = scraped && `${scraped.url}/metrics`;
  log.info("region.listening", { url: main.url, metricsUrl });
  await supervisor.start();
  return {
    url: main.url,
    metricsUrl,
    region: () => supervisor.current().region,
    useCertificate: main.useCertificate,
    stop: async () => {
      await Promise.all([main.close(), scraped?.close()]);
      await supervisor.stop();
    },
  };
}

function runOn(region: Region, jobs: readonly Job[], metrics: RegionMetrics): RunningRegion {
  const app = regionApp(region, { onServed: (served) => metrics.served(served) });
  const stopping = new AbortController();
  const running = jobs.map((job) => {
    let lastCode: string | null = null;
    return repeatJob(job, region, stopping.signal, (failure) => {
      metrics.jobRan(job.name, failure === null, region.now());
      // An outage would otherwise repeat the same line every few seconds.
      if (failure !== null && codeOf(failure) !== lastCode)
        region.log.error("region.job.failed", failure, { job: job.name });
      lastCode = codeOf(failure);
    });
  });
  const stop = async (): Promise<void> => {
    stopping.abort();
    await Promise.all(running);
  };
  return { app, stop };
}

function listenForClients(
  { address = { host: "127.0.0.1", port: 0 }, tls, proxies = null }: ServicePlan,
  supervisor: RegionSupervisor<RunningRegion>,
  metrics: RegionMetrics,
): Promise<Listener> {
  const app = frontApp(supervisor, metrics);
  const handle: Handler = (request, { socket }) => {
    const forwardedFor = request.headers.get("x-forwarded-for");
    const peer = { address: socket.remoteAddress ?? "", isHttps: tls !== undefined, forwardedFor };
    return app.fetch(request, connectionOf(peer, proxies));
  };
  return listen(address, handle, tls);
}

async function listenForScrapes(
  { metricsAddress }: ServicePlan,
  supervisor: RegionSupervisor<RunningRegion>,
  metrics: RegionMetrics,
): Promise<Listener | null> {
  if (metricsAddress === undefined) return null;
  metrics.includeProcess();
  return listen(metricsAddress, async ({ url }) => {
    if (new URL(url).pathname !== "/metrics")
      return new Response("The metrics are at /metrics.\n", { status: 404 });
    return metrics.response((await supervisor.failure()) === null ? supervisor.current().region : null);
  });
}
