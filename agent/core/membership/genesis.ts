/**
 * The genesis of a microgrid: everything that must be equal on every gateway, signed by the GridAdmin.
 * Its hash is the chain id that every signature is bound to.
 */

import { type Cbor, encode, withAdded } from "../codec.ts";
import { type Hash, hashOf, ZERO_HASH } from "../hash.ts";
import { signBytes } from "../signature.ts";
import type { IntervalIndex } from "../units.ts";
import { memberIdOf } from "./address.ts";
import type { WithDirectory } from "./aliases.ts";
import { type Constitution, cborConstitution } from "./constitution.ts";
import { type Contract, cborContracts } from "./contracts.ts";
import { Directory } from "./directory.ts";
import { enclose } from "./enclosure.ts";
import { cborEnrolment, type Enrolment, isAliased } from "./enrolment.ts";
import { cborSignedPolicy, type SignedPolicy } from "./policy.ts";
import { cborRecordTerms, type RecordTerms } from "./recordTerms.ts";

/** Whether the microgrid has a base-load supplier (`grid-tied`) or only itself (`islanded`). */
export const GRID_MODES = ["islanded", "grid-tied"] as const;
export type GridMode = (typeof GRID_MODES)[number];

/** What the GridAdmin decides once; the directory is no part of its bytes. */
export type GenesisBody = WithDirectory & {
  readonly microgridId: string;
  /** The GridAdmin's compressed P-256 key. */
  readonly gridAdminKey: Uint8Array;
  /** The Regulator's compressed P-256 key: it signs policies and nothing else. */
  readonly regulatorKey: Uint8Array;
  /** 32 random bytes: the order of ties and of the first candidates. */
  readonly seed: Uint8Array;
  /** Length of an interval in ms, 1 s to 1 day. */
  readonly intervalMs: number;
  /** Metered seconds per second, 1 on real meters; above 1 only for simulated meters in time-lapse. */
  readonly timeLapse: number;
  /** The interval that block 1 begins with. */
  readonly firstInterval: IntervalIndex;
  readonly mode: GridMode;
  /** Blocks after which a DSO's term ends. */
  readonly termMax: number;
  readonly members: readonly Enrolment[];
  /** The rule sets that the street computes with. */
  readonly contracts: readonly Contract[];
  /** The first policies; the GridAdmin's signature of the genesis is its half of them. Without one no coin moves. */
  readonly policies: readonly SignedPolicy[];
  /** How its households decide; absent where the GridAdmin does. */
  readonly constitution?: Constitution;
  /** Absent where no records are kept until the GridAdmin says so. */
  readonly records?: RecordTerms;
};

/** A genesis with the GridAdmin's signature. */
export type Genesis = {
  readonly body: GenesisBody;
  readonly signature: Uint8Array;
  /** The sealed directory of the first day. */
  readonly enclosure?: Uint8Array;
};

/** Most members of one microgrid; larger streets are split into cells. @source docs/decisions.md, "QBFT with a DSO that stays in office" */
export const MAX_MEMBERS = 200;
/** Longest encoded genesis in bytes. */
export const MAX_GENESIS_BYTES = 1_048_576;
/** Shortest and longest interval in ms. */
export const INTERVAL_RANGE_MS = { min: 1_000, max: 86_400_000 } as const;

/** Version 1 had no regulator, contracts, policies or areas. */
export const GENESIS_VERSION = 2;

/** @param genesis signed @returns its canonical bytes, as in `genesis.cbor` */
export function encodeGenesis(genesis: Genesis): Uint8Array {
  return enclose(encode([cborBody(genesis.body), genesis.signature]), genesis.enclosure ?? null);
}

/** @param body any @returns it with a closed directory where its members have aliases */
export function withDirectory(body: GenesisBody): GenesisBody {
  const founder = body.members.find(isAliased);
  return founder === undefined
    ? body
    : { ...body, directory: new Directory(founder.body.publicKey, founder.signature) };
}

/** @param body what the GridAdmin decides @returns the bytes its key signs */
export function genesisSignBytes(body: GenesisBody): Uint8Array {
  return signBytes({ type: "genesis", chainId: ZERO_HASH, epoch: 0, height: 0, round: 0 }, chainIdOf(body));
}

/** @param body what the GridAdmin decides @returns the hash every signature of this microgrid is bound to */
export function chainIdOf(body: GenesisBody): Hash {
  return hashOf(encode(cborBody(body)));
}

/**
 * What no member may have: GridAdmin and Regulator take no part in local trades.
 *
 * @param body what the GridAdmin decides
 * @returns claims as `claimsOf` makes them of a member
 */
export function officeClaims({ gridAdminKey, regulatorKey }: GenesisBody): readonly [string, string] {
  return [`key ${memberIdOf(gridAdminKey)}`, `key ${memberIdOf(regulatorKey)}`];
}

function cborBody(body: GenesisBody): Cbor {
  const fields = [
    GENESIS_VERSION,
    body.microgridId,
    body.gridAdminKey,
    body.regulatorKey,
    body.seed,
    body.intervalMs,
    body.timeLapse,
    body.firstInterval,
    body.mode,
    body.termMax,
    body.members.map(cborEnrolment),
    cborContracts(body.contracts),
    body.policies.map(cborSignedPolicy),
  ];
  return withAdded(
    fields,
    body.constitution ? cborConstitution(body.constitution) : null,
    body.records ? cborRecordTerms(body.records) : null,
  );
}
