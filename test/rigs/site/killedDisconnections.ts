/**
 * Sets up a site with the edso commands and a latching relay on a terminal device. The tenant is disconnected, and the
 * agent is killed as the relay opens or during the next two intervals.
 */

import { execFile } from "node:child_process";
import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import * as assert from "uvu/assert";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { readGenesisLayers } from "../../../agent/config/stored/genesisFile.ts";
import { encodeGenesis, genesisSignBytes } from "../../../agent/core/membership/genesis.ts";
import { unixMs } from "../../../agent/core/units.ts";
import { eastronSdm120 } from "../../../drivers/definitions/eastronSdm120.ts";
import { householdLoad } from "../../../drivers/simulator/curve.ts";
import { initialEnergies } from "../../../drivers/simulator/energyCounter.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { WritableSpace } from "../../../drivers/simulator/writableSpace.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { verify } from "../../support/ledger/chainBuilder.ts";
import { PROGRAM } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../../support/processes/edsoProcess.ts";

const INTERVAL_MS = 2_000;
/** With this time lapse, a warning of two hours lasts one block. */
const TIME_LAPSE = 3_600;
const PATIENCE_MS = 120_000;

/**
 * Kills the agent at each moment, and returns for each the ms from the next start until the flat had power.
 *
 * @param moments as `kill` takes them; a moment at which the flat has power is tried again
 * @param hasLaterSteps false to skip the start without keys and the protection of the flat
 */
export function killDuringCuts(
  moments: readonly (number | null)[],
  hasLaterSteps: boolean,
): Promise<readonly number[]> {
  return withTemporaryDirectory(async (root) => {
    const house = new KilledHouse(root);
    try {
      await house.found();
      const waitsMs: number[] = [];
      while (waitsMs.length < moments.length)
        waitsMs.push(...(await house.kill(moments[waitsMs.length] ?? null)));
      if (!hasLaterSteps) return waitsMs;
      await house.startWithoutKeys();
      await house.protect();
      return waitsMs;
    } finally {
      await house.stop();
    }
  });
}

class KilledHouse {
  readonly #root: string;
  readonly #data: string;
  readonly #board = new WritableSpace({ coils: new Map([[0, false]]), onWrite: () => this.#onWrite() });
  #onWrite = () => {};
  #line: SimulatedLine | null = null;
  #agent: EdsoProcess | null = null;

  constructor(root: string) {
    this.#root = root;
    this.#data = join(root, "site");
  }

  async found(): Promise<void> {
    this.#line = await lineWith(this.#board);
    const prices = `${this.#root}/prices.yaml`;
    const list = `${this.#root}/flats.csv`;
    const config = `${this.#data}/edso.yaml`;
    await writeFile(prices, pricesInTheMorning());
    await writeFile(list, "name,meter,line,unit,serial\nmain,SDM120,a,1,1001\nflat-1,SDM120,a,2,1002\n");
    await this.#edso(
      `site init --name house --line ${this.#line.path} --policy ${prices} --interval-seconds 2 --listen /ip4/127.0.0.1/tcp/${(await freePorts(1))[0]}`,
    );
    await hurry(this.#data);
    await this.#edso(`site import ${list} --yes`);
    const switches = "$1switches: [{ point: flat-1, unitId: 2 }]\n$&";
    await writeFile(config, (await readFile(config, "utf8")).replace(/^( +)meters:/m, switches));
    this.#start();
    await this.#untilSaid("status", "flat-1");
    await this.#untilSaid("site accounts", "flat-1");
    await this.#edso(`site move flat-1 --to 1 --on ${new Date().toISOString().slice(0, 10)} --yes`);
    await this.#untilSaid("site disconnections", "needs approval");
    await this.#edso("site disconnect flat-1 --yes");
  }

