/**
 * Runs a site's gateway as a process, with its clock set so that a command need not wait a whole interval for its
 * block.
 */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { shiftClocks } from "../homes/shiftedClock.ts";

const MOST_ATTEMPTS = 5;
const POLL_MS = 200;

/** Owns the gateway's process. */
export class SiteGateway {
  readonly agent: LocalApi;
  readonly #data: string;
  readonly #intervalMs: number;
  #process: EdsoProcess | null = null;

  constructor(data: string, intervalMs: number) {
    this.agent = agentClient(join(data, "agent.sock"));
    this.#data = data;
    this.#intervalMs = intervalMs;
  }

  /**
   * Starts the gateway shortly before its next block, and runs a command that waits for that block. If the machine
   * was too slow and the command missed the block, this starts both again with twice the lead.
   *
   * @param leadMs the time for the gateway to start and for the command to hand in its transactions
   * @returns what the command printed; the gateway keeps running
   */
  async runBeforeBlock(command: readonly string[], leadMs: number): Promise<string> {
    for (let attempt = 0; attempt < MOST_ATTEMPTS; attempt += 1) {
      await this.stop();
      await this.#start(leadMs * 2 ** attempt);
      const printed = await outputWithin(command, leadMs * 2 ** (attempt + 1));
      if (printed !== null) return printed;
    }
    throw new Error(`edso ${command[0]} missed its block ${MOST_ATTEMPTS} times`);
  }

  async stop(): Promise<void> {
    await this.#process?.stop();
  }

  async #start(leadMs: number): Promise<void> {
    shiftClocks(this.#intervalMs, leadMs - graceMs(this.#intervalMs));
    this.#process = new EdsoProcess(["start", "--data", this.#data, "--no-page"]);
    while (this.#process.isRunning && !(await this.agent.status().catch(() => null))) await sleep(POLL_MS);
  }
}

/** Returns the command's output, or null when it had to be stopped after `timeout` ms. */
function outputWithin(command: readonly string[], timeout: number): Promise<string | null> {
  return new Promise((resolve, reject) =>
    execFile(process.execPath, [PROGRAM, ...command], { timeout }, (error, stdout) => {
      if (error === null) resolve(stdout);
      else if (error.killed) resolve(null);
      else reject(error);
    }),
  );
}
