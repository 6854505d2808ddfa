/** Makes a running agent take changed settings over, within its own process. */
import { isDeepStrictEqual } from "node:util";
import type { AgentSettings } from "../app/settings/agentSettings.ts";
import { restartDelayMs } from "../app/settings/restartDelay.ts";
import { onChangeTick } from "../base/ticks.ts";
import type { Config } from "../config/settings/schema.ts";
import { isAgentError } from "../core/errors.ts";
import type { Cancel, Clock } from "../ports/clock.ts";
import type { Logger } from "../ports/logger.ts";
import { type Closers, closeAll } from "../services/base/closers.ts";
import { isLedgerDamage } from "../services/ledger/ledgerOpening.ts";
import type { RunStart, SupervisorModules } from "../services/supervisor.ts";
import { startIntegrations, type Watched } from "./monitoring.ts";

type Follower = Watched & Pick<RunStart, "onRestart"> & { readonly settings: AgentSettings };

const CHECK_MS = 2_000;
const LOCK_RETRY_MS = 500;
const MAX_LOCK_RETRIES = 120;

/** Returns the function with which the supervisor begins each run. */
export function runsWithSettings(
  settings: AgentSettings,
  open: (config: Config, start: RunStart) => ReturnType<SupervisorModules["begin"]>,
  {
    clock,
    logger,
    stopping,
  }: { readonly clock: Clock; readonly logger: Logger; readonly stopping: AbortSignal },
): SupervisorModules["begin"] {
  const isUnrelated = (error: unknown) => stopping.aborted || isLedgerDamage(error) || isLocked(error);
  let retries = 0;
  return async (start) => {
    for (let left = retries; ; left -= 1)
      try {
        const close = await settings.start((config) => open(config, start), { logger, isUnrelated });
        // Between two runs, the web UI or a command may open the ledger to read it.
        retries = MAX_LOCK_RETRIES;
        return close;
      } catch (error) {
        if (left === 0 || !isLocked(error)) throw error;
        await new Promise<void>((later) => clock.after(LOCK_RETRY_MS, later));
      }
  };
}

/** Starts the integrations. A change that concerns only them restarts only them, and any other ends the run. */
export async function followSettings(config: Config, follower: Follower, closers: Closers): Promise<void> {
  const { settings, clock, logger, agent, onRestart } = follower;
  const integrations: Closers = [];
  let cancel: Cancel = () => {};
  let applying = Promise.resolve(true);
  let isStopped = false;
  closers.push(async () => {
    isStopped = true;
    cancel();
    await applying;
    await closeAll(integrations);
  });
  const apply = async (changed: Config) => {
    if (isStopped || !isDeepStrictEqual(restartedBy(changed), restartedBy(config))) return false;
    applying = closeAll(integrations)
      .then(() => startIntegrations(changed, follower, integrations))
      .then(
        () => true,
        () => false,
      );
    return applying;
  };
  const check = async () => {
    const isTakenOver = !settings.isChanged || (await settings.applyWhileRunning(apply, logger));
    if (isStopped) return;
    const delayMs = restartDelayMs(clock.nowMs(), agent.ledger.next.genesis.intervalMs);
    if (!isTakenOver) logger.info("settings.restarting", { delayMs });
    cancel = isTakenOver
      ? onChangeTick(clock, CHECK_MS, () => void check())
      : clock.after(delayMs, onRestart);
  };
  await startIntegrations(config, follower, integrations);
  cancel = onChangeTick(clock, CHECK_MS, () => void check());
}

/** Returns the settings that only a new run takes over. The web UI reads `page` itself. */
function restartedBy({ mqtt, notify, page, ...rest }: Config): object {
  return rest;
}

function isLocked(error: unknown): boolean {
  return isAgentError(error) && error.code === "STORE_LOCKED";
}
