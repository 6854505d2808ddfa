/** Streams of Modbus TCP messages with wrong lengths, in random pieces and with random pauses. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { awaitedAnswer } from "../../../../drivers/modbus/answerSearch.ts";
import { hasValidCrc, withCrc } from "../../../../drivers/modbus/crc16.ts";
import { tcpFraming } from "../../../../drivers/modbus/tcpFraming.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

const RUNS = { seed: propertySeed("tcpMessage"), numRuns: Number(process.env.EDSO_PROPERTY_RUNS ?? 3_000) };
const UNIT = 1;

type Exchange = { readonly request: readonly number[]; readonly body: readonly number[] };
type Sent = Exchange & { readonly stated: number; readonly bytes: readonly number[] };
type Piece = readonly [length: number, isPauseAfter: boolean];

const BYTE = fc.nat(255);
/** Real registers are mostly zeros and small numbers, as headers are. */
const HEADER_LIKE = fc.oneof(fc.constant(0), fc.nat(7), BYTE);
const PIECES = fc.array(fc.tuple(fc.integer({ min: 1, max: 30 }), fc.boolean()));

const test = suite("drivers/modbus/tcpMessage");

test("whatever the headers state, the answer is found behind late answers and in any pieces", async () => {
  // Values that spell a header may be refused, so these have no two zeros in a row.
  const plain = (one: Exchange) =>
    one.body[1] === 3
      ? { ...one, body: one.body.map((byte, at) => (at > 2 && at % 2 ? byte | 0x80 : byte)) }
      : one;
  const stream = fc.array(sentOf(exchangeOf(BYTE).map(plain)), { minLength: 1, maxLength: 4 });
  const property = fc.property(stream, PIECES, (all, pieces) => {
    // The length 2 announces an exception without a code, so a pause after two bytes would end it.
    const isBare = all.some(({ stated, body }) => stated === 2 && body.length === 3);
    const cuts = pieces.map(([length, isPause]): Piece => [length, isPause && !isBare]);
    const order = all.map((_, index) => index);
    assert.equal(receive(all, order, cuts), all.at(-1)?.body);
  });
  await fc.assert(property, RUNS);
});

test("values that look like headers, in any order of answers, are read correctly or refused", async () => {
  const stream = fc.array(sentOf(exchangeOf(HEADER_LIKE)), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(stream, fc.array(fc.nat(), { maxLength: 6 }), PIECES, assertNoWrongValue),
    RUNS,
  );
});

test("a message that has lost or gained bytes never gives a wrong value", async () => {
  const damaged = fc
    .tuple(exchangeOf(BYTE), fc.nat(), fc.integer({ min: -14, max: 14 }), fc.option(fc.nat(20)))
    .map(([one, position, change, constant]): Sent => {
      const bytes = [...one.body];
      const at = 3 + (position % (bytes.length - 2));
      bytes.splice(at, Math.max(0, -change), ...new Array<number>(Math.max(0, change)).fill(0xee));
      // No client can notice damage that the header and the byte count both hide.
      const stated = constant === null || constant === one.body.length ? bytes.length : constant;
      return { ...one, stated, bytes };
    })
    .filter(({ bytes }) => !hasValidCrc(Uint8Array.from(bytes)));
  const stream = fc.array(fc.oneof(damaged, sentOf(exchangeOf(BYTE))), { minLength: 1, maxLength: 4 });
  // A pause exactly where the byte count ends would make the message equal to a sound one.
  const unpaused = PIECES.map((pieces) => pieces.map(([length]): Piece => [length, false]));
  await fc.assert(
    fc.property(stream, fc.array(fc.nat(), { maxLength: 6 }), unpaused, assertNoWrongValue),
    RUNS,
  );
});

test.run();

function assertNoWrongValue(all: readonly Sent[], order: readonly number[], pieces: readonly Piece[]): void {
  const found = receive(all, order, pieces);
  // The connection compares the acknowledgement of a write with the request.
  if (found?.[1] === 3) assert.equal(found, all.at(-1)?.body);
}

/** Sends all requests, receives their answers in `order`, and returns the body that is taken for the last. */
function receive(all: readonly Sent[], order: readonly number[], pieces: readonly Piece[]): number[] | null {
  const framing = tcpFraming();
  const requests = all.map(({ request }) => withCrc(Uint8Array.from(request)));
  const messages = all.map(({ stated, bytes }, index) => {
    const header = framing.wrap(requests[index] as Uint8Array).subarray(0, 4);
    return [...header, stated >> 8, stated & 0xff, ...bytes];
  });
  const awaited = awaitedAnswer(requests.at(-1) as Uint8Array);
  const stream = order.flatMap((index) => messages[index % messages.length] ?? []);
  let received: Uint8Array = new Uint8Array();
  for (const [length, isPause] of [...pieces, [stream.length, true] as const]) {
    received = Uint8Array.from([...received, ...stream.splice(0, length)]);
    for (;;) {
      let found = framing.search(received, awaited);
      if (found.kind === "unconfirmed" && isPause) found = framing.search(received, awaited, true);
      if (found.kind === "answer") return [...found.frame.subarray(0, -2)];
      if (found.kind === "ambiguous" || found.kind === "broken") return null;
      if (found.kind !== "foreign") break;
      received = found.rest;
    }
  }
  return null;
}

/** A read, a write or a refused read. */
function exchangeOf(byte: fc.Arbitrary<number>): fc.Arbitrary<Exchange> {
  const read = fc.oneof(fc.integer({ min: 1, max: 12 }), fc.constantFrom(2, 60, 125)).chain((count) =>
    fc.array(byte, { minLength: 2 * count, maxLength: 2 * count }).map((data) => ({
      request: [UNIT, 3, 0, 0, 0, count],
      body: [UNIT, 3, 2 * count, ...data],
    })),
  );
  const write = fc.tuple(fc.constantFrom(5, 6, 16), byte, byte).map(([code, address, value]) => {
    const body = [UNIT, code, 0x9c, address, 0x80, value];
    return { request: body, body };
  });
  const refused = fc.integer({ min: 1, max: 11 }).map((code) => ({
    request: [UNIT, 3, 0, 0, 0, 2],
    body: [UNIT, 0x83, code],
  }));
  return fc.oneof(read, read, write, refused);
}

/** An intact body, under a header whose length is right, a little wrong, constant or arbitrary. */
function sentOf(exchange: fc.Arbitrary<Exchange>): fc.Arbitrary<Sent> {
  return exchange.chain((one) =>
    fc
      .oneof(
        fc.integer({ min: -3, max: 3 }).map((error) => one.body.length + error),
        fc.constantFrom(0, 6),
        fc.nat(0xffff),
      )
      .map((stated) => ({ ...one, stated, bytes: one.body })),
  );
}
