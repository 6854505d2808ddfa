import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  limitsOf,
  MAX_CONNECTIONS,
  MAX_MESSAGE_IDS,
  MESSAGE_ID_BYTES,
  STREAM_BUFFER_BYTES,
} from "../../../../../agent/adapters/transport/limits.ts";

const KIB = 1024;
const SIZES = Array.from({ length: 200 }, (_, index) => index + 1);

const test = suite("limitsOf");

test("connections are one per gateway that the street may come to have, and eight to spare", () => {
  assert.is(MAX_CONNECTIONS, 208);
});

test("a frame is 256 KiB up to 64 gateways, 1 MiB above", () => {
  assert.is(limitsOf(64).frameBytes, 256 * KIB);
  assert.is(limitsOf(65).frameBytes, 1024 * KIB);
});

test("four messages of full length and the announcements of all channels are read as one", () => {
  const tagAndLength = 2;
  for (const gateways of SIZES) {
    const { messageBytes } = limitsOf(gateways);
    const announcements = 3 * MAX_MESSAGE_IDS * (MESSAGE_ID_BYTES + tagAndLength);
    assert.ok(4 * messageBytes.votes + announcements < STREAM_BUFFER_BYTES, `${gateways} gateways`);
    assert.ok(messageBytes.readings <= messageBytes.votes);
  }
});

test("up to 12 gateways everybody is in everybody's mesh and gets every message first hand", () => {
  for (let gateways = 1; gateways <= 12; gateways += 1) {
    const { D, Dlo, Dhi, floodPublish } = limitsOf(gateways).mesh;
    assert.equal({ D, Dlo, floodPublish }, { D: 11, Dlo: 11, floodPublish: true });
    assert.ok(Dhi > D);
  }
});

test("above 12 gateways the mesh has degree 8", () => {
  for (const gateways of [13, 64, 200]) {
    const { D, floodPublish } = limitsOf(gateways).mesh;
    assert.equal({ D, floodPublish }, { D: 8, floodPublish: false });
  }
});

test("degrees keep gossipsub's own order: Dlo ≤ D ≤ Dhi, Dout < Dlo, Dout ≤ D / 2, Dscore ≤ D", () => {
  for (const gateways of SIZES) {
    const { D, Dlo, Dhi, Dout, Dscore } = limitsOf(gateways).mesh;
    assert.ok(Dlo <= D && D <= Dhi && Dout < Dlo && Dout <= D / 2 && Dscore <= D, `${gateways} gateways`);
  }
});

test.run();
