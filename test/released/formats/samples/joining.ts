/** Samples of the messages with which a gateway is paired with a street or invited to it. */

import type { StreetRefusal } from "../../../../agent/app/founding/wire.ts";
import type { Invitation } from "../../../../agent/core/membership/invitationCode.ts";
import type { Founder, Hello, NoteKind } from "../../../../agent/core/membership/pairing.ts";
import type { Pass } from "../../../../agent/core/membership/pass.ts";
import type { JoinAnswer, JoinRequest } from "../../../../agent/core/wire/joinRequest.ts";
import { DEED, ENROLMENT } from "./membership.ts";
import { type ByKind, bytesFrom, keyFrom, type Samples, signatureFrom } from "./values.ts";

export const PASS: Pass = {
  name: "house-5",
  peerId: `12D3KooW${"A".repeat(44)}`,
  inviter: `12D3KooW${"B".repeat(44)}`,
  untilSeconds: 1_790_001_501,
  signature: signatureFrom(0x01),
  line: [DEED],
};

export const VISIT_REQUESTS: Samples<JoinRequest> = {
  "with the half of a secret": { enrolment: ENROLMENT, half: bytesFrom(0x02, 32) },
  plain: { enrolment: ENROLMENT, half: null },
};

export const VISIT_ANSWERS: ByKind<JoinAnswer> = {
  papers: {
    kind: "papers",
    papers: {
      pass: PASS,
      genesis: bytesFrom(0x03, 5),
      addresses: bytesFrom(0x04, 6),
      relays: ["/dns4/relay.example/tcp/4003"],
    },
  },
  admitted: { kind: "admitted" },
  refused: { kind: "refused", code: "INVITATION_USED", detail: "used by house-4" },
};

export const INVITATION: Invitation = {
  secret: bytesFrom(0x05, 16),
  untilSeconds: 1_790_001_502,
  mark: bytesFrom(0x06, 12),
  routes: ["/ip4/198.51.100.3/tcp/4004", "/ip6/2001:db8::5/tcp/4006", "/dns4/relay.example/tcp/4007"],
};

export const FOUNDER: Founder = { name: "house-7", publicKey: keyFrom(0x08), microgridId: "elm-street" };
export const HELLO: Hello = { sessionId: bytesFrom(0x09, 16), share: bytesFrom(0x0a, 32) };

export const NOTE_KINDS: { readonly [Kind in NoteKind]: Kind } = {
  "code known": "code known",
  enrolled: "enrolled",
  renew: "renew",
  renewed: "renewed",
  terms: "terms",
  "terms seen": "terms seen",
  genesis: "genesis",
  "genesis kept": "genesis kept",
  name: "name",
};

export const PAIRING_REFUSAL: { readonly refusal: StreetRefusal; readonly seconds: number } = {
  refusal: "DOOR_CLOSED",
  seconds: 58,
};
