/** Samples of enrolments, roster changes, key successions and the genesis. */

import type { Constitution } from "../../../../agent/core/membership/constitution.ts";
import type { Contract } from "../../../../agent/core/membership/contracts.ts";
import type { Enrolment } from "../../../../agent/core/membership/enrolment.ts";
import type { GenesisBody } from "../../../../agent/core/membership/genesis.ts";
import type { ListedMeteringPoint } from "../../../../agent/core/membership/meteringPoints.ts";
import type { RecordTerms } from "../../../../agent/core/membership/recordTerms.ts";
import type { RosterChange, RosterDelta } from "../../../../agent/core/membership/rosterDelta.ts";
import type {
  Authority,
  SignedStep,
  SuccessionStatement,
  SuccessionStep,
} from "../../../../agent/core/membership/successionStatement.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import {
  ANNA,
  BEN,
  type ByKind,
  bytesFrom,
  CARA,
  DAVID,
  keyFrom,
  type OptionalFields,
  type Samples,
  signatureFrom,
} from "./values.ts";

export const ENROLMENT: Enrolment = {
  body: {
    microgridId: "elm-street",
    name: "house-1",
    publicKey: keyFrom(0x11),
    peerId: "peer-of-house-1",
    recordsKey: bytesFrom(0x12, 32),
    addresses: ["/ip4/192.0.2.1/tcp/4001", "/dns4/house-1.example/tcp/4002"],
    meters: [
      { serial: "C-101", role: "consumption", fuel: null },
      { serial: "G-102", role: "generation", fuel: "solar" },
    ],
    connectionRatingW: 17_250,
    area: "north",
  },
  signature: signatureFrom(0x13),
};

/** An enrolment in a street with aliases has a shorter value in place of its signature. */
export const ALIASED_ENROLMENT: Enrolment = {
  body: {
    microgridId: "oak-street",
    name: "alias-2",
    publicKey: keyFrom(0x14),
    peerId: "peer-of-alias-2",
    recordsKey: bytesFrom(0x15, 32),
    addresses: [],
    meters: [{ serial: "N-103", role: "grid", fuel: null }],
    connectionRatingW: 9_200,
    area: "south",
  },
  signature: bytesFrom(0x16, 32),
};

const FLAT: ListedMeteringPoint = {
  name: "flat-3",
  kind: "flat",
  meters: [{ serial: "F-104", role: "consumption", fuel: null }],
  ratingW: 7_400,
};
const PLANT: ListedMeteringPoint = {
  name: "roof",
  kind: "plant",
  meters: [{ serial: "P-105", role: "generation", fuel: "wind" }],
  ratingW: 30_000,
};

export const ROSTER_CHANGES: ByKind<RosterChange> & Samples<RosterChange> = {
  admit: { kind: "admit", enrolment: ENROLMENT, isVoter: true },
  "admit with an alias": { kind: "admit", enrolment: ALIASED_ENROLMENT, isVoter: false },
  revoke: { kind: "revoke", member: BEN },
  rekey: { kind: "rekey", member: CARA, enrolment: ENROLMENT },
  "rekey with an alias": { kind: "rekey", member: DAVID, enrolment: ALIASED_ENROLMENT },
  suspend: { kind: "suspend", member: DAVID },
  reinstate: { kind: "reinstate", member: CARA },
  points: { kind: "points", gateway: BEN, listed: [FLAT, PLANT], retired: [CARA, DAVID] },
};

export const ROSTER_DELTA: RosterDelta = {
  added: [ALIASED_ENROLMENT],
  removed: [ANNA],
  suspended: [BEN],
  guests: [CARA],
  meters: [{ member: DAVID, meter: 2, serial: "S-106" }],
};
export const ROSTER_DELTA_OPTIONS: OptionalFields<RosterDelta> = {
  points: [{ ...FLAT, gateway: BEN }],
  awaitingVote: [DAVID],
};

export const DEED: SuccessionStatement = {
  successor: keyFrom(0x17),
  sequence: 5,
  signature: signatureFrom(0x18),
};
export const OTHER_DEED: SuccessionStatement = {
  successor: keyFrom(0x19),
  sequence: 6,
  signature: signatureFrom(0x1a),
};

export const SUCCESSION_STEPS: { readonly [Name in `${Authority} ${SuccessionStep}`]: SignedStep } = {
  "grid-admin name": { authority: "grid-admin", step: "name", deed: DEED },
  "grid-admin take-over": { authority: "grid-admin", step: "take-over", deed: DEED },
  "regulator name": { authority: "regulator", step: "name", deed: OTHER_DEED },
  "regulator take-over": { authority: "regulator", step: "take-over", deed: OTHER_DEED },
};

export const CONSTITUTION: Constitution = { share: [2, 3], period: 672 };
export const RECORD_TERMS: RecordTerms = { keepers: [BEN, CARA], copies: 3, inquiryDays: 45 };

/** The rule sets of protocol version 4. */
export const VERSION_4_CONTRACTS: readonly Contract[] = [
  ["auction", 3],
  ["balancing", 2],
  ["curtailment", 2],
  ["membership", 4],
  ["policy", 4],
  ["provenance", 2],
  ["records", 1],
  ["settlement", 4],
  ["site", 1],
];

/** The rule sets of protocol version 1. */
export const VERSION_1_CONTRACTS: readonly Contract[] = [
  ["auction", 1],
  ["balancing", 1],
  ["curtailment", 1],
  ["membership", 1],
  ["policy", 1],
  ["provenance", 1],
  ["settlement", 1],
];

export const GENESIS_BODY: GenesisBody = {
  microgridId: "elm-street",
  gridAdminKey: keyFrom(0x1b),
  regulatorKey: keyFrom(0x1c),
  seed: bytesFrom(0x1d, 32),
  intervalMs: 900_000,
  timeLapse: 1,
  firstInterval: intervalIndex(1_900_000),
  mode: "grid-tied",
  termMax: 96,
  members: [ENROLMENT],
  contracts: VERSION_4_CONTRACTS,
  policies: [],
};
