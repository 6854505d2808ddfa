/** A street of real gateways whose simulated meters a test replaces and adds, and whose true energy it knows. */

import { writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import { type MeterGateway, readHome } from "../../../agent/app/meters/homeMeters.ts";
import { readOwnStreet } from "../../../agent/config/stored/directoryFiles.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { eastronSdm120 } from "../../../drivers/definitions/eastronSdm120.ts";
import { type RewirableLine, startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { freePorts } from "../base/freePorts.ts";
import { agentClient } from "../commands/agentClient.ts";
import { SETTINGS } from "../devices/simulatedLine.ts";
import { Board, optionsOf } from "../web/foundingStreet.ts";
import type { CommandStreet } from "./commandStreet.ts";
import { SteppedStreet, withSteppedStreet } from "./steppedStreet.ts";

export const PASSPHRASE = "lantern meadow cobalt orbit";
const QUARTER_S = 900;

/** Returns what the operations on a home's meters need. */
export function meterGatewayOf(
  street: CommandStreet,
  name: string,
  definitions: readonly ReturnType<typeof kindInfo>[],
): MeterGateway {
  const { gateway } = optionsOf(street.path(name), new Board());
  const agent = () => agentClient(street.path(name, "agent.sock"));
  const paths = { dataDirectory: street.path(name), genesisFile: street.path(name, "genesis.cbor") };
  return {
    gateway,
    agent,
    configFile: () => street.path(name, "edso.yaml"),
    street: () => readOwnStreet(paths, gateway.verify),
    settings: {
      env: {},
      agentClient: agent,
      meterDefinitions: () => definitions,
      readDefinition: () => assert.unreachable() as never,
    },
  };
}

/** One home's bus. Power changes only from the next simulated minute on, so the counters stay exact. */
export class RewiredHome {
  readonly name: string;
  readonly line: RewirableLine;
  readonly access: MeterGateway;
  readonly #street: CommandStreet;
  readonly #steps = new Map<number, { readonly minute: number; readonly watts: number }[]>();

  constructor(street: CommandStreet, name: string, line: RewirableLine) {
    this.#street = street;
    this.name = name;
    this.line = line;
    this.access = meterGatewayOf(street, name, [kindInfo(eastronSdm120)]);
  }

  /** Connects a meter without load, in place of any at that unit id. */
  connect(unitId: number, serial: number, importWh: number, exportWh = 0): void {
    const steps: { minute: number; watts: number }[] = [];
    const curve = { wattsInMinute: (at: number) => steps.findLast(({ minute }) => minute <= at)?.watts ?? 0 };
    const initial = { importWh: BigInt(importWh), exportWh: BigInt(exportWh) };
    this.line.connect({ definition: eastronSdm120, unitId, serial, curve, initial });
    this.#steps.set(unitId, steps);
  }

  /**
   * Sets the power of meters by their unit ids, and waits until it flows. In a stepped street, it flows from the next
   * boundary on, and a multiple of 500 W then gives counters that the meters send exactly.
   */
  async flow(powers: Readonly<Record<number, number>>): Promise<void> {
    const street = this.#street;
    const minute = this.line.stateOf(1).virtualMinute + (street instanceof SteppedStreet ? 15 : 2);
    for (const [unitId, watts] of Object.entries(powers))
      this.#steps.get(Number(unitId))?.push({ minute, watts });
    if (street instanceof SteppedStreet) await street.nextBlock();
    else await street.until(this.name, async () => this.line.stateOf(1).virtualMinute >= minute);
  }

  /** Returns what a meter's display shows. */
  registers(unitId: number): { readonly importWh: number; readonly exportWh: number } {
    const { importMilliWh, exportMilliWh } = this.line.stateOf(unitId);
    return { importWh: Number(importMilliWh / 1_000n), exportWh: Number(exportMilliWh / 1_000n) };
  }

  /** Ends intervals until all energy up to now is settled, and returns the home's timely and late energy together. */
  settled(): Promise<{ readonly generated: number; readonly consumed: number }> {
    const street = this.#street;
    if (!(street instanceof SteppedStreet))
      throw new TypeError("only a stepped street can end its intervals");
    const sinceMs = street.meterTimeMs();
    return street.stepUntil(this.name, async () => {
      const home = await readHome(this.access).catch(() => null);
      const own = home?.state.members.get(home.member.id);
      if (!home || !own?.coverage.edge || own.coverage.gaps.some(({ before }) => before !== null))
        return null;
      if (home.state.nextInterval * home.next.genesis.intervalMs <= sinceMs) return null;
      const { generated, consumed, corrected } = own.totals;
      return {
        generated: Number(generated + corrected.generated),
        consumed: Number(consumed + corrected.consumed),
      };
    });
  }
}

export class RewiredStreet<Commands extends CommandStreet = SteppedStreet> {
  readonly commands: Commands;

  constructor(commands: Commands) {
    this.commands = commands;
  }

  /** Sets up a home with one consumption meter, which has unit id 1 and reads 100 kWh. */
  async enrol(name: string, serial: number): Promise<RewiredHome> {
    const home = await this.wire(name, serial);
    await this.init(home, name, serial);
    return home;
  }

  /** Starts such a home's bus, and sets up no gateway. */
  async wire(name: string, serial: number): Promise<RewiredHome> {
    const nowMs = () => this.commands.meterTimeMs();
    const time = {
      nowMs,
      startedAtMs: nowMs(),
      startMinute: 0,
      timeLapse: QUARTER_S / this.commands.intervalS,
    };
    const line = await startSimulatedLine({
      ...time,
      settings: SETTINGS,
      meters: [],
      thinkTimeMs: 0,
      hasWireTime: false,
    });
    this.commands.lines.set(name, line);
    const home = new RewiredHome(this.commands, name, line);
    home.connect(1, serial, 100_000);
    return home;
  }

  /** Sets up a gateway in a directory of the street, for a home's first meter and any further ones. */
  async init(
    { name, line }: RewiredHome,
    directory: string,
    serial: number,
    ...further: readonly string[]
  ): Promise<void> {
    const meters = [`consumption:eastron-sdm120:1:${serial}`, ...further].map((meter) => `--meter ${meter}`);
    const address = `/ip4/127.0.0.1/tcp/${await freePorts(1)}`;
    await this.commands.run(
      `init --name ${name} --street street --data ~/${directory} --line ${line.path} ${meters.join(" ")} --listen ${address} --address ${address}`,
    );
  }

  /** Signs the genesis, and returns the path of the admin key file. */
  async found(homes: readonly RewiredHome[]): Promise<string> {
    await this.commands.found(homes.map(({ name }) => name));
    await writeFile(this.commands.path("passphrase"), PASSPHRASE, { mode: 0o600 });
    await this.commands.run("admin seal ~/admin --out ~/street-key.edso --passphrase-file ~/passphrase");
    return this.commands.path("street-key.edso");
  }
}

/** Runs a test with a new stepped street. */
export function withRewiredStreet(use: (street: RewiredStreet) => Promise<void>): Promise<void> {
  return withSteppedStreet((commands) => use(new RewiredStreet(commands)));
}
