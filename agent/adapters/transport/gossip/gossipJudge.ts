/** Hands what gossip brings to the judge, within the length of its channel, and counts the verdicts. */
import { TopicValidatorResult } from "@chainsafe/libp2p-gossipsub";
import type { Judge, Received } from "../../../ports/transport.ts";
import type { Limits } from "../limits.ts";
import { type Counters, TO_GOSSIPSUB } from "./gossipCounters.ts";

/** What it is made of. */
export type GossipJudgeModules = {
  readonly limits: () => Limits;
  readonly counters: Counters;
  /** @returns null while the transport is stopped */
  readonly judge: () => Judge | null;
  /** Told of a judge that threw: a bug of ours. */
  readonly onFault: (error: unknown) => void;
};

/** @param modules of the transport @returns gossipsub's verdict about each message */
export function gossipJudge(modules: GossipJudgeModules): (received: Received) => TopicValidatorResult {
  const { limits, counters, judge, onFault } = modules;
  return (received) => {
    const { channel, bytes } = received;
    const judging = judge();
    if (judging === null) return TopicValidatorResult.Ignore;
    if (bytes.length > limits().messageBytes[channel]) {
      counters[channel].reject += 1;
      return TopicValidatorResult.Reject;
    }
    try {
      const { kind } = judging(received);
      counters[channel][kind] += 1;
      return TO_GOSSIPSUB[kind];
    } catch (error) {
      onFault(error);
      return TopicValidatorResult.Ignore;
    }
  };
}
