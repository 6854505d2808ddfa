/** Starts a house and a street that have March 2026 on their ledgers, each with the web UI as a process. */
import { randomBytes } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { LocalApi } from "../../../../agent/api/endpoints.ts";
import { sealAdminKey } from "../../../../agent/app/admin/sealedAdminKey.ts";
import { OwnerFiles } from "../../../../agent/config/stored/ownerFiles.ts";
import { graceMs } from "../../../../agent/core/consensus/timing.ts";
import { makeDemoSite } from "../../../../agent/demo/site/demoSite.ts";
import { clockFrom } from "../../../released/commandsOn.ts";
import { type BilledPlan, BilledStreet, HOUR_MS, hourAt, VIENNA } from "../../accounts/billedStreet.ts";
import { freePorts } from "../../base/freePorts.ts";
import { withTemporaryDirectory } from "../../base/temporaryDirectory.ts";
import { agentClient } from "../../commands/agentClient.ts";
import { CHEAP_SCRYPT } from "../../fakes/cheapScrypt.ts";
import { EdsoProcess } from "../../processes/edsoProcess.ts";
import { SteppedClock } from "../../processes/steppedClock.ts";
import { REAL_DISK } from "../../storage/realDisk.ts";
import { secretKeyOf } from "../../streets/memoryStreet.ts";
import type { Tab } from "../chromium.ts";
import { expectedBills } from "./expectedBills.ts";

export type MonthGateway = {
  readonly url: string;
  readonly ownerCode: string;
  readonly agent: LocalApi;
  /** The temporary directory that holds the data directory, `data`. */
  readonly directory: string;
  /** Lets an interval pass without waiting for it. */
  nextBlock(): Promise<void>;
  /** Returns the process id of the web UI. */
  readonly pageId: number;
  stop(): Promise<void>;
};

export type MonthStreet = MonthGateway & {
  readonly keyFile: string;
  /** What each household owes for the month by an independent calculation. */
  readonly expectedCents: ReadonlyMap<string, number>;
};

export const MONTH = { from: "2026-03-01", to: "2026-04-01", today: "2026-04-02" } as const;
export const PASSPHRASE = "copper lantern meadow river";
export const PASSWORD = "teapot violin harbour moss";
/** The homes with solar panels end the month with a credit, and stay within their connection rating. */
const SOLAR_PEAK_W = 10_000;
/** A street's block takes four payments, and a change may miss the first block. */
const MAX_BLOCKS = 8;
const POLL_MS = 200;
/** The limits of systemd/edso-page.service. */
const PAGE_HEAP = ["--max-old-space-size=160", "--max-semi-space-size=4"];
/** How far the clock of the month is ahead of the system time. */
let offsetMs = 0;

/** Runs `use` with a started gateway. Its clock is set to `MONTH.today`. */
export function withMonth<Gateway extends MonthGateway>(
  start: (directory: string) => Promise<Gateway>,
  use: (gateway: Gateway) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    offsetMs = VIENNA.instantOf(`${MONTH.today} 10:05`) - Date.now();
    await mkdir(join(directory, "data"));
    const gateway = await start(directory);
    await use(gateway).finally(gateway.stop);
  });
}

/** Fills in the form of the owner's first visit. */
export function setPassword(tab: Tab, { ownerCode }: Pick<MonthGateway, "ownerCode">): Promise<void> {
  return tab.does(
    ["Owner code", ownerCode],
    ["Password", PASSWORD],
    ["Confirm password", PASSWORD],
    "Set password",
    "I have kept the code",
  );
}

/** Lets blocks pass until the gateway has no signed change left. */
export async function untilFinal(tab: Tab, gateway: MonthGateway): Promise<void> {
  const ask = `(async () => {
    let job = await (await fetch("/page/v1/accounts/state", { method: "POST", body: "{}", headers: { "content-type": "application/json" } })).json();
    while (job.kind === "running") job = await (await fetch("/page/v1/accounts/jobs/" + job.id)).json();
    return { waiting: job.result.waiting, changing: job.result.changing };
  })()`;
  for (let blocks = 0; ;) {
    const { waiting, changing } = await tab.evaluate(ask);
    if (waiting === 0 && changing === null) return;
    if (blocks === MAX_BLOCKS) throw new Error(`a change is not final after ${MAX_BLOCKS} blocks`);
    await gateway.nextBlock();
    // The number of blocks that pass while the web UI still submits a change depends on the machine.
    if (changing === null) blocks += 1;
  }
}

