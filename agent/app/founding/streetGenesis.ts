/**
 * Builds the genesis of a street that is created with setup codes. Unless the founder names a Regulator, the
 * GridAdmin has that role too, and its key signs the first policy.
 */

import { newGenesis } from "../../config/stored/newGenesis.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import { periodRange } from "../../core/membership/constitution.ts";
import { CONTRACTS } from "../../core/membership/contracts.ts";
import type { Enrolment } from "../../core/membership/enrolment.ts";
import { encodeGenesis, type GenesisBody, INTERVAL_RANGE_MS } from "../../core/membership/genesis.ts";
import { newStreetSeed } from "../../core/membership/keepDays.ts";
import { readGenesis } from "../../core/membership/readGenesis.ts";
import { intervalAt, laterInterval } from "../../core/metering/interval.ts";
import type { Verify } from "../../core/signature.ts";
import type { UnixMs } from "../../core/units.ts";
import type { StreetTerms } from "../../ports/founding.ts";
import type { Identity } from "../../ports/signer.ts";
import { signPolicy } from "../prices/signPolicy.ts";
import { FoundingError } from "./foundingError.ts";

/** The inputs for the genesis. */
export type GenesisInputs = {
  readonly terms: StreetTerms;
  readonly members: readonly Enrolment[];
  readonly admin: Identity;
  /** 32 random bytes. */
  readonly seed: Uint8Array;
  /** Another 32 random bytes. */
  readonly directoryKey: Uint8Array;
  readonly nowMs: UnixMs;
  readonly verify: Verify;
};

const DEFAULT_INTERVAL_SECONDS = 900;
/** One day of 15-minute intervals, which is also the default of `edso admin genesis`. */
const TERM_MAX = 96;

/**
 * Builds and signs the genesis, and returns the contents of `genesis.cbor`.
 *
 * @throws FoundingError `FOUNDING_TAKEN`, `FOUNDING_INTERVAL`
 */
export async function signStreetGenesis(order: GenesisInputs): Promise<Uint8Array> {
  const { terms, members, admin, seed, nowMs, verify } = order;
  const intervalMs = intervalMsOf(terms);
  const { microgridId, mode } = terms;
  // The next interval is the first one that can be measured from its start.
  const street = {
    microgridId,
    mode,
    intervalMs,
    firstInterval: laterInterval(intervalAt(nowMs, intervalMs), 1),
  };
  const policy = terms.firstPolicy?.(street);
  const policies = policy === undefined ? [] : [await signPolicy(admin, policy)];
  const body: GenesisBody = {
    ...street,
    gridAdminKey: admin.publicKey,
    regulatorKey: terms.regulatorKey ?? admin.publicKey,
    seed: newStreetSeed(seed, policies),
    timeLapse: 1,
    termMax: TERM_MAX,
    members,
    contracts: CONTRACTS,
    policies,
    ...constitutionOf(terms, intervalMs),
    ...(terms.records && { records: terms.records }),
  };
  const signed = await newGenesis(body, admin, order.directoryKey);
  const genesis = encodeGenesis(signed);
  const verdict = readGenesis(genesis, verify);
  if (verdict.kind === "accept") return genesis;
  throw new FoundingError(
    "FOUNDING_TAKEN",
    `the genesis would be rejected: ${verdict.code} ${resolveAliases(signed.body, verdict.detail ?? "")}`.trim(),
    "two households share a value that must be unique; set up one of them again",
  );
}

function intervalMsOf(terms: StreetTerms): number {
  const intervalMs = (terms.intervalSeconds ?? DEFAULT_INTERVAL_SECONDS) * 1000;
  if (
    !Number.isSafeInteger(intervalMs) ||
    intervalMs < INTERVAL_RANGE_MS.min ||
    intervalMs > INTERVAL_RANGE_MS.max
  )
    throw new FoundingError(
      "FOUNDING_INTERVAL",
      `${terms.intervalSeconds} seconds is not a valid interval length`,
      `specify whole seconds from ${INTERVAL_RANGE_MS.min / 1000} to ${INTERVAL_RANGE_MS.max / 1000}; the usual value is 900`,
    );
  return intervalMs;
}

function constitutionOf(
  { share, period }: StreetTerms,
  intervalMs: number,
): Pick<GenesisBody, "constitution"> {
  return share === undefined
    ? {}
    : { constitution: { share, period: period ?? periodRange(intervalMs).usual } };
}
