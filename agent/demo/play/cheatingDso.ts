/**
 * Makes the demo's DSO cheat. Its agent is as honest as the others. This code sits between that agent and the network,
 * and replaces a proposal by one with an invented sale, which it signs with the gateway's own key.
 */

import { TransportError } from "../../adapters/transport/transportError.ts";
import { type Proposal, signBytesOf } from "../../core/consensus/message.ts";
import { type Block, blockHash, encodeBlock, readBlock } from "../../core/ledger/blocks/block.ts";
import { bodyRoot } from "../../core/ledger/blocks/bodyTree.ts";
import type { SettledInterval } from "../../core/ledger/settlement/settledInterval.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { Trade } from "../../core/market/pairing.ts";
import { UNDECLARED } from "../../core/market/provenance.ts";
import { costOf, type TradeEntry } from "../../core/market/settle.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type MicroCoins, microCoins, wh } from "../../core/units.ts";
import { ignore } from "../../core/verdict.ts";
import { encodeVoteMessage, readWire } from "../../core/wire/envelope.ts";
import type { Signer } from "../../ports/signer.ts";
import type { Transport } from "../../ports/transport.ts";
import { withMethods } from "./withMethods.ts";

/** This is more than the connection of a demo's home can carry in a quarter hour, so no honest trade has this size. */
export const INVENTED_WH = wh(5_000n);

/** A sale that the DSO has invented. `amount` is null if the street has no price. */
export type Forgery = Trade & { readonly amount: MicroCoins | null };

type Gateway = { readonly context: LedgerContext; readonly signer: Signer };
/** The signatures of the agent's proposal and of its replacement, and the message that carries the latter. */
type Replaced = Readonly<Record<"honest" | "forged" | "message", Uint8Array>>;

/** Replaces one proposal after each call of `arm`, whichever gateway makes it. */
export class CheatingDso {
  /** The homes to cheat, in the order of preference. */
  readonly #victims: readonly MemberId[];
  #isArmed = false;
  #forgery: Forgery | null = null;

  constructor(victims: readonly MemberId[]) {
    this.#victims = victims;
  }

  arm(): void {
    this.#isArmed = true;
  }

  /** Ends an attempt, and returns what the DSO has proposed in it. */
  take(): Forgery | null {
    const forgery = this.#forgery;
    this.#isArmed = false;
    this.#forgery = null;
    return forgery;
  }

  /**
   * Returns the transport that a gateway's agent gets. It also keeps the two proposals apart, because synchronisation
   * passes votes on. With both, the neighbours would hold evidence of a double vote instead of a wrong block. And an
   * agent that meets a vote of its own which it never cast takes its key for stolen, and stops voting.
   */
  wrap(transport: Transport, gateway: Gateway): Transport {
    let replaced: Replaced | null = null;
    const has = (bytes: Uint8Array, which: "honest" | "forged") =>
      replaced !== null && Buffer.from(bytes).includes(Buffer.from(replaced[which]));

    return withMethods(transport, {
      publish: async (channel, bytes) => {
        const proposal = this.#isArmed && channel === "votes" ? freshProposalIn(bytes, gateway) : null;
        if (proposal !== null) replaced = await this.#replace(proposal, gateway);
        return transport.publish(channel, replaced && has(bytes, "honest") ? replaced.message : bytes);
      },
      start: (validate) =>
        transport.start((message) =>
          has(message.bytes, "forged") ? ignore("VOTE_STALE") : validate(message),
        ),
      serve: (handler) =>
        transport.serve(async (request) => {
          const answer = await handler(request);
          return answer !== null && has(answer, "honest") ? null : answer;
        }),
      request: async (peerId, bytes, limits) => {
        const answer = await transport.request(peerId, bytes, limits);
        if (has(answer, "forged")) throw new TransportError("TRANSPORT_UNANSWERED", { peerId });
        return answer;
      },
    });
  }

  async #replace(proposal: Proposal, { context, signer }: Gateway): Promise<Replaced | null> {
    const read = readBlock(proposal.body ?? new Uint8Array());
    if (read.kind !== "accept") return null;
    const from = read.value.header.dso;
    const to = this.#victims.find((victim) => victim !== from);
    if (to === undefined) return null;

    const trade = { from, to, wh: INVENTED_WH };
    const block = withTrade(read.value, trade);
    this.#isArmed = false;
    this.#forgery = { ...trade, amount: block.body.intervals[0]?.settlement?.trades.at(-1)?.paid ?? null };

    // The hash and the signature are right, so only a gateway that recomputes the trades can find the fault.
    const { chainId, epoch, voters } = context.voters;
    const unsigned = { ...proposal, blockHash: blockHash(block.header), body: encodeBlock(block) };
    const signature = await signer.sign(signBytesOf(unsigned, chainId, epoch));
    const message = encodeVoteMessage({ ...unsigned, signature }, context.roster.chainId, voters);
    return { honest: proposal.signature, forged: signature, message };
  }
}

/** Returns the proposal in a gossip message, unless it repeats a block that a quorum has already prepared. */
function freshProposalIn(bytes: Uint8Array, { context }: Gateway): Proposal | null {
  const read = readWire("votes", bytes, context.roster.chainId, () => context.voters.voters);
  if (read.kind !== "accept" || read.value.kind !== "vote") return null;

  const { message } = read.value;
  return message.kind === "proposal" && !message.justification?.prepared ? message : null;
}

/** Adds a trade to the first interval of a block. */
function withTrade({ header, body }: Block, trade: Trade): Block {
  const intervals = body.intervals.map((settled, at): SettledInterval => {
    if (at > 0) return settled;
    const { outcome, settlement } = settled;
    return {
      ...settled,
      outcome: { ...outcome, trades: [...outcome.trades, trade] },
      settlement: settlement && {
        ...settlement,
        trades: [...settlement.trades, ...entriesOf(trade, settlement.price)],
      },
    };
  });

  const forged = { ...body, intervals };
  return { header: { ...header, bodyRoot: bodyRoot(forged, header.rules) }, body: forged };
}

function entriesOf(trade: Trade, price: TradeEntry["price"] | null): readonly TradeEntry[] {
  if (price === null) return [];
  const amount = costOf(trade.wh, price);
  const none = microCoins(0n);
  return [
    { price, paid: amount, received: amount, fee: none, carbon: none, fuels: [[UNDECLARED, trade.wh]] },
  ];
}
