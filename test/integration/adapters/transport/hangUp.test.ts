/** Connections that end at an awkward moment leave nothing behind. */
import { multiaddr } from "@multiformats/multiaddr";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { createTransport } from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../../agent/adapters/transport/peerId.ts";
import { visitorNode } from "../../../../agent/adapters/transport/visits/dialInviter.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";

const test = suite("hanging up");

test("a connection that ends during its handshake leaves no timer", async () => {
  const timers = new Set<unknown>();
  const after = (_: number, wake: () => void) => {
    timers.add(wake);
    return () => void timers.delete(wake);
  };
  let isShaken = false;
  const called = createTransport({
    secretKey: seedOf(1),
    listen: ["/ip4/127.0.0.1/tcp/0"],
    roster: [{ peerId: peerIdOf(seedOf(2)), addresses: [] }],
    topicPrefix: "edso/1/test",
    logger: eventLog(),
    clock: { ...liveClock, after },
    onFault: (error) => assert.unreachable(String(error)),
    visitorAccess: {
      around: (gater, create) =>
        create({
          ...gater,
          denyInboundEncryptedConnection: (_, call) => {
            call.abort(new Error("hung up"));
            isShaken = true;
            return false;
          },
        }),
    },
  });
  const caller = await visitorNode(seedOf(2), () => {});
  try {
    await called.start(() => accept(null));
    await caller.dial(multiaddr(called.listenAddresses()[0])).catch(() => {});
    await until("the handshake is over", () => isShaken);
  } finally {
    await Promise.all([caller.stop(), called.stop()]);
  }
  assert.is(timers.size, 0);
});

test.run();