/** Runs the demo's house of 24 flats as a real gateway on simulated meters. */
export async function startHouse(directory: string): Promise<MonthGateway> {
  const dataDirectory = join(directory, "data");
  const plan = {
    dataDirectory,
    flats: 24,
    days: 32,
    intervalMs: HOUR_MS,
    timeZone: VIENNA.zone,
    report: () => {},
  };
  const clock = await SteppedClock.start(directory, Date.now() + offsetMs);
  const lines = await (await makeDemoSite(plan, REAL_DISK, clock.nowMs)).startLines();
  const agent = agentClient(join(dataDirectory, "agent.sock"));
  const child = new EdsoProcess(["start", "--data", dataDirectory, "--no-page"], { settings: clock.env });
  const ledger = async () => (await answered(child, () => agent.status())).ledger;
  await ledger();
  const page = await startPage(dataDirectory);
  return {
    ...page,
    agent,
    directory,
    nextBlock: async () => {
      const { height, lastInterval } = await ledger();
      await clock.stepTo(((lastInterval ?? 0) + 2) * HOUR_MS + graceMs(HOUR_MS));
      while ((await ledger()).height === height) await sleep(POLL_MS);
    },
    stop: async () =>
      void (await Promise.all([
        page.stop(),
        child.stop(),
        clock.stop(),
        ...lines.map((line) => line.stop()),
      ])),
  };
}

/** Runs the six agents of a street in this process, on a fake clock. One of them serves its socket. */
export async function startStreet(directory: string, plan: Partial<BilledPlan> = {}): Promise<MonthStreet> {
  const dataDirectory = join(directory, "data");
  const street = new BilledStreet({
    from: MONTH.from,
    until: `${MONTH.today} 00:00`,
    solarPeakW: SOLAR_PEAK_W,
    ...plan,
  });
  await street.start();
  await street.serve(dataDirectory);
  // The web UI opens the accounts of a street without a treasurer only on a gateway that has some.
  await writeFile(join(dataDirectory, "bill.yaml"), "");
  const names = street.street.context.roster.members.map(({ name }) => name);
  const keyFile = join(directory, "street-key.edso");
  const secrets = { ledger: secretKeyOf("grid-admin"), transport: randomBytes(32), records: randomBytes(32) };
  await writeFile(keyFile, await sealAdminKey(secrets, PASSPHRASE, CHEAP_SCRYPT));
  const page = await startPage(dataDirectory);
  return {
    ...page,
    agent: agentClient(join(dataDirectory, "agent.sock")),
    directory,
    keyFile,
    expectedCents: expectedBills(names, SOLAR_PEAK_W, hourAt(MONTH.from), hourAt(MONTH.to)),
    nextBlock: () => street.nextBlock(),
    stop: () => page.stop().then(() => street.stop()),
  };
}

export async function startPage(dataDirectory: string) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const words = ["page", "--data", dataDirectory, "--port", `${port}`, "--address", "127.0.0.1"];
  const NODE_OPTIONS = [...PAGE_HEAP, ...clockFrom(Date.now() + offsetMs)].join(" ");
  const child = new EdsoProcess(words, { settings: { NODE_OPTIONS } });
  await answered(child, () => fetch(`${url}/healthz`));
  const ownerCode = await new OwnerFiles(dataDirectory, randomBytes).newCode();
  return { url, ownerCode, pageId: child.pid, stop: async () => void (await child.stop()) };
}

/** Repeats a request while the process runs. A starting or busy process does not answer in time. */
async function answered<Answer>(child: EdsoProcess, ask: () => Promise<Answer>): Promise<Answer> {
  for (; child.isRunning; await sleep(POLL_MS)) {
    const answer = await ask().catch(() => null);
    if (answer) return answer;
  }
  throw new Error(`edso has exited: ${child.output}`);
}
