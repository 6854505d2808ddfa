/** A street of real gateways on loopback, each with simulated meters on a tty. Only commands found and use it. */

import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import type { PlannedMeter } from "../../../agent/ports/simulatedLine.ts";
import { startPlannedLine } from "../../../drivers/simulator/plannedLine.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { freePorts } from "../base/freePorts.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { PROGRAM, runBuild } from "./demoProcess.ts";
import { type GatewayProcess, startGateway } from "./edsoProcess.ts";
import { agentAt, untilAnswering } from "./nextBlock.ts";

/** The metered seconds of an interval. */
const QUARTER_S = 900;
const ASK_EVERY_MS = 500;

/** Owns the processes and the buses. */
export class CommandStreet {
  readonly lines = new Map<string, SimulatedLine>();
  /** The build that runs the next commands and starts the next gateways. */
  program = PROGRAM;
  readonly intervalS: number;
  readonly #root: string;
  readonly #started = new Map<string, GatewayProcess>();

  constructor(root: string, intervalS: number) {
    this.#root = root;
    this.intervalS = intervalS;
  }

  /** The gateways whose processes run. */
  get running(): readonly GatewayProcess[] {
    return [...this.#started.values()].filter(({ isRunning }) => isRunning);
  }

  /** Returns the time by which the simulated meters count. */
  meterTimeMs(): UnixMs {
    return unixMs(Date.now());
  }

  path(...parts: readonly string[]): string {
    return join(this.#root, ...parts);
  }

  /**
   * Runs a command that must end with the given exit status, and returns its output. With intervals of seconds, a busy
   * machine can delay a block by more than an interval. A command then asks its user to wait and run it again.
   * @param line The arguments, without quotes. `~/` stands for the street's directory.
   */
  async run(line: string, exit = 0): Promise<string> {
    const { code, stdout, stderr } = await runBuild(
      this.program,
      line.split(" ").map((word) => word.replace("~", this.#root)),
    );
    if (code !== exit && stderr.includes("code: BOOKS_BEHIND"))
      return sleep(ASK_EVERY_MS).then(() => this.run(line, exit));
    assert.is(code, exit, `${line}: ${stderr}`);
    return exit === 0 ? stdout : stderr;
  }

  /** Enrols a home with a household's load. The meter of its generation has unit id 2. */
  async enrol(name: string, source?: PlannedMeter["curve"]): Promise<void> {
    const seed = this.lines.size + 1;
    const meter = (role: PlannedMeter["role"], unitId: number, curve: PlannedMeter["curve"]) => ({
      role,
      unitId,
      curve,
      definition: "eastron-sdm120",
      serial: `${seed}0${unitId}`,
      registerSeed: seed,
      limiter: null,
    });
    const meters = [
      meter(source?.kind === "battery" ? "grid" : "consumption", 1, { kind: "household", seed }),
      ...(source ? [meter("generation", 2, source)] : []),
    ];
    const nowMs = () => this.meterTimeMs();
    const line = await startPlannedLine(
      {
        baudRate: 38_400,
        meters,
        timeLapse: QUARTER_S / this.intervalS,
        startedAtMs: nowMs(),
        startMinute: 600,
      },
      nowMs,
    );
    this.lines.set(name, line);
    const fuel = source?.kind === "battery" ? ":battery" : ":hydro";
    const specs = meters.map(
      (one) =>
        `--meter ${one.role}:${one.definition}:${one.unitId}:${one.serial}${one.role === "generation" ? fuel : ""}`,
    );
    const address = `/ip4/127.0.0.1/tcp/${await freePorts(1)}`;
    await this.run(
      `init --name ${name} --street street --data ~/${name} --line ${line.path} --baud 38400 ${specs.join(" ")} --listen ${address} --address ${address}`,
    );
  }

  /** Signs a tariff policy and the genesis of these homes, with the keys in `~/admin`. `more` adds to the policy. */
  async found(names: readonly string[], more: object = {}): Promise<void> {
    const day = (ahead: number) => new Date(Date.now() + ahead * 86_400_000).toISOString().slice(0, 10);
    const tariff = [{ from: "00:00", trade: 0.18, supplierSells: 0.3, supplierBuys: 0.08 }];
    const span = { intervalSeconds: this.intervalS, timeZone: "UTC", from: day(-1), to: day(20) };
    const policy = {
      microgrid: "street",
      version: 1,
      ...span,
      tariff,
      floor: 0.05,
      cap: 0.4,
      creditLimit: 100,
      fee: 0.003,
      carbonRate: 0,
      ...more,
    };
    await writeFile(this.path("policy.yaml"), JSON.stringify(policy));
    await this.run("admin regulator-key --keys ~/admin");
    await this.run("policy sign ~/policy.yaml --keys ~/admin --out ~/policy");
    const terms = `--mode grid-tied --interval-seconds ${this.intervalS} --time-lapse ${QUARTER_S / this.intervalS}`;
    const files = names.map((name) => `~/${name}/enrolment.cbor`);
    await this.run(
      [
        "admin genesis --out ~/genesis.cbor --admin-keys ~/admin --street street --policy ~/policy-1.cbor",
        terms,
        ...files,
      ].join(" "),
    );
  }

  /** Starts a gateway with `settings` as environment variables. The web UI runs only if a setting asks for it. */
  async start(name: string, settings: Readonly<Record<string, string>> = {}): Promise<void> {
    await copyFile(this.path("genesis.cbor"), this.path(name, "genesis.cbor"));
    await this.restart(name, settings);
  }

  /** Like {@link start}, with the genesis that the gateway has. */
  async restart(name: string, settings: Readonly<Record<string, string>> = {}): Promise<void> {
    const command = [process.execPath, this.program];
    const gateway = startGateway(this.path(name), { EDSO_PAGE_PORT: "0", ...settings }, { command });
    this.#started.set(name, gateway);
    await untilAnswering([gateway]);
  }

  /** Asks a gateway repeatedly, and returns the first answer that has a result. */
  async until<Found>(
    name: string,
    ask: (agent: LocalApi) => Promise<Found | null | undefined | false>,
  ): Promise<Found> {
    for (const agent = agentAt(this.path(name)); ; await sleep(ASK_EVERY_MS)) {
      const found = await ask(agent);
      if (found) return found;
    }
  }

  async end(name: string, signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    await this.#started.get(name)?.stop(signal);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#started.keys()].map((name) => this.end(name)));
    await Promise.all([...this.lines.values()].map((line) => line.stop()));
  }
}

/** Runs a rig with a new street on the real clock. `intervalS` must divide 900. A test uses `withSteppedStreet`. */
export function withCommandStreet(
  intervalS: number,
  use: (street: CommandStreet) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory((root) => {
    const street = new CommandStreet(root, intervalS);
    return use(street).finally(() => street.close());
  });
}
