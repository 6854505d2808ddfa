/** Reads what a gateway has done from its log, because querying it would add to the costs that are being measured. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type GatewayProcess, LOG_FILE } from "../../rigs/chaos/gatewayProcess.ts";

/** A block, with the time at which this gateway stored it. */
export type LoggedBlock = {
  readonly atMs: number;
  readonly round: number;
  readonly intervals: number;
  /** The number of readings that the block lacks. */
  readonly missing: number;
};

/** Returns the number of the gateway's gossip peers. */
export function peersOf(gateway: GatewayProcess): number {
  return linesOf(gateway, "peer_connected").length - linesOf(gateway, "peer_lost").length;
}

/** Returns true once the gateway's process has come far enough to listen for its neighbours. */
export function isListening(gateway: GatewayProcess): boolean {
  return linesOf(gateway, "transport_started").length > 0;
}

/** Returns all of the gateway's blocks. */
export function blocksOf(gateway: GatewayProcess): readonly LoggedBlock[] {
  return linesOf(gateway, "block.committed").map((line) => {
    const { time, round, intervals, missing } = JSON.parse(line);
    return { atMs: Date.parse(time), round, intervals, missing };
  });
}

function linesOf({ place }: GatewayProcess, event: string): readonly string[] {
  const whole = readFileSync(join(place.directory, LOG_FILE), "utf8").split("\n").slice(0, -1);
  return whole.filter((line) => line.includes(`"event":"${event}"`));
}
