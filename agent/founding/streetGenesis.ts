/** The genesis of a street that was founded by codes: the GridAdmin is the Regulator too, and no policy is in force yet. */

import { newGenesis } from "../config/newGenesis.ts";
import { inWords } from "../core/membership/aliases.ts";
import { periodRange } from "../core/membership/constitution.ts";
import { CONTRACTS } from "../core/membership/contracts.ts";
import type { Enrolment } from "../core/membership/enrolment.ts";
import { encodeGenesis, type GenesisBody, INTERVAL_RANGE_MS } from "../core/membership/genesis.ts";
import { readGenesis } from "../core/membership/readGenesis.ts";
import { intervalAt, laterInterval } from "../core/metering/interval.ts";
import type { Verify } from "../core/signature.ts";
import type { UnixMs } from "../core/units.ts";
import type { StreetTerms } from "../ports/founding.ts";
import type { Identity } from "../ports/signer.ts";
import { FoundingError } from "./foundingError.ts";

/** What the genesis is made of. */
export type GenesisOrder = {
  readonly terms: StreetTerms;
  readonly members: readonly Enrolment[];
  readonly admin: Identity;
  /** 32 random bytes. */
  readonly seed: Uint8Array;
  /** 32 more. */
  readonly directoryKey: Uint8Array;
  readonly nowMs: UnixMs;
  readonly verify: Verify;
};

const DEFAULT_INTERVAL_SECONDS = 900;
/** As `edso admin genesis` has it: a day of quarters of an hour. */
const TERM_MAX = 96;

/** @param order what it is made of @returns bytes of `genesis.cbor` @throws FoundingError `FOUNDING_TAKEN`, `FOUNDING_INTERVAL` */
export async function signStreetGenesis(order: GenesisOrder): Promise<Uint8Array> {
  const { terms, members, admin, seed, nowMs, verify } = order;
  const intervalMs = (terms.intervalSeconds ?? DEFAULT_INTERVAL_SECONDS) * 1000;
  if (
    !Number.isSafeInteger(intervalMs) ||
    intervalMs < INTERVAL_RANGE_MS.min ||
    intervalMs > INTERVAL_RANGE_MS.max
  )
    throw new FoundingError(
      "FOUNDING_INTERVAL",
      `an interval of ${terms.intervalSeconds} seconds is none`,
      `give whole seconds from ${INTERVAL_RANGE_MS.min / 1000} to ${INTERVAL_RANGE_MS.max / 1000}; 900 is usual`,
    );
  const body: GenesisBody = {
    microgridId: terms.microgridId,
    gridAdminKey: admin.publicKey,
    regulatorKey: admin.publicKey,
    seed,
    intervalMs,
    timeLapse: 1,
    // The next interval is the first that can be measured from its beginning.
    firstInterval: laterInterval(intervalAt(nowMs, intervalMs), 1),
    mode: terms.mode,
    termMax: TERM_MAX,
    members,
    contracts: CONTRACTS,
    policies: [],
    ...constitutionOf(terms, intervalMs),
  };
  const signed = await newGenesis(body, admin, order.directoryKey);
  const genesis = encodeGenesis(signed);
  const judged = readGenesis(genesis, verify);
  if (judged.kind === "accept") return genesis;
  throw new FoundingError(
    "FOUNDING_TAKEN",
    `the genesis would be refused: ${judged.code} ${inWords(signed.body, judged.detail ?? "")}`.trim(),
    "two households have something in common that only one may have: set one of them up again",
  );
}

function constitutionOf(
  { share, period }: StreetTerms,
  intervalMs: number,
): Pick<GenesisBody, "constitution"> {
  return share === undefined
    ? {}
    : { constitution: { share, period: period ?? periodRange(intervalMs).usual } };
}
