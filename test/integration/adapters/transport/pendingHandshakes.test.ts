/** On a port that is open to the internet, clients that connect and send nothing do not keep a member out. */
import { connect, type Socket } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { accept } from "../../../../agent/core/verdict.ts";
import { openLibp2pStreet } from "../../../support/network/transportStreet.ts";

const test = suite("silent callers");
/** Eight connections a second are more than a stranger's host may open, but fewer than libp2p accepts from one host. */
const CALL_EVERY_MS = 125;
/** This many silent connections fill the pending slots that a street of two once had. */
const EARLY_CALLERS = 20;

test("a member connects at its first attempt while other clients keep connecting and send nothing", async () => {
  const street = await openLibp2pStreet({ gateways: ["anna", "bert"] });
  const callers: Socket[] = [];
  const anna = street.gateway("anna");
  const bert = street.gateway("bert");
  const port = Number(bert.address.split("/").at(-1));
  await bert.transport.start(() => accept(null));
  const calling = setInterval(
    () => callers.push(connect(port, "127.0.0.1").on("error", () => {})),
    CALL_EVERY_MS,
  );
  try {
    await street.until("the callers have connected", () => callers.length >= EARLY_CALLERS);
    await anna.transport.start(() => accept(null));
    await street.until("anna is in", () => bert.transport.peers().every((peer) => peer.connected));
    assert.not(anna.log.events.some(({ event }) => event === "peer_dial_failed"));
  } finally {
    clearInterval(calling);
    for (const socket of callers) socket.destroy();
    await street.close();
  }
});

test.run();
