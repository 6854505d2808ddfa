/** Runs the production code that tracks releases and chooses topics, for a simulated gateway. */
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import { protocolVersionOf } from "../../../../agent/core/membership/contracts.ts";
import type { Clock } from "../../../../agent/ports/clock.ts";
import type { Received } from "../../../../agent/ports/transport.ts";
import { Releases, type ReleasesModules } from "../../../../agent/services/ledger/releases.ts";
import { type PublisherModules, publisher } from "../../../../agent/services/network/publisher.ts";
import type { Gateway } from "../gateway.ts";
import type { Said } from "../gatewayWorld.ts";
import type { SimLedger } from "../simLedger.ts";

/** A message and its topic. */
export type Posted = Pick<Received, "channel" | "bytes">;

/**
 * Creates the release tracker of a gateway that is starting.
 * @param ledger must not be open yet, so that the service starts without waiting and sees each block as it is opened
 */
export function simReleases({ context, release }: Gateway, ledger: SimLedger, clock: Clock): Releases {
  const followed: ReleasesModules["ledger"] = {
    get state() {
      return ledger.state;
    },
    get next() {
      return ledger.next;
    },
    onHeight: () => () => {},
    onCommit: (listener) =>
      ledger.onCommit(({ block }) => {
        const read = readBlock(block);
        if (read.kind === "accept") listener({ block: read.value } as Parameters<typeof listener>[0]);
      }),
  };
  const store = { rules: 0, block: async () => null };
  const releases = new Releases({
    context,
    ledger: followed,
    store,
    clock,
    newestProtocolVersion: release,
    onFault: () => {},
  });
  // The releases of other gateways matter only for the first version change.
  if (protocolVersionOf(context.genesis.contracts) === 1) void releases.start();
  return releases;
}

/** Returns a running gateway's message on the topic that the production code chooses. */
export function posted(from: Gateway, said: Said, wire: Uint8Array): Posted {
  let found: Posted = { channel: said.channel, bytes: wire };
  const publish = (channel: Posted["channel"], bytes: Uint8Array) => {
    if (channel === "newer") found = { channel, bytes };
    return { catch: () => {} };
  };
  const contextAt: PublisherModules["contextAt"] = (at) => from.life.ledger.contextAt(at);
  const own = publisher({
    context: from.context,
    contextAt,
    transport: { publish },
  } as unknown as PublisherModules);
  if (said.channel === "transactions") own.transaction(said.signed);
  if (said.channel === "votes" && said.message.kind === "proposal") own.vote(said.message);
  return found;
}
