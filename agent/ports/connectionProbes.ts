/** Tries each kind of connection that the settings can name. */

import type { Hash } from "../core/hash.ts";
import type { EvccAnswer } from "./evcc.ts";

/** What a broker did with the gateway's login and messages. */
export type BrokerOutcome =
  | { readonly kind: "published" | "login-refused" }
  | { readonly kind: "topic-refused" | "topic-unconfirmed"; readonly topic: string };

/** Each probe resolves if the other side works, and ends when its signal is aborted. */
export type ConnectionProbes = {
  /** Sends a test message, and returns the HTTP status. */
  notify(
    target: {
      readonly url: string;
      readonly format: "ntfy" | "webhook";
      readonly token: string | undefined;
      readonly gateway: string;
    },
    signal: AbortSignal,
  ): Promise<number>;
  /** Signs in, and publishes messages that are not retained. `id` is the gateway's part of its topics. */
  mqtt(
    target: Readonly<Record<"url" | "id" | "discoveryPrefix", string>> &
      Readonly<Record<"username" | "password" | "ca", string | undefined>>,
    signal: AbortSignal,
  ): Promise<BrokerOutcome>;
  /** Reads evcc's state. */
  evcc(url: string, signal: AbortSignal): Promise<EvccAnswer>;
  /**
   * Checks that the server at a multiaddress has the key that the address names. Returns false if it does not serve the
   * street with this chain id, which is null before the gateway is in one.
   */
  relay(address: string, chainId: Hash | null, signal: AbortSignal): Promise<boolean>;
};
