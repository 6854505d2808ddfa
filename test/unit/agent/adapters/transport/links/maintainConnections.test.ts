import { Writable } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { coalesceWrites } from "../../../../../../agent/adapters/transport/links/maintainConnections.ts";

const test = suite("writeTogether");

test("writes of one event loop turn are sent together and in order, and ending the stream loses nothing", async () => {
  const packets: string[] = [];
  const socket = new Writable({
    writev: (pieces, done) => {
      packets.push(pieces.map(({ chunk }) => chunk).join(""));
      done();
    },
  });
  coalesceWrites(socket);
  socket.write("a");
  await Promise.resolve();
  socket.write("b");
  await nextTurn();
  socket.write("c");
  socket.end();
  assert.equal(packets, ["ab", "c"]);
});

test.run();
