/** `edso region serve`: runs the service until SIGINT or SIGTERM. */
import { once } from "node:events";
import { Command } from "commander";
import { openLogger } from "../../adapters/log/pinoLogger.ts";
import { systemd } from "../../adapters/systemd/systemd.ts";
import type { Logger } from "../../ports/logger.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import type { TlsFiles } from "../http/listener.ts";
import { RegionError } from "../regionError.ts";
import { type Service, startService } from "../service/startService.ts";
import { dataDirectoryOf, directoryBusy, existingStorage, type Storage } from "./dataDirectory.ts";
import { lockDirectory } from "./directoryLock.ts";
import { operatorApp } from "./operatorApp.ts";
import {
  readTls,
  type ServeFlags,
  type ServeSettings,
  serveSettings,
  type TlsPaths,
  unknownVariables,
  withServeOptions,
} from "./serveSettings.ts";
import { type DataFlags, withDataOption } from "./storageOptions.ts";

/** A database that does not answer must not keep the process from ending. Unfinished transactions are rolled back. */
const STOP_LIMIT_MS = 30_000;
/** @source sysexits(3), EX_TEMPFAIL */
const EXIT_STOP_LATE = 75;

export function serveCommand(dependencies: RegionDependencies): Command {
  return withServeOptions(withDataOption(new Command())).action(async (flags: DataFlags & ServeFlags) => {
    const { env, terminal } = dependencies;
    const settings = serveSettings(flags, env);
    const storage = await existingStorage(dataDirectoryOf(flags, env), env);
    const log = openLogger({
      level: settings.logLevel,
      ...(dependencies.writeLog && { write: dependencies.writeLog }),
    });
    for (const variable of unknownVariables(env)) log.warn("region.setting.unknown", { variable });
    const stopping = new AbortController();
    const stopRequested = once(stopping.signal, "abort");
    const starting = start(settings, storage, log, dependencies);
    const stopListening = terminal.onSignal((signal) => {
      if (signal === "SIGHUP")
        void starting.then(
          (service) => reload(service, settings, log, dependencies),
          () => {},
        );
      else stopping.abort(signal);
    });
    try {
      const service = await starting;
      log.info("region.started", { version: dependencies.version });
      const stopNotifying = notifySystemd(dependencies);
      await stopRequested;
      log.info("region.stopping", { signal: stopping.signal.reason });
      stopNotifying();
      await stopInTime(service, log, dependencies);
    } finally {
      stopListening();
    }
  });
}

/** Starts the service. With the embedded database, it also takes the lock and serves the operator's commands. */
async function start(
  { tlsPaths, address, proxies, metricsAddress }: ServeSettings,
  { directory, isEmbedded, open }: Storage,
  log: Logger,
  { now }: RegionDependencies,
): Promise<Service> {
  const tls = tlsPaths === null ? undefined : await loadTls(tlsPaths, log, now());
  const run = () => startService({ openDatabase: open, log, now, address, tls, proxies, metricsAddress });
  if (!isEmbedded) return run();
  let service: Service | null = null;
  const operator = operatorApp(() => {
    if (service === null) throw new RegionError("REGION_STARTING");
    return service.region();
  });
  const lock = await lockDirectory(directory, (request) => operator.fetch(request));
  try {
    if (lock.holder !== null) throw directoryBusy(directory);
    service = await run();
  } catch (failure) {
    await lock.release();
    throw failure;
  }
  const { stop } = service;
  return { ...service, stop: () => stop().finally(lock.release) };
}

async function loadTls(paths: TlsPaths, log: Logger, nowMs: number): Promise<TlsFiles> {
  const { files, validUntilMs } = await readTls(paths);
  const fields = { validUntil: new Date(validUntilMs).toISOString() };
  if (validUntilMs < nowMs) log.warn("region.tls.expired", fields);
  else log.info("region.tls.loaded", fields);
  return files;
}

/** If the new files are invalid, the service keeps its certificate. */
async function reload(
  service: Service,
  { tlsPaths }: ServeSettings,
  log: Logger,
  { now }: RegionDependencies,
): Promise<void> {
  if (tlsPaths === null) return log.warn("region.tls.none");
  try {
    service.useCertificate(await loadTls(tlsPaths, log, now()));
  } catch (failure) {
    log.error("region.tls.refused", failure);
  }
}

/** Reports the start, feeds the watchdog, and returns the function that stops feeding it. */
function notifySystemd({ env }: RegionDependencies): () => void {
  const manager = systemd(env, process.pid);
  manager.notify({ isReady: true });
  const { silenceMs } = manager;
  const beats =
    silenceMs === null ? undefined : setInterval(() => manager.notify({ isAlive: true }), silenceMs / 4);
  return () => clearInterval(beats);
}

async function stopInTime(service: Service, log: Logger, { terminal }: RegionDependencies): Promise<void> {
  const late = setTimeout(() => {
    log.warn("region.stop.late", { limitMs: STOP_LIMIT_MS });
    terminal.exitNow(EXIT_STOP_LATE);
  }, STOP_LIMIT_MS);
  await service.stop().finally(() => clearTimeout(late));
  log.info("region.stopped");
}
