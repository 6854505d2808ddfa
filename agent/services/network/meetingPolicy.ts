/**
 * Decides when automatic connections may use the street's secret, which a home keeps when it moves out.
 *
 * @source docs/reference/protocol/automatic-connections.md, "Keys"
 */

import { enrolledMember } from "../../core/membership/enrolment.ts";
import { streetSecretOf } from "../../core/membership/meetingSecrets.ts";
import type { LedgerService } from "../ledger/ledger.ts";

type Ledger = Pick<LedgerService, "state" | "next">;

/** It gives no secret until it follows the ledger, because it cannot know whether a member has left. */
export function meetingPolicy() {
  let ledger: Ledger | undefined;

  return {
    follow(opened: Ledger): void {
      ledger = opened;
    },

    /** Returns the street's secret until a key has left the roster. */
    streetSecret(): Uint8Array | null {
      return ledger?.state.roster.removed.length === 0 ? streetSecretOf(ledger.next.genesis) : null;
    },

    /** Returns the street's secret unless the genesis, which every backup has, names a present neighbour of the peer. */
    restoredSecret(peerId: string): Uint8Array | null {
      if (ledger === undefined) return null;

      const { genesis, roster } = ledger.next;
      const founders = genesis.members.flatMap(({ body }) => roster.byId.get(enrolledMember(body)) ?? []);
      return founders.some((one) => one.peerId !== peerId) ? null : streetSecretOf(genesis);
    },
  };
}
