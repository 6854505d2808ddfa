/** A relay: passes ciphertext between gateways that nobody can call, for the members of its streets alone. */
import type { PassIssuer } from "../core/membership/pass.ts";

/** One street that a relay serves. */
export type RelayedStreet = PassIssuer & {
  readonly name: string;
  /** PeerIds of its members. */
  readonly members: readonly string[];
};

/** What one street has used. */
export type RelayUse = {
  readonly name: string;
  readonly members: number;
  /** Members that are connected. */
  readonly connected: number;
  /** Bytes sent to them since the day (UTC) began. */
  readonly bytesToday: number;
};

/** A running relay. */
export interface Relay {
  /** Multiaddresses with the relay's PeerId, as gateways name them in `relays`. */
  addresses(): readonly string[];
  use(): readonly RelayUse[];
  stop(): Promise<void>;
}
