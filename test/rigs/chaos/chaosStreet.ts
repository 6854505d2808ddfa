/** A street of real processes with simulated meters. Its gateways can be killed and started at any time. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { renderConfig } from "../../../agent/config/settings/template.ts";
import { gatewayConfig, layOutStreet, type Street } from "../../../agent/demo/street/setup.ts";
import { DEFAULT_STREET, timeLapseOf } from "../../../agent/demo/street/street.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { GatewayProcess, type UnaskedEnd } from "./gatewayProcess.ts";
import { type History, writeHistory } from "./history.ts";
import type { ChaosOptions } from "./options.ts";
import { DEPENDENCIES, startHouseholdLine } from "./simulatedMeters.ts";

/** The time allowed for a clean stop. */
const STOP_LIMIT_MS = 10_000;

/** Owns the simulated buses and the processes. */
export class ChaosStreet {
  readonly laidOut: Street;
  readonly gateways: readonly GatewayProcess[];
  /** What the ledgers contain before the first start, or null if they are empty. */
  readonly history: History | null;
  readonly #lines: readonly SimulatedLine[];

  /** Called when a gateway exits unexpectedly. */
  onUnaskedEnd: (end: UnaskedEnd) => void = () => {};

  private constructor(laidOut: Street, lines: readonly SimulatedLine[], history: History | null) {
    this.laidOut = laidOut;
    this.history = history;
    this.#lines = lines;
    this.gateways = laidOut.places.map((place) => new GatewayProcess(place, (end) => this.onUnaskedEnd(end)));
  }

  /** Sets up the street and starts only its meters. `signal` aborts the setup, and `note` receives progress lines. */
  static async layOut(
    options: ChaosOptions,
    signal: AbortSignal,
    note: (text: string) => void,
  ): Promise<ChaosStreet> {
    const { gateways, intervalSeconds, seed, dataDir, blocksPrepared } = options;
    const wanted = {
      gateways,
      intervalSeconds,
      seed,
      mode: "islanded",
      plan: DEFAULT_STREET,
      dataDir,
    } as const;
    // With a history, the first interval lies that many intervals in the past. Without one, it begins just after the
    // first start.
    const ahead = blocksPrepared === 0 ? [] : [-blocksPrepared * intervalSeconds * 1000];
    const laidOut = await layOutStreet(wanted, DEPENDENCIES, ...ahead);
    const history =
      blocksPrepared === 0
        ? null
        : await writeHistory(laidOut, { blocks: blocksPrepared, intervalSeconds }, note, signal);
    const lines: SimulatedLine[] = [];
    for (const place of laidOut.places) {
      const { household, directory } = place;
      const timeLapse = timeLapseOf(intervalSeconds);
      const line = await startHouseholdLine(household, laidOut.firstIntervalAtMs, timeLapse);
      lines.push(line);
      await writeFile(join(directory, CONFIG_FILE_NAME), renderConfig(gatewayConfig(place, line.path)));
    }
    return new ChaosStreet(laidOut, lines, history);
  }

  /** Starts all stopped gateways at the same instant. */
  startAll(): void {
    for (const gateway of this.gateways) gateway.start();
  }

  /** Sends SIGKILL to all running gateways at the same instant. */
  async killAll(): Promise<void> {
    await Promise.all(this.gateways.map((gateway) => gateway.kill()));
  }

  /** Stops all gateways, and returns the names of those that did not stop cleanly. */
  async stopAll(): Promise<readonly string[]> {
    const ends = await Promise.all(
      this.gateways.map(async (gateway) => ({
        name: gateway.name,
        end: await gateway.stop(STOP_LIMIT_MS),
      })),
    );
    return ends.filter(({ end }) => end !== null && end.exitCode !== 0).map(({ name }) => name);
  }

  /** Stops the meters and any remaining processes. */
  async close(): Promise<void> {
    await this.killAll();
    await Promise.allSettled(this.#lines.map((line) => line.stop()));
    await this.laidOut.removeSockets();
  }
}
