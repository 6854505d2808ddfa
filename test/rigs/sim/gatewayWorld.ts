/** The inputs of a simulated gateway: its position, its key, and its interface to the simulation. */
import type {
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../agent/core/consensus/instanceState.ts";
import type { CommitCertificate, Message } from "../../../agent/core/consensus/message.ts";
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import type { SignedTransaction } from "../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Height } from "../../../agent/core/units.ts";
import type { Backlog } from "../../../agent/services/consensus/backlog.ts";
import type { Gateway } from "./gateway.ts";
import type { Household } from "./household.ts";
import type { SimMember, SimStreet } from "./street.ts";

/** A message that a gateway publishes. */
export type Said =
  | { readonly channel: "votes"; readonly message: Message }
  | { readonly channel: "readings"; readonly signed: SignedReading }
  | { readonly channel: "transactions"; readonly signed: SignedTransaction };

/** The queries and notifications from a gateway to the simulation. */
export type GatewayWorld = {
  readonly street: SimStreet;
  readonly fsyncMs: number;
  readonly trueMs: () => number;
  readonly after: (delayMs: number, run: () => void) => void;
  readonly publish: (from: Gateway, said: Said, wire: Uint8Array) => void;
  /** Called at each start, before the gateway publishes anything. */
  readonly onBoot: (at: Gateway) => void;
  /** Called when a message is durable. From then on it counts as sent, even if it is never published. */
  readonly onDurable: (at: Gateway, said: Said) => void;
  readonly onHeard: (at: Gateway, message: Message) => void;
  readonly onDecision: (at: Gateway, certificate: CommitCertificate, entry: ChainEntry) => void;
  readonly onAdopted: (at: Gateway, entry: ChainEntry) => void;
  readonly onOutput: (at: Gateway, output: InstanceOutput, before: InstanceState) => void;
  readonly onApplied: (
    at: Gateway,
    input: InstanceInput,
    outputs: readonly InstanceOutput[],
    instance: InstanceState,
  ) => void;
  readonly onTimer: (at: Gateway, timeoutMs: number) => void;
  /** Returns true while a reachable gateway is further ahead. */
  readonly isBehind: (at: Gateway) => boolean;
  /** Called when this gateway lacks an item that others claim to have. */
  readonly onMissing: (at: Gateway) => void;
  /** Returns true if the link between a gateway and a member is open. */
  readonly isLinked: (at: Gateway, member: MemberId) => boolean;
  /** Called repeatedly while this gateway lacks readings after a standstill. */
  readonly onBacklog: (at: Gateway, backlog: Backlog) => void;
  /** Called when this gateway has two different readings of one member for one interval. */
  readonly onContradiction: (at: Gateway, signed: SignedReading) => void;
  /** Called when a gateway that lost its votes decides to vote again above `height`. */
  readonly onRejoin: (at: Gateway, height: Height) => void;
  readonly onFault: (fault: string) => void;
};

/** The identity of a gateway. */
export type GatewayOptions = {
  readonly name: string;
  /** Its index in the simulation. A twin has its own index, but shares its member's key. */
  readonly place: number;
  readonly member: SimMember;
  readonly isSound: boolean;
  readonly household: Household;
  readonly hasFsync: boolean;
  /** If true, it asks to rejoin after losing its votes. Otherwise it remains an observer permanently. */
  readonly asksBack: boolean;
};
