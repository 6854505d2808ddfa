/** Which pending connection is dropped when the limit is reached. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  type InboundConnection,
  MAX_PENDING_HANDSHAKES,
  pendingHandshakes,
} from "../../../../../../agent/adapters/transport/gate/pendingHandshakes.ts";

const test = suite("pending handshakes");

function caller(name: string, gone: string[]) {
  let close = () => {};
  const made = {
    abort: () => void gone.push(name),
    addEventListener: (_: string, listener: () => void) => {
      close = listener;
    },
  };
  return { caller: made as unknown as InboundConnection, close: () => close() };
}

test("the connection that has waited longest is dropped for the next", () => {
  const gone: string[] = [];
  const room = pendingHandshakes();
  const callers = Array.from({ length: MAX_PENDING_HANDSHAKES + 2 }, (_, index) =>
    caller(String(index), gone),
  );
  for (const { caller: one } of callers) room.enter(one);
  assert.equal(gone, ["0", "1"]);
});

test("an authenticated or closed connection does not count", () => {
  const gone: string[] = [];
  const room = pendingHandshakes();
  const [shown, closed, ...others] = Array.from({ length: MAX_PENDING_HANDSHAKES + 2 }, (_, index) =>
    caller(String(index), gone),
  );
  if (shown === undefined || closed === undefined) return assert.unreachable();
  room.enter(shown.caller);
  room.enter(closed.caller);
  room.leave(shown.caller);
  closed.close();
  for (const { caller: one } of others) room.enter(one);
  assert.equal(gone, []);
});

test.run();
