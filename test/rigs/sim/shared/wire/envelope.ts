/** Decodes a gossip message once for all receivers, and encodes it once for all forwarders. */
import type { VoterListAt } from "../../../../../agent/core/consensus/messageCodec.ts";
import * as wire from "../../../../../agent/core/wire/envelope.ts";
import { shared } from "../sharedWork.ts";

type ReadWire = typeof wire.readWire;
type Asked = { readonly height: Parameters<VoterListAt>[0]; readonly electors: ReturnType<VoterListAt> };

export * from "../../../../../agent/core/wire/envelope.ts";
export const encodeReadingMessage: typeof wire.encodeReadingMessage = shared(wire.encodeReadingMessage);
export const encodeVoteMessage: typeof wire.encodeVoteMessage = shared(wire.encodeVoteMessage);
export const encodeTransactionMessage: typeof wire.encodeTransactionMessage = shared(
  wire.encodeTransactionMessage,
);

/** Returns the verdict and the voter lists that it depends on. */
const readAsking = shared(
  (...[channel, received, chainId, electorsAt]: Parameters<ReadWire>) => {
    const asked: Asked[] = [];
    const verdict = wire.readWire(channel, received, chainId, (height) => {
      const electors = electorsAt(height);
      asked.push({ height, electors });
      return electors;
    });
    return { verdict, asked };
  },
  (channel, received, chainId) => [channel, received, chainId],
);

/** Gateways that know the same voters share the first gateway's verdict. */
export const readWire: ReadWire = (channel, received, chainId, electorsAt) => {
  const { verdict, asked } = readAsking(channel, received, chainId, electorsAt);
  const isSame = asked.every(({ height, electors }) => electorsAt(height) === electors);
  return isSame ? verdict : wire.readWire(channel, received, chainId, electorsAt);
};
