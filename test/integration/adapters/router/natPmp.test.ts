/** Tests NAT-PMP against a fake router on loopback. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { externalHostByNatPmp, mapByNatPmp } from "../../../../agent/adapters/router/natPmp.ts";
import { simulateTimers } from "../../../support/fakes/simulatedTimers.ts";

const test = suite("NAT-PMP");
simulateTimers(test);

/**
 * Runs a router that replies to each datagram with `answer`. The bytes are worked out from RFC 6886, sections 3.2 and
 * 3.3.
 */
async function withRouter(
  answer: (request: Buffer) => Uint8Array,
  use: (router: { host: string; port: number }) => Promise<void>,
): Promise<void> {
  const socket = createSocket("udp4");
  socket.on("message", (request, { port, address }) => socket.send(answer(request), port, address));
  socket.bind(0, "127.0.0.1");
  await once(socket, "listening");
  try {
    await use({ host: "127.0.0.1", port: socket.address().port });
  } finally {
    socket.close();
  }
}

test("asks for the port and takes the one that the router chose", async () => {
  const requests: string[] = [];
  const answer = (request: Buffer) => {
    requests.push(request.toString("hex"));
    return Buffer.from("0082000000000001" + "0fa1" + "9c41" + "00000e10", "hex");
  };
  await withRouter(answer, async (router) => {
    assert.is(await mapByNatPmp(router, 4001, 3600), 0x9c41);
  });
  assert.equal(requests, ["000200000fa10fa100000e10"]);
});

test("reads the external address", async () => {
  await withRouter(
    () => Buffer.from("008000000000000164400102", "hex"),
    async (router) => assert.is(await externalHostByNatPmp(router), "100.64.1.2"),
  );
});

test("treats a refusal, another port or a truncated answer as a failure", async () => {
  for (const answer of ["008200020000000100000000" + "00000000", "00820000000000010fa29c4100000e10", "0082"])
    await withRouter(
      () => Buffer.from(answer, "hex"),
      async (router) => assert.is(await mapByNatPmp(router, 4001, 3600), null),
    );
});

test.run();
