/** A site of two flats that has settled the 90 days since 1 January 2026, and runs as processes of the built program. */
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { keepBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { readGenesisFile } from "../../../agent/config/stored/genesisFile.ts";
import { encode } from "../../../agent/core/codec.ts";
import { graceMs } from "../../../agent/core/consensus/timing.ts";
import { cborEnrolment } from "../../../agent/core/membership/enrolment.ts";
import { verifySignature } from "../../../agent/core/signature.ts";
import { makeDemoSite } from "../../../agent/demo/site/demoSite.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { eventually } from "../base/until.ts";
import { REAL_DISK } from "../storage/realDisk.ts";
import { edso } from "./demoProcess.ts";
import { EdsoProcess } from "./edsoProcess.ts";
import { agentAt, untilAnswering } from "./nextBlock.ts";
import { type SteppedClock, withSteppedClock } from "./steppedClock.ts";

export const BACKUP_CODE = "AAAA-1234-5678-9ABC-DEFG";
const HOUR_MS = 3_600_000;
const START_MS = Date.UTC(2026, 3, 1, 10, 5);
const PLAN = { flats: 2, days: 90, intervalMs: HOUR_MS, timeZone: "UTC", report: () => {} };

/** The commands and processes of one site. In a command, `~` stands for `root`, and `~/site` is the gateway. */
export class AgedSite {
  readonly clock: SteppedClock;
  readonly root: string;
  readonly data: string;
  readonly ports: readonly string[];
  readonly #running = new Map<string, EdsoProcess>();
  #runs = 0;

  constructor(clock: SteppedClock, root: string, ports: readonly string[]) {
    this.clock = clock;
    this.root = root;
    this.data = join(root, "site");
    this.ports = ports;
  }

  get agent() {
    return agentAt(this.data);
  }

  /** Runs a command that must end with `exit`. It returns the standard output, or the errors of a failed command. */
  async edso(line: string, exit = 0): Promise<string> {
    // The runner ends a file after five minutes without output.
    console.log(`edso ${line}`);
    const data = line.includes("--data") ? [] : ["--data", this.data];
    const { code, stdout, stderr } = await edso(...line.replaceAll("~", this.root).split(" "), ...data);
    assert.is(code, exit, `${line}\n${stdout}${stderr}`);
    return exit === 0 ? stdout : stderr;
  }

  /** Runs a command, and ends an interval whenever one of its changes waits for a block. */
  async change(line: string): Promise<string> {
    const done = this.edso(line);
    let isDone = false;
    const ended = () => {
      isDone = true;
    };
    done.then(ended, ended);

    const isWaiting = async () =>
      (await this.agent.changes()).changes.some(({ state }) => state === "waiting");
    for (;;) {
      await eventually("a change waits, or the command ends", async () => isDone || isWaiting());
      if (!(await isWaiting())) return done;
      await this.nextBlock();
    }
  }

  /** Bills a month of 2026, and returns the bills and the paths of the backups that came with them. */
  async bill(month: number) {
    this.#runs += 1;
    const out = join(this.root, `bills-${this.#runs}`);
    const period = `--from 2026-0${month}-01 --to 2026-0${month + 1}-01`;
    const { bills }: BillsView = JSON.parse(
      await this.change(`bill --all ${period} --yes --json --out ${out}`),
    );
    const names = await readdir(out);
    const pages = names.filter((name) => name.endsWith(".html")).sort();
    return {
      numbers: bills.map(({ bill }) => bill.number),
      pages: await Promise.all(pages.map((name) => readFile(join(out, name), "utf8"))),
      backups: names.filter((name) => name.endsWith(".backup")).map((name) => join(out, name)),
    };
  }

  async start(name = "site"): Promise<EdsoProcess> {
    const directory = join(this.root, name);
    const settings = { EDSO_CLOCK_TRUST: "assume" };
    const gateway = new EdsoProcess(["start", "--data", directory, "--no-page"], { settings });
    this.#running.set(name, gateway);
    await untilAnswering([Object.assign(gateway, { directory })]);
    return gateway;
  }

  /** Destroys the gateway's data directory, with the admin keys in it. */
  async loseCard(): Promise<void> {
    await this.#running.get("site")?.stop("SIGKILL");
    await rm(this.data, { recursive: true });
  }

  /** Ends the current interval, and returns it. */
  async passInterval(): Promise<number> {
    const interval = Math.floor(this.clock.nowMs() / HOUR_MS);
    await this.clock.stepTo((interval + 1) * HOUR_MS + graceMs(HOUR_MS));
    return interval;
  }

  async nextBlock(): Promise<void> {
    const interval = await this.passInterval();
    await eventually("the interval is settled", async () => {
      const { lastInterval } = (await this.agent.status()).ledger;
      return (lastInterval ?? 0) >= interval;
    });
  }

  /** Waits until the gateway reports a fault, and returns its code. */
  async reports(code: string): Promise<string | undefined> {
    const found = async () => (await this.agent.status()).health?.faults.find((one) => one.code === code);
    await eventually(`the gateway reports ${code}`, async () => (await found()) !== undefined);
    return (await found())?.code;
  }

  async stop(): Promise<void> {
    await Promise.all([...this.#running.values()].map((gateway) => gateway.stop("SIGKILL")));
  }
}

/** Settles the 90 days once. Each call of `withSite` gets a copy of that gateway, which is not running yet. */
export async function ageSite() {
  const dataDirectory = await mkdtemp(join(tmpdir(), "edso-aged-"));
  let nowMs = () => START_MS;
  const demo = await makeDemoSite({ ...PLAN, dataDirectory }, REAL_DISK, () => nowMs());

  // `edso site init` writes these two files, and the demo does not.
  const { genesis } = await readGenesisFile(join(dataDirectory, "genesis.cbor"), verifySignature);
  await writeFile(join(dataDirectory, "enrolment.cbor"), encode(cborEnrolment(genesis.members[0]!)));
  await keepBackupCode(dataDirectory, BACKUP_CODE);

  const run = async (clock: SteppedClock, root: string, use: (site: AgedSite) => Promise<void>) => {
    nowMs = clock.nowMs;
    const lines = await demo.startLines();
    const ports = lines.map(({ path }) => path);
    const site = new AgedSite(clock, root, ports);
    await cp(dataDirectory, site.data, { recursive: true });
    await use(site).finally(() => Promise.all([site.stop(), ...lines.map((line) => line.stop())]));
  };
  return {
    withSite: (use: (site: AgedSite) => Promise<void>) =>
      withSteppedClock((clock) => withTemporaryDirectory((root) => run(clock, root, use)), START_MS),
    remove: () => rm(dataDirectory, { recursive: true }),
  };
}
