/** Carries out a reset that the owner has requested, between two runs of the web UI. */

import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../adapters/http/client.ts";
import { watchResetRequest } from "../app/reset/watchResetRequest.ts";
import type { PageRun, RunningPage } from "../cli/shared/dependencies.ts";
import { CONFIG_FILE_NAME } from "../config/settings/configPath.ts";
import { CLAIM_CODE_FILE_NAME, LABEL_CODE_FILE_NAME } from "../config/stored/claimCodeFile.ts";
import { isResetRequested } from "../config/stored/resetRequestFile.ts";
import { isAgentError } from "../core/errors.ts";
import { socketOf } from "./founding.ts";

const RETRY_MS = 500;
/** systemd gives the agent a minute to stop. */
const MAX_RETRIES = 150;

/**
 * Runs the web UI, and stops it for a reset, so that nothing of the old household stays in its memory or is written
 * back. If it holds its own port, it then starts again. Otherwise the next connection starts a new process.
 */
export async function withResets(run: PageRun, start: () => Promise<RunningPage>): Promise<RunningPage> {
  const { dataDirectory, configFile } = run;
  await finishReset(dataDirectory);
  const first = await start();
  let isStopped = false;
  let interrupt = () => {};
  const stopWatching = watchResetRequest(dataDirectory, () => interrupt());
  const follow = async () => {
    for (let page = first; ; page = await start()) {
      const interrupted = new Promise<boolean>((resolve) => {
        interrupt = () => resolve(true);
      });
      if (isStopped || (await Promise.race([interrupted, page.done.then(() => false)]))) await page.stop();
      await finishReset(dataDirectory);
      if (isStopped || page.welcome === null || configFile !== null) return;
    }
  };
  const done = follow().finally(stopWatching);
  const stop = () => {
    isStopped = true;
    interrupt();
    return done;
  };
  return { welcome: first.welcome, done, stop };
}

/** Deletes the gateway once its agent has stopped. The setup code stays, because the browser has just shown it. */
async function finishReset(dataDirectory: string): Promise<void> {
  if (!isResetRequested(dataDirectory)) return;
  const { deleteGateway } = await import("../app/reset/deleteGateway.ts");
  const { openLedger } = await import("./disk.ts");
  const config = join(dataDirectory, CONFIG_FILE_NAME);
  const agent = agentClient(socketOf(dataDirectory));
  for (let retries = 0; ; retries += 1)
    try {
      return await deleteGateway({
        dataDirectory,
        config,
        agent,
        openLedger,
        spared: [CLAIM_CODE_FILE_NAME, LABEL_CODE_FILE_NAME],
      });
    } catch (error) {
      const isBusy = isAgentError(error) && ["RESET_AGENT_RUNS", "STORE_LOCKED"].includes(error.code);
      if (!isBusy || retries === MAX_RETRIES) throw error;
      await sleep(RETRY_MS);
    }
}