  /**
   * Kills the agent at the fraction `part` of the two intervals after the relay opened. Null kills it before the relay
   * has answered.
   */
  async kill(part: number | null): Promise<readonly number[]> {
    if (part === null) this.#onWrite = () => void (this.#isOff() && this.#agent?.child.kill("SIGKILL"));
    await until("a cut", () => this.#isOff(), PATIENCE_MS);
    await sleep((part ?? 0) * 2 * INTERVAL_MS);
    await this.#end();
    const wasOff = this.#isOff();
    const waitMs = await this.#startUntilOn();
    return wasOff ? [waitMs] : [];
  }

  async startWithoutKeys(): Promise<void> {
    await until("a cut", () => this.#isOff(), PATIENCE_MS);
    await this.#end();
    await rename(`${this.#data}/keys`, `${this.#data}/away`);
    await this.#startUntilOn();
    await this.#agent?.ended;
    await rename(`${this.#data}/away`, `${this.#data}/keys`);
    this.#start();
  }

  /** Protects the flat and kills the agent at once, usually before the protection is in a block. */
  async protect(): Promise<void> {
    await this.#untilSaid("site disconnections", "off now");
    await this.#edso("site protect flat-1 --yes");
    await this.#end();
    await this.#startUntilOn();
    await this.#untilSaid("site disconnections", "protected");
    assert.match(await this.#edso("proof ocmf --member flat-1"), '"MS":"1002"');
    await this.#edso(`proof statement --member flat-1 --out ${this.#root}/proof`);
    await this.#edso("ledger verify");
    assert.not.ok(this.#isOff());
  }

  async stop(): Promise<void> {
    await this.#end();
    await this.#line?.stop();
  }

  async #startUntilOn(): Promise<number> {
    const begunMs = performance.now();
    let waitMs = 0;
    this.#onWrite = () => {
      if (!this.#isOff()) waitMs ||= performance.now() - begunMs;
    };
    this.#start();
    await until("power", () => waitMs > 0, PATIENCE_MS);
    return waitMs;
  }

  #start(): void {
    const launch = { settings: TRUSTED_CLOCK, logFile: `${this.#root}/agent.log` };
    this.#agent = new EdsoProcess(["start", "--no-page", "--data", this.#data], launch);
  }

  async #end(): Promise<void> {
    await this.#agent?.stop("SIGKILL");
  }

  #isOff(): boolean {
    const read = this.#board.read({ table: "coil", address: 0, count: 1 }, unixMs(0));
    return read?.kind === "registers" && read.words[0] === 1;
  }

  async #edso(line: string): Promise<string> {
    return (await promisify(execFile)(process.execPath, [PROGRAM, ...line.split(" "), "--data", this.#data]))
      .stdout;
  }

  async #untilSaid(line: string, wanted: string): Promise<void> {
    for (const endMs = performance.now() + PATIENCE_MS; ; await sleep(INTERVAL_MS)) {
      const said = await this.#edso(line).catch(String);
      if (said.includes(wanted)) return;
      assert.ok(performance.now() < endMs, `${line}: ${said}`);
    }
  }
}

function lineWith(board: WritableSpace): Promise<SimulatedLine> {
  const meters = [1, 2].map((unitId) => ({
    unitId,
    serial: 1_000 + unitId,
    definition: eastronSdm120,
    curve: householdLoad({ seed: 1 }),
    initial: initialEnergies(unitId, "consumption"),
    ...(unitId === 2 && { writable: board }),
  }));
  const time = { nowMs: systemNowMs, startedAtMs: systemNowMs(), startMinute: 600, timeLapse: 1 };
  return startSimulatedLine({ ...time, settings: SETTINGS, thinkTimeMs: 0, hasWireTime: true, meters });
}

/** Returns a policy in the time zone where it is now eleven o'clock. The Etc/GMT names count westwards. */
function pricesInTheMorning(): string {
  const west = new Date().getUTCHours() - 11;
  const day = (later: number) => new Date(Date.now() + later * 86_400_000).toISOString().slice(0, 10);
  return `microgrid: house
version: 1
intervalSeconds: 2
timeZone: Etc/GMT${west < 0 ? "" : "+"}${west}
from: ${day(-1)}
to: ${day(2)}
tariff: [{ from: "00:00", trade: 0.2, supplierSells: 0.3, supplierBuys: 0.1 }]
floor: 0.1
cap: 0.4
fee: 0
carbonRate: 0
creditLimit: 0
standingCharge: 1
cutOff: { noticeHours: 2, days: [mon, tue, wed, thu, fri, sat, sun] }
`;
}

/** Adds the time lapse to the genesis, because no command creates a site with one. */
async function hurry(data: string): Promise<void> {
  const path = join(data, "genesis.cbor");
  const { genesis } = await readGenesisLayers(path, verify);
  const body = { ...genesis.body, timeLapse: TIME_LAPSE };
  const { sign } = openSigner((await loadKeys(join(data, "grid-admin"))).ledger);
  await writeFile(path, encodeGenesis({ ...genesis, body, signature: await sign(genesisSignBytes(body)) }));
}
