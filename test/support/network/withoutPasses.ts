/** Options for a relay whose streets invite nobody. */
import type { RegisterOptions } from "../../../agent/adapters/transport/relay/relayRegister.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import type { RelayedStreet } from "../../../agent/ports/relay.ts";

/** Returns the options with which a relay serves these members and accepts no pass. */
export function withoutPasses(
  streets: readonly Pick<RelayedStreet, "name" | "members">[],
): Omit<RegisterOptions, "clock"> {
  return {
    streets: streets.map((street) => ({ ...street, chainId: ZERO_HASH, gridAdminKey: new Uint8Array() })),
    passStore: () => ({ load: async () => null, keep: async () => {} }),
    verify: () => false,
  };
}
