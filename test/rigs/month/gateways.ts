/** Starts a house and a street that have March 2026 on their ledgers, each with the web UI as a process. */
import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { sealAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { makeDemoSite } from "../../../agent/demo/site/demoSite.ts";
import { BilledStreet, HOUR_MS, VIENNA } from "../../support/billedStreet.ts";
import { PROGRAM } from "../../support/demoProcess.ts";
import { freePorts } from "../../support/freePorts.ts";
import { secretKeyOf } from "../../support/memoryStreet.ts";
import { REAL_DISK } from "../../support/realDisk.ts";

export type MonthGateway = {
  readonly url: string;
  readonly ownerCode: string;
  readonly agent: LocalApi;
  /** The admin key file of a street, or null for a house. */
  readonly keyFile: string | null;
  /**
   * Lets an interval pass without waiting for it.
   *
   * @param attempt counts from 0; a house's gateway gets twice as long to start with each attempt
   */
  nextBlock(attempt: number): Promise<void>;
  /** Returns the process id of the web UI. */
  readonly pageId: number;
  stop(): Promise<void>;
};

export const MONTH = { from: "2026-03-01", to: "2026-04-01", today: "2026-04-02" } as const;
export const PASSPHRASE = "copper lantern meadow river";
const POLL_MS = 200;
/** A restarted gateway must have submitted the pending changes before its block is due. */
const LEAD_MS = 8_000;
/** The limits of systemd/edso-page.service. */
const PAGE_HEAP = ["--max-old-space-size=160", "--max-semi-space-size=4"];
const realNow = Date.now;
let offsetMs = 0;

/** Sets the clock of this process and of the processes that it starts from now on. */
export function setClock(nowMs = VIENNA.instantOf(`${MONTH.today} 10:05`)): void {
  offsetMs = nowMs - realNow();
  Date.now = () => realNow() + offsetMs;
}

/** Runs the demo's house of 24 flats as a real gateway on simulated meters. */
export async function startHouse(dataDirectory: string): Promise<MonthGateway> {
  const plan = {
    dataDirectory,
    flats: 24,
    days: 32,
    intervalMs: HOUR_MS,
    timeZone: VIENNA.zone,
    report: () => {},
  };
  const lines = await (await makeDemoSite(plan, REAL_DISK)).startLines();
  const agent = agentClient(join(dataDirectory, "agent.sock"));
  const start = () => started(["start", "--data", dataDirectory, "--no-page"], () => agent.status());
  let child = await start();
  const page = await startPage(dataDirectory);
  return {
    ...page,
    agent,
    keyFile: null,
    nextBlock: async (attempt) => {
      const { height, lastInterval } = (await agent.status()).ledger;
      await stopped(child);
      setClock(((lastInterval ?? 0) + 2) * HOUR_MS + graceMs(HOUR_MS) - LEAD_MS * 2 ** attempt);
      child = await start();
      while ((await agent.status()).ledger.height === height) await sleep(POLL_MS);
    },
    stop: async () =>
      void (await Promise.all([page.stop(), stopped(child), ...lines.map((line) => line.stop())])),
  };
}

/** Runs the six agents of a street in this process, on a fake clock. One of them serves its socket. */
export async function startStreet(dataDirectory: string): Promise<MonthGateway> {
  const street = new BilledStreet({ from: MONTH.from, until: `${MONTH.today} 00:00` });
  await street.start();
  await street.serve(dataDirectory);
  const keyFile = join(dataDirectory, "..", "street-key.edso");
  const secrets = { ledger: secretKeyOf("grid-admin"), transport: randomBytes(32), records: randomBytes(32) };
  await writeFile(keyFile, await sealAdminKey(secrets, PASSPHRASE));
  const page = await startPage(dataDirectory);
  return {
    ...page,
    agent: agentClient(join(dataDirectory, "agent.sock")),
    keyFile,
    nextBlock: () => street.nextBlock(),
    stop: () => page.stop().then(() => street.stop()),
  };
}

async function startPage(dataDirectory: string) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const words = ["page", "--data", dataDirectory, "--port", `${port}`, "--address", "127.0.0.1"];
  const child = await started(words, () => fetch(`${url}/healthz`), PAGE_HEAP);
  const ownerCode = await new OwnerFiles(dataDirectory, randomBytes).newCode();
  return { url, ownerCode, pageId: child.pid ?? 0, stop: () => stopped(child) };
}

async function started(
  words: readonly string[],
  probe: () => Promise<unknown>,
  options: readonly string[] = [],
) {
  const clock = encodeURIComponent(`const { now } = Date; Date.now = () => now() + ${offsetMs};`);
  const env = {
    ...process.env,
    NODE_OPTIONS: [...options, `--import=data:text/javascript,${clock}`].join(" "),
  };
  const child = spawn(process.execPath, [PROGRAM, ...words], { env, stdio: ["ignore", "ignore", "pipe"] });
  let errors = "";
  child.stderr.on("data", (text) => {
    errors += text;
  });
  while (!(await probe().catch(() => null))) {
    if (child.exitCode !== null) throw new Error(`edso ${words[0]} exited with ${child.exitCode}: ${errors}`);
    await sleep(POLL_MS);
  }
  return child;
}

async function stopped(child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, "exit");
}
