/** Starts a whole regional service. */
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Database } from "../database/database.ts";
import { migrate } from "../database/migrate.ts";
import { regionApp } from "../http/app.ts";
import { connectionOf } from "../http/connection.ts";
import { listen, type TlsFiles } from "../http/listener.ts";
import type { Region } from "../region.ts";
import { type Job, repeatJob } from "./job.ts";
import { JOBS } from "./jobs.ts";
import { storedSettings } from "./storedSettings.ts";

export type ServicePlan = {
  /** Opens a database in which a region has been created. The service closes it. */
  readonly openDatabase: () => Promise<Database>;
  readonly log: Logger;
  /** The default is any free port on 127.0.0.1. */
  readonly address?: { readonly host: string; readonly port: number };
  readonly tls?: TlsFiles | undefined;
  readonly now?: () => number;
  readonly jobs?: readonly Job[];
};

export type Service = {
  readonly url: string;
  /** Returns the open region. It throws the cause while the database is not available. */
  region(): Region;
  stop(): Promise<void>;
};

/** Starts the service, and resolves when it listens. */
export async function startService(plan: ServicePlan): Promise<Service> {
  const { log, tls, now = Date.now, jobs = JOBS, address = { host: "127.0.0.1", port: 0 } } = plan;
  const database = await plan.openDatabase();
  await migrate(database);
  const region = {
    settings: await storedSettings(database),
    database,
    verify: nodeVerifier().verify,
    now,
    log,
  };
  const app = regionApp(region);
  const listener = await listen(
    address,
    (request, { socket }) => {
      const peer = { address: socket.remoteAddress ?? "", isHttps: tls !== undefined, forwardedFor: null };
      return app.fetch(request, connectionOf(peer, null));
    },
    tls,
  );
  const stopping = new AbortController();
  const running = jobs.map((job) =>
    repeatJob(job, region, stopping.signal, (failure) => {
      if (failure !== null) log.error("region.job.failed", failure, { job: job.name });
    }),
  );
  const stop = async (): Promise<void> => {
    stopping.abort();
    await Promise.all([listener.close(), ...running]);
    await database.close();
  };
  return { url: listener.url, region: () => region, stop };
}
