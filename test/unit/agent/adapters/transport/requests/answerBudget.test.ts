import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  CONNECTIONS_PER_GATEWAY,
  limitsOf,
  MAX_ANSWERS_BYTES,
} from "../../../../../../agent/adapters/transport/limits.ts";
import { answerBudget } from "../../../../../../agent/adapters/transport/requests/answerBudget.ts";
import { MAX_REQUEST_STREAMS } from "../../../../../../agent/adapters/transport/requests/requestStreams.ts";

const test = suite("answerBudget");

test("can be used up to the last byte, and no further", () => {
  const room = answerBudget(10);
  assert.ok(room.take(4) !== null);
  assert.is(room.take(7), null);
  assert.ok(room.take(6) !== null);
  assert.is(room.take(1), null);
});

test("is refunded the unused part of an answer, and all of it once the answer is delivered", () => {
  const room = answerBudget(10);
  const place = room.take(10);
  place?.shrinkTo(4);
  assert.is(room.take(7), null);
  place?.shrinkTo(0);
  place?.shrinkTo(0);
  assert.ok(room.take(10) !== null);
  assert.is(room.take(1), null);
});

test("is enough for every stream of a street of 11, and for sixteen of the longest answers", () => {
  const others = 10;
  const streams = others * CONNECTIONS_PER_GATEWAY * MAX_REQUEST_STREAMS;
  assert.ok(streams * limitsOf(others + 1).frameBytes <= MAX_ANSWERS_BYTES);
  assert.is(16 * limitsOf(200).frameBytes, MAX_ANSWERS_BYTES);
});

test.run();
