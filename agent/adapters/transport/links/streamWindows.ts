/**
 * Yamux tells the sender after every frame that it may send as much again: a packet back for each message, to be
 * encrypted, sent, acknowledged and read.
 *
 * @source @libp2p/yamux, src/stream.ts, `handleData`
 */
import { StreamState, YamuxStream } from "@libp2p/yamux/stream";

/** An eighth of the smallest window, so that no sender waits for it. */
const TOP_UP_BYTES = 32 * 1024;

/** What the library's type does not tell of. */
type Window = {
  readonly state: StreamState;
  readonly recvWindow: number;
  readonly recvWindowCapacity: number;
};

const topUp = YamuxStream.prototype.sendWindowUpdate;

/** From now on every stream of this process tops its window up only when that is worth a packet. */
export function topUpSeldom(): void {
  YamuxStream.prototype.sendWindowUpdate = function () {
    const { state, recvWindow, recvWindowCapacity } = this as unknown as Window;
    // The same frame opens a stream, and accepts one.
    if (state !== StreamState.Established || recvWindow - recvWindowCapacity >= TOP_UP_BYTES)
      topUp.call(this);
  };
}
