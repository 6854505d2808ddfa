/** Tests PCP against a fake router on loopback. The bytes are worked out from RFC 6887, sections 7 and 11.1. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { nonceOf, pinholeByPcp } from "../../../../agent/adapters/router/pcp.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { simulateTimers } from "../../../support/fakes/simulatedTimers.ts";

const test = suite("PCP");
simulateTimers(test);
/** IPv4's loopback in IPv6's form: not every machine has ::1. */
const HOST = "::ffff:127.0.0.1";
const HEX = "00000000000000000000ffff7f000001";
const head = (result: string) => `028100${result}00000e1000000001${"00".repeat(12)}`;

async function ask(answer: (body: string) => string) {
  const socket = createSocket("udp4").bind(0, "127.0.0.1");
  let request = "";
  socket.on("message", (bytes, { port, address }) => {
    request = bytes.toString("hex");
    socket.send(Buffer.from(answer(request.slice(48)), "hex"), port, address);
  });
  await once(socket, "listening");
  const router = { host: HOST, port: socket.address().port };
  const isOpen = await pinholeByPcp({ host: HOST, bytes: Buffer.from(HEX, "hex"), router }, 4001, 3600);
  socket.close();
  return { isOpen, request };
}

test("asks for its own TCP port on its own address", async () => {
  const { isOpen, request } = await ask((body) => head("00") + body);
  assert.ok(isOpen);
  assert.match(request, new RegExp(`^0201000000000e10${HEX}.{24}060000000fa10fa1${HEX}$`));
});

test("treats a refusal, an answer to another request or a truncated answer as a failure", async () => {
  assert.not((await ask((body) => head("02") + body)).isOpen);
  assert.not((await ask((body) => head("00") + "00".repeat(12) + body.slice(24))).isOpen);
  assert.not((await ask(() => head("00"))).isOpen);
});

test("the nonce is stable on one machine, and differs between machines at the same address", () =>
  withTemporaryDirectory(async (root) => {
    for (const machine of ["one", "other"]) await writeFile(join(root, machine), machine);
    const on = async (machine: string) =>
      (await nonceOf(Buffer.from(HEX, "hex"), join(root, machine))).toString("hex");
    const nonces = await Promise.all(["one", "other", "none", "one", "none"].map(on));
    assert.equal(
      nonces.map((nonce) => nonces.indexOf(nonce)),
      [0, 1, 2, 0, 2],
    );
  }));

test.run();
