/** The static data of one seed's street: its genesis, roster, keys and signature scheme. */

import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { equalBytes } from "../../../agent/core/bytes.ts";
import { hashBytes, hashOf } from "../../../agent/core/hash.ts";
import { type LedgerContext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import { type MemberId, memberIdOf } from "../../../agent/core/membership/address.ts";
import type { Constitution } from "../../../agent/core/membership/constitution.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import {
  type EnrolledMeter,
  type Enrolment,
  type EnrolmentBody,
  enrolmentSignBytes,
  type Fuel,
  type MeterRole,
} from "../../../agent/core/membership/enrolment.ts";
import { type Policy, policySignBytes, type SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { publicKeyOf, SIGNATURE_BYTES, signMessage, type Verify } from "../../../agent/core/signature.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import { digestBytes } from "./shared/quickDigest.ts";
import { simPolicy } from "./simPolicy.ts";

/** The parameters of a street. */
export type StreetPlan = {
  readonly seed: number;
  readonly members: number;
  readonly intervalMs: number;
  readonly mode: "islanded" | "grid-tied";
  readonly termMax: number;
  /** The protocol version of the genesis. The default is the newest. */
  readonly rules?: { readonly edition: number } | null;
  readonly votes?: { readonly constitution: Constitution; readonly isInGenesis: boolean } | null;
  /** If true, signatures use real P-256 instead of a keyed hash. */
  readonly hasRealSignatures: boolean;
  /**
   * If true, generating homes have two generation meters. This applies to all new members, and to founders if the
   * genesis version allows it.
   */
  readonly hasSecondInverters?: boolean;
  /** The number of households outside the genesis. */
  readonly newcomers?: number;
  /** The index of a household that has a second gateway, whose key is not in the genesis. */
  readonly rekeyed?: number | null;
};

/** One gateway and its key. */
export type SimMember = {
  readonly id: MemberId;
  /** The name of its transport. A household's second gateway has its own. */
  readonly name: string;
  readonly enrolment: Enrolment;
  readonly sign: (message: Uint8Array) => Uint8Array;
};

/** The street of a seed. */
export type SimStreet = {
  readonly context: LedgerContext;
  /** The members in the genesis. */
  readonly members: readonly SimMember[];
  /** The gateways that wait for admission: new households first, and then an existing household's second gateway. */
  readonly outsiders: readonly SimMember[];
  /** Signs with any key from {@link keyOf}. */
  readonly signWith: (publicKey: Uint8Array, message: Uint8Array) => Uint8Array;
  /** Signs as the GridAdmin of the genesis. */
  readonly signAsAdmin: (message: Uint8Array) => Uint8Array;
  /** Signs a policy as the Regulator, or puts the GridAdmin's signature in the Regulator's place. */
  readonly signPolicy: (policy: Policy, as?: "regulator" | "grid-admin") => SignedPolicy;
};

/**
 * The first interval of every simulated ledger. It starts more than an hour after the Unix epoch, to allow for slow
 * clocks.
 */
export const FIRST_INTERVAL = intervalIndex(10_000);
/** Households are assigned these fuels and areas in turn. */
const FUELS_IN_TURN: readonly Fuel[] = ["solar", "diesel", "wind"];
const AREAS = ["north", "south"] as const;
const MICROGRID = "sim-street";
/** The metered time of an interval, regardless of its simulated length. */
const METERED_MS = 900_000;
const CONNECTION_W = 11_000;

const ROLE_SETS: readonly (readonly MeterRole[])[] = [
  ["generation", "consumption"],
  ["generation", "grid"],
  ["grid"],
  ["consumption"],
];

type KeyPair = { readonly secretKey: Uint8Array; readonly publicKey: Uint8Array };

const realVerifier = nodeVerifier();
const keyPairs = new Map<string, KeyPair>();
const textBytes = (text: string): Uint8Array => new TextEncoder().encode(text);

/** Builds the street of a seed. */
export function simStreet(plan: StreetPlan): SimStreet {
  const signAs = (name: string) => signerOf(plan, keyPairOf(name));
  const signWith: SimStreet["signWith"] = (key, message) => signerOf(plan, pairWith(key))(message);
  const signPolicy: SimStreet["signPolicy"] = (policy, as = "regulator") => ({
    policy,
    signature: signAs(as)(policySignBytes(policy)),
  });
  const member = (household: number, name = nameOf(household)): SimMember => {
    const sign = signAs(name);
    const body = enrolmentOf(household, name, rolesOf(plan, household));
    const enrolment = { body, signature: sign(enrolmentSignBytes(body)) };
    return { id: memberIdOf(body.publicKey), name, enrolment, sign };
  };
  const members = Array.from({ length: plan.members }, (_, household) => member(household));
  const outsiders = Array.from({ length: plan.newcomers ?? 0 }, (_, index) => member(plan.members + index));
  const rekeyed = plan.rekeyed ?? null;
  if (rekeyed !== null) outsiders.push(member(rekeyed, `${nameOf(rekeyed)}-2`));
  const ids = members.map(({ id }) => id);
  const policy = simPolicy(plan.seed, ids, FIRST_INTERVAL, editionOf(plan));
  const body = {
    microgridId: MICROGRID,
    gridAdminKey: keyPairOf("grid-admin").publicKey,
    regulatorKey: keyPairOf("regulator").publicKey,
    seed: hashBytes(hashOf(textBytes(`seed ${plan.seed}`))),
    intervalMs: plan.intervalMs,
    timeLapse: Math.max(1, Math.round(METERED_MS / plan.intervalMs)),
    firstInterval: FIRST_INTERVAL,
    mode: plan.mode,
    termMax: plan.termMax,
    members: members.map(({ enrolment }) => enrolment),
    contracts: contractsOf(editionOf(plan)),
    policies: policy === null ? [] : [signPolicy(policy)],
    ...(plan.votes?.isInGenesis && { constitution: plan.votes.constitution }),
  };
  const verify = plan.hasRealSignatures ? realVerifier.verify : verifyKeyed;
  const context = ledgerContext({ body, signature: new Uint8Array(SIGNATURE_BYTES) }, verify);
  return { context, members, outsiders, signWith, signAsAdmin: signAs("grid-admin"), signPolicy };
}

/** Derives a public key from any name. */
export function keyOf(name: string): Uint8Array {
  return keyPairOf(name).publicKey;
}

function pairWith(key: Uint8Array): KeyPair {
  return [...keyPairs.values()].find(({ publicKey }) => equalBytes(publicKey, key))!;
}

function signerOf({ hasRealSignatures }: StreetPlan, { publicKey, secretKey }: KeyPair): SimMember["sign"] {
  return (message) => (hasRealSignatures ? signMessage(secretKey, message) : keyedHash(publicKey, message));
}

function editionOf({ rules }: StreetPlan): number {
  return rules?.edition ?? NEWEST_PROTOCOL_VERSION;
}

function rolesOf(plan: StreetPlan, household: number): readonly MeterRole[] {
  const roles = ROLE_SETS[household % ROLE_SETS.length]!;
  const hasSecond = plan.hasSecondInverters && (editionOf(plan) >= 3 || household >= plan.members);
  return hasSecond && roles.includes("generation") ? [...roles, "generation"] : roles;
}

function nameOf(household: number): string {
  return `dep${household + 1}`;
}

/** Builds the enrolment of one gateway of the household with this index. Each gateway has its own keys. */
function enrolmentOf(household: number, gateway: string, roles: readonly MeterRole[]): EnrolmentBody {
  const name = nameOf(household);
  const fuel = FUELS_IN_TURN[household % FUELS_IN_TURN.length]!;
  const meters = roles.map(
    (role, index): EnrolledMeter => ({
      serial: `${name}-${index + 1}`,
      role,
      fuel: role === "generation" ? fuel : null,
    }),
  );
  return {
    microgridId: MICROGRID,
    name,
    publicKey: keyPairOf(gateway).publicKey,
    peerId: gateway,
    recordsKey: hashBytes(hashOf(textBytes(`records of ${gateway}`))),
    addresses: [`/memory/${gateway}`],
    meters,
    connectionRatingW: CONNECTION_W,
    area: AREAS[household % AREAS.length]!,
  };
}

function keyPairOf(name: string): KeyPair {
  const known = keyPairs.get(name);
  if (known !== undefined) return known;
  const secretKey = hashBytes(hashOf(textBytes(`simulated key of ${name}`)));
  const made = { secretKey, publicKey: publicKeyOf(secretKey) };
  keyPairs.set(name, made);
  return made;
}

/** A cheap replacement for a signature. It is sufficient because only a key's owner calls it with that key. */
function keyedHash(publicKey: Uint8Array, message: Uint8Array): Uint8Array {
  return digestBytes("sha512", [publicKey, message]);
}

const verifyKeyed: Verify = (publicKey, message, signature) =>
  equalBytes(keyedHash(publicKey, message), signature);
