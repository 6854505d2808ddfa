/** What a peer that is not on the roster can do while a restored gateway looks for its neighbours. */
import { multiaddr } from "@multiformats/multiaddr";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { createTransport } from "../../../agent/adapters/transport/libp2pTransport.ts";
import { RECORDS_PROTOCOL } from "../../../agent/adapters/transport/records/readersKey.ts";
import { recordChannel } from "../../../agent/adapters/transport/records/recordChannel.ts";
import { refusalCounter } from "../../../agent/adapters/transport/refusals.ts";
import { RequestStreams, SYNC_PROTOCOL } from "../../../agent/adapters/transport/requests/requestStreams.ts";
import { visitorNode } from "../../../agent/adapters/transport/visits/dialInviter.ts";
import { GatewayVisitorAccess } from "../../../agent/adapters/transport/visits/gatewayVisitorAccess.ts";
import { VISIT_LIMITS, VISIT_PROTOCOL } from "../../../agent/adapters/transport/visits/visitors.ts";
import { accept } from "../../../agent/core/verdict.ts";
import { liveClock } from "../../support/base/liveClock.ts";
import { until } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";

const MODULES = { clock: liveClock, logger: eventLog(), listen: ["/ip4/127.0.0.1/tcp/0"], onFault: () => {} };
const KEY = new Uint8Array(32).fill(1);

const streamsOf = (protocol: string) =>
  new RequestStreams({
    ...MODULES,
    protocol,
    refusals: refusalCounter(MODULES.logger),
    maxAnswerBytes: () => 99,
  });

test("an unknown caller can answer a request, can make none, and is then disconnected", async () => {
  const access = new GatewayVisitorAccess([], MODULES);
  const transport = createTransport({
    ...MODULES,
    secretKey: KEY,
    visitorAccess: access,
    roster: [],
    topicPrefix: "test",
  });
  const caller = await visitorNode(KEY.with(0, 2), () => {});
  try {
    await transport.start(() => accept(null));
    const answering = streamsOf(SYNC_PROTOCOL);
    await caller.handle(SYNC_PROTOCOL, (stream) => answering.answer(stream, "gateway"));
    for (const server of [answering, transport, access, await recordChannel(access.node, MODULES)])
      server.serve(async ({ bytes }) => bytes);
    let answer: Uint8Array | undefined;
    let hasTried = false;
    access.serveUnknown({
      isWanted: () => true,
      meet: async ({ request }) => {
        answer = await request(KEY, VISIT_LIMITS);
        await until("the caller has tried", () => hasTried);
      },
    });
    const connection = await caller.dial(multiaddr(transport.listenAddresses()[0]));
    await until("the caller has answered", () => answer?.length === KEY.length);
    const codes: string[] = [];
    for (const protocol of [SYNC_PROTOCOL, VISIT_PROTOCOL, RECORDS_PROTOCOL])
      await streamsOf(protocol)
        .request(connection, KEY, VISIT_LIMITS)
        .catch(({ code }) => codes.push(code));
    const { status } = connection;
    hasTried = true;
    assert.equal([status, ...codes], ["open", ...Array(3).fill("TRANSPORT_UNANSWERED")]);
    await until("the caller is disconnected", () => connection.status !== "open");
  } finally {
    for (const part of [caller, transport]) await part.stop();
  }
});

test.run();
