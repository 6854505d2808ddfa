/**
 * Checks the length of each gossip message against its channel's limit, passes the message to the validator,
 * and counts the verdicts.
 */
import { TopicValidatorResult } from "@chainsafe/libp2p-gossipsub";
import type { GossipValidator, Received } from "../../../ports/transport.ts";
import type { Limits } from "../limits.ts";
import { type Counters, TO_GOSSIPSUB } from "./gossipCounters.ts";

/** Dependencies of {@link topicValidator}. */
export type TopicValidatorModules = {
  readonly limits: () => Limits;
  readonly counters: Counters;
  /** Returns the validator, or null while the transport is stopped. */
  readonly validator: () => GossipValidator | null;
  /** Called when the validator throws, which is a bug. */
  readonly onFault: (error: unknown) => void;
};

/** Returns the function that gives gossipsub its verdict on each message. */
export function topicValidator(modules: TopicValidatorModules): (received: Received) => TopicValidatorResult {
  const { limits, counters, validator, onFault } = modules;
  return (received) => {
    const { channel, bytes } = received;
    // Nothing can be judged before the services run, and the sender is not at fault for that.
    const validate = validator();
    if (validate === null) return TopicValidatorResult.Ignore;

    // The size is checked before anything is decoded.
    if (bytes.length > limits().messageBytes[channel]) {
      counters[channel].reject += 1;
      return TopicValidatorResult.Reject;
    }

    // An exception is this gateway's own bug. It is reported as a fault, and must not lower the sender's score.
    try {
      const { kind } = validate(received);
      counters[channel][kind] += 1;
      return TO_GOSSIPSUB[kind];
    } catch (error) {
      onFault(error);
      return TopicValidatorResult.Ignore;
    }
  };
}
