/** The messages that explain why a gateway is not voting, and what to do about it. */

import { CODES, codeText } from "../../codes/codes.ts";
import type { ProtocolVersionAt } from "../../core/ledger/state/protocolVersion.ts";
import type { Height } from "../../core/units.ts";
import type { Blocker } from "./votingBlockers.ts";

/** The progress of refetching a ledger. */
export type FollowFacts = {
  /** The height of the newest local block. */
  readonly height: Height;
  /** The height that the ledger must reach before this gateway votes. */
  readonly until: Height;
  /** True if nothing shows that the street has another gateway. */
  readonly seemsAlone: boolean;
  /** The number of connected gateways. */
  readonly connected: number;
  /** How many blocks ahead the peers claim to be. */
  readonly behindBy: number;
};

/** Creates a voting blocker that waiting does not clear, from a stable code and a human-readable reason. */
export function doubt(code: string, reason: string): Blocker {
  return { code, because: () => reason, next: (codeText(code) ?? CODES.AMNESIA).next };
}

/**
 * Creates the blocker that applies until the ledger has caught up with this gateway's votes.
 *
 * @param facts called each time the message is shown
 */
export function ledgerBehind(facts: () => FollowFacts): Blocker {
  return {
    code: "LEDGER_BEHIND_VOTES",
    because: () => behindText(facts()),
    next: facts().seemsAlone
      ? "restart the agent, which restores a ledger that was moved aside if it is valid; otherwise restore a full backup (docs/guides/backup.md)"
      : CODES.LEDGER_BEHIND_VOTES.next,
  };
}

/**
 * Creates the blocker for a street whose protocol version this gateway cannot follow.
 *
 * @param newest the newest protocol version of this release
 */
export function unsupportedProtocolVersion({ edition, from }: ProtocolVersionAt, newest: number): Blocker {
  const street = `the street has used protocol version ${edition} since height ${from}`;
  return edition > newest
    ? {
        code: "RULES_UNKNOWN",
        because: () => `this gateway needs an update: ${street}`,
        next: CODES.RULES_UNKNOWN.next,
      }
    : {
        code: "RULES_ON_TRIAL",
        because: () =>
          `${street}, and its blocks are not stored until the update has passed its health check`,
        next: CODES.RULES_ON_TRIAL.next,
      };
}

function behindText({ height, until, seemsAlone, connected, behindBy }: FollowFacts): string {
  const lost = `the ledger ends at height ${height}, but this gateway knows of blocks up to ${until}`;
  if (seemsAlone && connected === 0) return `${lost}; the street has no other gateway to fetch them from`;
  if (connected === 0) return `${lost}; no other gateway is connected to fetch them from`;
  return behindBy === 0
    ? `${lost}; no connected gateway has reported more blocks`
    : `${lost}; they are being fetched`;
}
