/** The parts of a simulated gateway during one life, which lasts from a start to the next power cut. */

import type { RoundTrips } from "../../../agent/services/consensus/roundTrips.ts";
import type { Releases } from "../../../agent/services/ledger/releases.ts";
import type { LostReadings } from "../../../agent/services/metering/lostReadings.ts";
import type { inbox } from "../../../agent/services/network/inbox.ts";
import type { ReadingPool } from "../../../agent/services/pools/readingPool.ts";
import type { TransactionPool } from "../../../agent/services/pools/transactionPool.ts";
import type { SimConsensus } from "./simConsensus.ts";
import type { SimLedger } from "./simLedger.ts";
import type { SimMetering } from "./simMetering.ts";
import type { SimOutbox } from "./simOutbox.ts";

/** Everything that a power cut destroys. */
export type Life = {
  readonly ledger: SimLedger;
  readonly releases: Releases;
  readonly outbox: SimOutbox;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly consensus: SimConsensus;
  readonly judge: ReturnType<typeof inbox>;
  readonly roundTrips: RoundTrips;
};

/** The pools of items that wait for a block. */
export type Pools = Pick<Life, "readingPool" | "transactionPool">;
/** The parts that metering needs. */
export type MeteringParts = Pick<Life, "ledger" | "releases" | "outbox" | "readingPool"> & {
  readonly boot: number;
  readonly heard: LostReadings;
};
/** The parts that consensus needs. */
export type ConsensusParts = Omit<Life, "consensus" | "judge"> & { readonly metering: SimMetering };
/** The parts that the inbox needs. */
export type InboxParts = Pick<Life, "ledger" | "releases" | "consensus"> &
  Pools & { readonly heard: LostReadings };
