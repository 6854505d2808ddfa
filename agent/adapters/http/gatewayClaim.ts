/**
 * Detects whether another agent is already running this gateway, without writing to the disk. The ledger's
 * lock is not suitable for this: it is taken too late, and commands that only read the ledger also hold it.
 */

import { createHash } from "node:crypto";
import { realpath } from "node:fs/promises";
import { takeLock } from "../../base/socketLock.ts";
import { isAnswering } from "./apiSocket.ts";

/** An agent's claim to a gateway. The claim does not prevent a second start; the ledger's lock does that. */
export type GatewayClaim = {
  /** False when another agent runs with the same data directory or the same API socket. */
  readonly isAlone: boolean;
  readonly end: () => void;
};

/**
 * Takes a lock that is named after the data directory. An agent in another network namespace is recognised by its API
 * socket.
 */
export async function claimGateway(dataDirectory: string, apiSocket: string): Promise<GatewayClaim> {
  const directory = await realpath(dataDirectory).catch(() => dataDirectory);
  const name = `edso-${createHash("sha256").update(directory).digest("hex")}`;
  // A system without abstract sockets must not prevent the start.
  const release = await takeLock(name).catch(() => () => {});
  const isAlone = release !== null && !(await isAnswering(apiSocket).catch(() => false));
  return { isAlone, end: () => release?.() };
}
