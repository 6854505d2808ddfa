/** Vectors of pairing and invitation messages. */

import { ed25519 } from "@noble/curves/ed25519.js";
import { encodeRefusal, readRefusal } from "../../../../agent/app/founding/wire.ts";
import { encode } from "../../../../agent/core/codec.ts";
import {
  AUTOMATIC_ROUTE,
  invitationKeys,
  inviterMark,
  readInvitation,
  showInvitation,
  visitSecret,
} from "../../../../agent/core/membership/invitationCode.ts";
import { listenerSecretOf, pairSecretOf } from "../../../../agent/core/membership/meetingSecrets.ts";
import {
  beginRun,
  encodeHello,
  founderData,
  type Hello,
  keysOf,
  openNote,
  readFounder,
  readHello,
  readNote,
  writeNote,
} from "../../../../agent/core/membership/pairing.ts";
import { cborPass, isPassOf, type Pass, passDecoder } from "../../../../agent/core/membership/pass.ts";
import { shortCodeOf } from "../../../../agent/core/membership/shortCode.ts";
import {
  encodeJoinAnswer,
  encodeJoinRequest,
  type JoinAnswer,
  PASS_REQUEST,
  readJoinAnswer,
  readJoinRequest,
} from "../../../../agent/core/wire/joinRequest.ts";
import {
  FOUNDER,
  HELLO,
  INVITATION,
  NOTE_KINDS,
  PAIRING_REFUSAL,
  PASS,
  VISIT_ANSWERS,
  VISIT_REQUESTS,
} from "../samples/joining.ts";
import { bytesFrom, CHAIN_ID, keyFrom, mapSamples, type Samples } from "../samples/values.ts";
import { accepted, decodingWith, hex, vectorsOf } from "../vector.ts";

const NOTE = { key: bytesFrom(0x0e, 32), id: bytesFrom(0x0f, 16), content: bytesFrom(0x10, 7) };

export const JOINING_VECTORS = {
  ...vectorsOf("visit request", VISIT_REQUESTS, {
    encode: encodeJoinRequest,
    decode: (encoded) => accepted(readJoinRequest(encoded)),
  }),
  ...vectorsOf<JoinAnswer>("visit answer", VISIT_ANSWERS, {
    encode: encodeJoinAnswer,
    decode: (encoded) => accepted(readJoinAnswer(encoded)),
  }),
  ...vectorsOf(
    "pass",
    { "with a succession": PASS, "without an end": { ...PASS, untilSeconds: null, line: [] } },
    {
      encode: (pass) => encode(cborPass(pass)),
      decode: decodingWith(passDecoder),
      facts: (pass) => ({ verified: bytesVerifiedFor(pass) }),
    },
  ),
  ...vectorsOf(
    "invitation code",
    {
      plain: INVITATION,
      "without an address": { ...INVITATION, routes: [AUTOMATIC_ROUTE] },
      "with both kinds of route": { ...INVITATION, routes: ["/ip4/198.51.100.3/tcp/4004", AUTOMATIC_ROUTE] },
    },
    {
      encode: (invitation) => new TextEncoder().encode(showInvitation(invitation)),
      decode: (encoded) => accepted(readInvitation(new TextDecoder().decode(encoded))),
      facts: (invitation) => ({
        ...mapSamples("key for ", invitationKeys(invitation), hex),
        inviterMark: hex(inviterMark(PASS.inviter)),
      }),
    },
  ),
  ...vectorsOf(
    "visit request",
    { "for the own pass": PASS_REQUEST },
    { encode: (bytes) => bytes, decode: null },
  ),
  ...vectorsOf<(secret: Uint8Array) => Uint8Array>(
    "meeting secret",
    {
      "of a listener": (shared) => listenerSecretOf(shared, PASS.inviter),
      "of a pair": (seed) =>
        pairSecretOf(seed, ed25519.getPublicKey(bytesFrom(0x15, 32))) ?? new Uint8Array(),
      "of an invitation": visitSecret,
    },
    { encode: (derive) => derive(bytesFrom(0x14, 32)), decode: null },
  ),
  ...vectorsOf(
    "pairing",
    { "hello without names": HELLO },
    { encode: encodeHello, decode: (encoded) => accepted(readHello(encoded)), facts: pairingKeys },
  ),
  ...vectorsOf(
    "pairing",
    { founder: FOUNDER },
    { encode: founderData, decode: (encoded) => accepted(readFounder(encoded)) },
  ),
  ...vectorsOf(
    "pairing",
    { refusal: PAIRING_REFUSAL },
    { encode: ({ refusal, seconds }) => encodeRefusal(refusal, seconds), decode: readRefusal },
  ),
  ...vectorsOf(
    "encrypted pairing note",
    mapSamples("", NOTE_KINDS, (kind) => ({ kind, ...NOTE })),
    {
      encode: ({ kind, key, id, content }) =>
        writeNote(kind, key, id, content, (count) => bytesFrom(0x11, count)),
      decode: (encoded, { kind, key }) => {
        const note = accepted(readNote(encoded, encoded.length));
        return { kind, key, id: note.id, content: accepted(openNote(note, kind, key)) };
      },
    },
  ),
};

/** Returns the sign bytes that the product verifies for a pass, since it exports no function for them. */
function bytesVerifiedFor(pass: Pass): readonly string[] {
  const messages: string[] = [];
  isPassOf(
    pass,
    { chainId: CHAIN_ID, gridAdminKey: keyFrom(0x1b) },
    (_, message) => messages.push(hex(message)) > 0,
  );
  return messages;
}

/** Returns the keys on which two gateways agree with one claim code and fixed random bytes. */
function pairingKeys({ sessionId }: Hello): Samples<string> {
  const code = shortCodeOf(bytesFrom(0x11, 5));
  const { scalar, share } = beginRun(code, sessionId, bytesFrom(0x12, 64));
  const heard = beginRun(code, sessionId, bytesFrom(0x13, 64)).share;
  const keys = keysOf({ sessionId, scalar, heard, founder: share, neighbour: heard });
  return { code, ...mapSamples("key for ", keys ?? {}, hex) };
}
