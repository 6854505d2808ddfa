/** Builds the case study's street from a seed: the keys, enrolments and genesis of three DEPs and the DSO. */
import { nodeVerifier } from "../../agent/adapters/signer/nodeVerifier.ts";
import { candidates } from "../../agent/core/consensus/candidates.ts";
import { hashBytes, hashOf } from "../../agent/core/hash.ts";
import {
  genesisState,
  type LedgerContext,
  ledgerContext,
  seatingOf,
} from "../../agent/core/ledger/state/context.ts";
import { GRID_ADMIN } from "../../agent/core/ledger/state/transaction.ts";
import { CONTRACTS } from "../../agent/core/membership/contracts.ts";
import {
  type EnrolledMeter,
  type Enrolment,
  type EnrolmentBody,
  enrolmentSignBytes,
} from "../../agent/core/membership/enrolment.ts";
import {
  encodeGenesis,
  type Genesis,
  type GenesisBody,
  genesisSignBytes,
} from "../../agent/core/membership/genesis.ts";
import { policySignBytes } from "../../agent/core/membership/policy.ts";
import { readGenesis } from "../../agent/core/membership/readGenesis.ts";
import type { RosterMember } from "../../agent/core/membership/roster.ts";
import { publicKeyOf, signMessage } from "../../agent/core/signature.ts";
import { intervalIndex } from "../../agent/core/units.ts";
import { DEPS, RANGE_KW } from "./demand.ts";
import { casePolicy } from "./policy.ts";

/** The gateway that only manages the street. It is a member that consumes nothing, and it is the DSO from block 1. */
export const DSO_NAME = "dso";
/** The four nodes of the paper's case study, in the paper's order. */
export const NAMES = [...DEPS, DSO_NAME] as const;
/** With intervals of one hour, the energy in kWh equals the mean power in kW. */
export const INTERVAL_MS = 3_600_000;
/** Interval t of the ledger is hour t of the paper. */
export const FIRST_INTERVAL = intervalIndex(1);

const MICROGRID_ID = "case-study";
/** This exceeds the highest generation, so that no reading is excluded. */
const CONNECTION_RATING_W = (RANGE_KW.max + 10) * 1_000;
/** The default length of a term, in blocks. */
const TERM_MAX = 96;
/** One seed in four makes the intended gateway the first DSO. */
const MAX_ATTEMPTS = 1_000;

/** A street that has a genesis. */
export type CaseStreet = {
  readonly context: LedgerContext;
  /** Signs a message with the key of a gateway or of the GridAdmin. */
  readonly sign: (name: string, message: Uint8Array) => Uint8Array;
};

/**
 * Returns a street whose first DSO is the gateway named `dso`.
 * @param termMax the number of blocks after which a DSO's term ends
 */
export function caseStreet(seed: string, termMax: number = TERM_MAX): CaseStreet {
  const members = NAMES.map((name) => enrolmentOf(seed, name));
  const sign = (name: string, message: Uint8Array) => signMessage(secretKeyOf(seed, name), message);
  for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt += 1) {
    const order = digestOf(seed, `order ${attempt}`);
    const context = contextOf(signedGenesis(seed, { members, termMax, seed: order }));
    const [first] = candidates(seatingOf(context, genesisState(context)));
    if (first === memberNamed(context, DSO_NAME).id) return { context, sign };
  }
  throw new Error("no seed of a genesis seats the DSO first");
}

/** Returns a gateway's entry in the roster. */
export function memberNamed(context: LedgerContext, name: string): RosterMember {
  const found = context.roster.members.find((member) => member.name === name);
  if (found === undefined) throw new Error(`no gateway ${name}`);
  return found;
}

/** Derives the context as a gateway does when it reads its `genesis.cbor`. */
function contextOf(genesis: Genesis): LedgerContext {
  const { verify } = nodeVerifier();
  const read = readGenesis(encodeGenesis(genesis), verify);
  if (read.kind !== "accept") throw new Error(`the genesis is refused: ${read.code}`);
  return ledgerContext(read.value, verify);
}

function signedGenesis(seed: string, own: Pick<GenesisBody, "members" | "termMax" | "seed">): Genesis {
  const adminKey = secretKeyOf(seed, GRID_ADMIN);
  const regulatorKey = secretKeyOf(seed, "regulator");
  const policy = casePolicy(MICROGRID_ID, FIRST_INTERVAL);
  const body: GenesisBody = {
    microgridId: MICROGRID_ID,
    gridAdminKey: publicKeyOf(adminKey),
    intervalMs: INTERVAL_MS,
    timeLapse: 1,
    firstInterval: FIRST_INTERVAL,
    mode: "islanded",
    regulatorKey: publicKeyOf(regulatorKey),
    contracts: CONTRACTS,
    policies: [{ policy, signature: signMessage(regulatorKey, policySignBytes(policy)) }],
    ...own,
  };
  return { body, signature: signMessage(adminKey, genesisSignBytes(body)) };
}

function enrolmentOf(seed: string, name: string): Enrolment {
  const secretKey = secretKeyOf(seed, name);
  const body: EnrolmentBody = {
    microgridId: MICROGRID_ID,
    name,
    publicKey: publicKeyOf(secretKey),
    peerId: `peer-${name}`,
    recordsKey: digestOf(seed, `records of ${name}`),
    addresses: [`/memory/${name}`],
    meters: metersOf(name),
    connectionRatingW: CONNECTION_RATING_W,
    area: "street",
  };
  return { body, signature: signMessage(secretKey, enrolmentSignBytes(body)) };
}

function metersOf(name: string): readonly EnrolledMeter[] {
  const consumption: EnrolledMeter = { serial: `${name}-c`, role: "consumption", fuel: null };
  if (name === DSO_NAME) return [consumption];
  return [{ serial: `${name}-g`, role: "generation", fuel: "solar" }, consumption];
}

function secretKeyOf(seed: string, name: string): Uint8Array {
  return digestOf(seed, `key of ${name}`);
}

function digestOf(seed: string, purpose: string): Uint8Array {
  return hashBytes(hashOf(new TextEncoder().encode(`case study ${seed}: ${purpose}`)));
}
