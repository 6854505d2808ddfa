/** Provides keys and simulated buses for a street under test, as the composition root does for the demo. */

import { join } from "node:path";
import { systemClock } from "../../../agent/adapters/clock/systemClock.ts";
import { createVoteJournal } from "../../../agent/adapters/journal/voteJournalAtStart.ts";
import { openSigner } from "../../../agent/adapters/signer/fileSigner.ts";
import {
  createKeys,
  type GatewayKeys,
  loadKeys,
  recordsPublicKey,
} from "../../../agent/adapters/signer/keyFiles.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import type { UnixMs } from "../../../agent/core/units.ts";
import { type DemoDependencies, LINE_BAUD } from "../../../agent/demo/street/setup.ts";
import type { HouseholdPlan } from "../../../agent/demo/street/street.ts";
import { FIRST_HOUR } from "../../../agent/input/timeLapse.ts";
import type { Identity } from "../../../agent/ports/signer.ts";
import { startPlannedLine } from "../../../drivers/simulator/plannedLine.ts";
import type { SimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";

/** The dependencies for setting up a street with real key files. */
export const DEPENDENCIES: DemoDependencies = {
  env: {},
  terminal: { hasColour: false, out: () => {}, error: () => {} },
  createKeys,
  createVoteJournal: (dataDirectory) => createVoteJournal(join(dataDirectory, "votes.journal")),
  loadIdentity: async (directory) => identityOf(await loadKeys(directory)),
  startSimulatedLine: () => Promise.reject(new Error("the rig starts its lines itself")),
  agentClient: () => {
    throw new Error("the rig makes its clients itself");
  },
};

/**
 * Starts a bus on which the household's meters answer at the speed of a real wire.
 *
 * @param startedAtMs the instant at which the registers begin to advance
 * @param timeLapse metered seconds per real second
 */
export function startHouseholdLine(
  household: HouseholdPlan,
  startedAtMs: UnixMs,
  timeLapse: number,
): Promise<SimulatedLine> {
  const { meters } = household;
  const startMinute = FIRST_HOUR * 60;
  const plan = { baudRate: LINE_BAUD, meters, timeLapse, startedAtMs, startMinute };
  return startPlannedLine(plan, systemClock({ trust: "assume" }).nowMs);
}

function identityOf(keys: GatewayKeys): Identity {
  const signer = openSigner(keys.ledger);
  return {
    publicKey: signer.publicKey,
    peerId: peerIdOf(keys.transport),
    ...readerOf(keys.ledger),
    recordsKey: recordsPublicKey(keys.records),
    sign: (message) => signer.sign(message),
  };
}
