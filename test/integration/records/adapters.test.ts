/** Records on a real disk, over real libp2p, and over HTTP. `npm run rig -- records` has a real S3 server and IPFS node. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readdir, stat } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { multiaddr } from "@multiformats/multiaddr";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ipfsNode, objectStore } from "../../../agent/adapters/records/externalStores.ts";
import { PACKING } from "../../../agent/adapters/records/packing.ts";
import { recordFiles } from "../../../agent/adapters/records/recordFiles.ts";
import { deleteProfileDays, profileRing } from "../../../agent/adapters/rings/profileRing.ts";
import { createTransport } from "../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import { readersKey } from "../../../agent/adapters/transport/records/readersKey.ts";
import { connectAsReader, recordChannel } from "../../../agent/adapters/transport/records/recordChannel.ts";
import { refusalCounter } from "../../../agent/adapters/transport/refusals.ts";
import { startRelay } from "../../../agent/adapters/transport/relay/relayServer.ts";
import { RequestStreams } from "../../../agent/adapters/transport/requests/requestStreams.ts";
import { visitorNode } from "../../../agent/adapters/transport/visits/dialInviter.ts";
import { GatewayVisitorAccess } from "../../../agent/adapters/transport/visits/gatewayVisitorAccess.ts";
import { VISIT_LIMITS } from "../../../agent/adapters/transport/visits/visitors.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { type Hash, hashOf, ZERO_HASH } from "../../../agent/core/hash.ts";
import { encodeContent, MAX_CONTENT_BYTES, readContent } from "../../../agent/core/records/content.ts";
import { cidOf, MAX_RECORD_BYTES } from "../../../agent/core/records/entry.ts";
import { DAY_SECONDS } from "../../../agent/core/records/timeRange.ts";
import { publicKeyOf, verifySignature } from "../../../agent/core/signature.ts";
import { accept } from "../../../agent/core/verdict.ts";
import { liveClock } from "../../support/base/liveClock.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { DAY_MS, plantedDay } from "../../support/streets/plantedDay.ts";

const test = suite("adapters of records");
const MODULES = { clock: liveClock, logger: eventLog(), listen: ["/ip4/127.0.0.1/tcp/0"] };
const KEY = new Uint8Array(32).fill(1);
const codeOf = (work: Promise<unknown>) =>
  work.then(
    () => "none",
    ({ code }) => code,
  );

test("a busy and a quiet day have the same size, a day that does not fit is refused, and unpacking is bounded", async () => {
  const points = plantedDay(DAY_MS, 10);
  const sizeOf = async (content: Uint8Array) => (await PACKING.pack(content, KEY, KEY))?.length;
  for (const day of [points, []]) assert.is(await sizeOf(encodeContent({ roles: [], points: day })), 131_072);
  assert.is(await sizeOf(randomBytes(MAX_RECORD_BYTES)), undefined);
  assert.is(
    await PACKING.unpack((await PACKING.pack(new Uint8Array(MAX_CONTENT_BYTES + 1), KEY, KEY))!, KEY, KEY),
    null,
  );
  assert.is(readContent(encodeContent({ roles: [], points }), { from: 0, to: DAY_SECONDS }), null);
});

test("only the agent can read the files, and days of the load profile are deleted completely", () =>
  withTemporaryDirectory(async (root) => {
    const files = recordFiles(`${root}/records`);
    assert.equal([await files.names(), await files.read("one")], [[], null]);
    await Promise.all([files.write("one", KEY), files.write("two", KEY), files.remove("two")]);
    assert.equal([await files.names(), toHex((await files.read("one"))!)], [["one"], toHex(KEY)]);
    assert.is((await stat(`${root}/records/one`)).mode & 0o777, 0o600);
    await profileRing(`${root}/profile`, { keepDays: 9, maxMebibytes: 16 }).add(
      [1, 2, 3].flatMap((day) => plantedDay(day * DAY_MS, 43_200)),
    );
    await deleteProfileDays(`${root}/profile`, 2 * DAY_MS, 3 * DAY_MS);
    assert.equal(await readdir(`${root}/profile`), ["1970-01-02.log", "1970-01-04.log"]);
  }));

test("once the street keeps records, a reader gets the largest block directly and through a relay, but cannot sync", async () => {
  const street = {
    name: "ours",
    members: [peerIdOf(KEY)],
    chainId: ZERO_HASH,
    gridAdminKey: publicKeyOf(KEY),
  };
  const passStore = () => ({ load: async () => null, keep: async () => {} });
  const relay = await startRelay({
    ...MODULES,
    streets: [street],
    passStore,
    verify: verifySignature,
    secretKey: KEY.with(0, 2),
    bytesADay: 1e9,
  });
  const relays = relay.addresses();
  const reception = new GatewayVisitorAccess(relays, MODULES);
  const transport = createTransport({
    ...MODULES,
    secretKey: KEY,
    relays,
    visitorAccess: reception,
    roster: [],
    topicPrefix: "test",
    onFault: () => {},
  });
  const visitor = await visitorNode(readersKey(ZERO_HASH), () => {});
  const call = async (chainId: Hash, way: string) => {
    const line = await connectAsReader(chainId, ["no address", way], MODULES);
    return line
      .ask(new Uint8Array(MAX_RECORD_BYTES))
      .then(
        ({ length }) => length,
        ({ code }) => code,
      )
      .finally(line.end);
  };
  try {
    await transport.start(() => accept(null));
    await until("it has its place", () => transport.listenAddresses().length > 1);
    const ways = transport.listenAddresses();
    assert.is(await call(ZERO_HASH, ways[0]!), "RECORDS_UNREACHABLE");
    for (const line of [transport, await recordChannel(reception.admitReaders(`${visitor.peerId}`), MODULES)])
      line.serve(async ({ bytes }) => bytes);
    for (const way of ways)
      assert.equal(
        [await call(ZERO_HASH, way), await call(hashOf(KEY), way)],
        [MAX_RECORD_BYTES, "RECORDS_UNREACHABLE"],
        way,
      );
    const sync = new RequestStreams({
      ...MODULES,
      refusals: refusalCounter(MODULES.logger),
      maxAnswerBytes: () => 99,
      onFault: () => {},
    });
    assert.is(
      await codeOf(sync.request(await visitor.dial(multiaddr(ways[0])), KEY, VISIT_LIMITS)),
      "TRANSPORT_UNANSWERED",
    );
  } finally {
    for (const part of [visitor, transport, relay]) await part.stop();
  }
});

test("a store's redirects are not followed, and its answers are limited in size", async () => {
  const asked: string[] = [];
  const server = createServer(({ method, url = "" }, response) => {
    asked.push(`${method} ${url.replace(/bafkrei\w+/, "CID")}`);
    if (method === "GET") response.write(new Uint8Array(2 * MAX_RECORD_BYTES));
    else response.writeHead(307, { location: "/elsewhere" }).end();
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/own/`;
  const { signal } = new AbortController();
  const bucket = objectStore(
    { url, region: "here", accessKeyId: "edso", secret: async () => "secret" },
    signal,
  );
  try {
    assert.match(
      String(await bucket.get(ZERO_HASH).catch((error) => error.detail.why)),
      "more than any block",
    );
    for (const store of [bucket, ipfsNode(url, signal)])
      assert.is(await codeOf(store.remove(ZERO_HASH)), "RECORDS_STORE");
    assert.equal(asked, ["GET /own/CID", "DELETE /own/CID.car", "POST /own/api/v0/pin/rm?arg=CID"]);
  } finally {
    server.close().closeAllConnections();
  }
});

test("a block that Kubo keeps with the status 200 is not taken as removed", async () => {
  // These are the answers of Kubo 0.40.1 for a block in a pinned folder, and for one that it has removed.
  const answers = ['{"Hash":"bafk","Error":"pinned via bafy"}\n', '{"Hash":"bafk"}\n'];
  const server = createServer(({ url }, response) =>
    response.end(url?.includes("block/rm") ? answers.shift() : "{}"),
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  const store = ipfsNode(
    `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    new AbortController().signal,
  );
  try {
    assert.match(String(await store.remove(ZERO_HASH).catch((error) => error.detail.why)), "pinned via bafy");
    await store.remove(ZERO_HASH);
  } finally {
    server.close().closeAllConnections();
  }
});

test("an IPFS node receives a block as the file of a form", async () => {
  const block = Buffer.concat([randomBytes(1_000), Buffer.from("\r\n--\r\n")]);
  const server = createServer(async (request, response) => {
    const form = await new Response(await buffer(request), { headers: request.headers }).formData();
    response.end(`${cidOf(hashOf(new Uint8Array(await form.get("data").arrayBuffer())))}`);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const store = ipfsNode(`http://127.0.0.1:${server.address().port}`, new AbortController().signal);
  const put = (digest) => codeOf(store.put({ keyEnvelope: { body: { entry: { digest } } }, block }));
  try {
    assert.equal([await put(hashOf(block)), await put(ZERO_HASH)], ["none", "RECORDS_STORE"]);
  } finally {
    server.close().closeAllConnections();
  }
});

test.run();
