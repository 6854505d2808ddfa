/**
 * A malicious DSO that changes one trade of its own block, recomputes the hashes and the signature, and proposes the
 * result.
 */

import { type Proposal, signBytesOf } from "../../../agent/core/consensus/message.ts";
import { blockHash, encodeBlock, readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { bodyRoot } from "../../../agent/core/ledger/blocks/bodyTree.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { wh } from "../../../agent/core/units.ts";
import { encodeVoteMessage, readWire } from "../../../agent/core/wire/envelope.ts";
import type { Transport } from "../../../agent/ports/transport.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { signMessage } from "../../support/ledger/fixtureSignatures.ts";

/** What the malicious DSO needs to sign its altered block. */
export type ByzantineOptions = { readonly context: LedgerContext; readonly secretKey: Uint8Array };

/**
 * Wraps an honest agent's transport, so that one trade of every new proposal becomes one Wh larger. `onLie` is called
 * with each altered proposal.
 */
export function lyingTransport(
  transport: Transport,
  options: () => ByzantineOptions,
  onLie: () => void,
): Transport {
  return wrappedTransport(transport, {
    publish: (channel, bytes) => {
      const { context, secretKey } = options();
      const read =
        channel === "votes"
          ? readWire(channel, bytes, context.roster.chainId, () => context.voters.voters)
          : null;
      const isProposal =
        read?.kind === "accept" && read.value.kind === "vote" && read.value.message.kind === "proposal";
      if (!isProposal) return transport.publish(channel, bytes);
      const altered = withAlteredTrade(read.value.message as Proposal, context, secretKey);
      if (altered === null) return transport.publish(channel, bytes);
      onLie();
      return transport.publish(
        channel,
        encodeVoteMessage(altered, context.roster.chainId, context.voters.voters),
      );
    },
  });
}

/** Returns the proposal with its first trade one Wh larger, hashed and signed again, or null if it has no trade. */
export function withAlteredTrade(
  proposal: Proposal,
  context: LedgerContext,
  secretKey: Uint8Array,
): Proposal | null {
  const read = proposal.body === null ? null : readBlock(proposal.body);
  if (read?.kind !== "accept") return null;
  const [first, ...rest] = read.value.body.intervals;
  const [trade, ...others] = first?.outcome.trades ?? [];
  if (first === undefined || trade === undefined) return null;
  const trades = [{ ...trade, wh: wh(trade.wh + 1n) }, ...others];
  const body = {
    ...read.value.body,
    intervals: [{ ...first, outcome: { ...first.outcome, trades } }, ...rest],
  };
  const header = { ...read.value.header, bodyRoot: bodyRoot(body, read.value.header.rules) };
  const unsigned = { ...proposal, blockHash: blockHash(header), body: encodeBlock({ header, body }) };
  const signature = signMessage(
    secretKey,
    signBytesOf(unsigned, context.roster.chainId, context.roster.epoch),
  );
  return { ...unsigned, signature };
}
