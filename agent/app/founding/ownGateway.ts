/** Gives the founding code access to this gateway's keys, files, network and setup state. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { ownClaimCode } from "../../config/stored/claimCodeFile.ts";
import { readOwnStreet } from "../../config/stored/directoryFiles.ts";
import { readOwnEnrolment } from "../../config/stored/ownEnrolment.ts";
import { readOfferedTerms } from "../../config/stored/recordConsentFiles.ts";
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { type Enrolment, enrolledMember } from "../../core/membership/enrolment.ts";
import { SHORT_CODE_BYTES, showShortCode } from "../../core/membership/shortCode.ts";
import type { Verify } from "../../core/signature.ts";
import type { FoundingState } from "../../ports/founding.ts";
import type { Identity } from "../../ports/signer.ts";
import { readOwnFounder } from "./foundingFiles.ts";

/** The information about this gateway that the founding code needs. */
export type OwnGateway = {
  readonly dataDirectory: string;
  /**
   * Returns whether the gateway has a configuration. Keys without a configuration are left over from an
   * interrupted setup.
   */
  readonly isConfigured: () => boolean;
  /**
   * Loads this gateway's keys.
   *
   * @throws SignerError `KEY_FILE_…`
   */
  readonly identity: () => Promise<Identity>;
  /** Returns the multiaddresses at which other gateways can currently reach this one. */
  readonly addresses: () => readonly string[];
  /** Returns whether the wall clock is trusted enough to sign with. */
  readonly isClockSet: () => Promise<boolean>;
  readonly verify: Verify;
  readonly drawBytes: (count: number) => Uint8Array;
};

/** The keys and enrolment of a gateway that has been set up. */
export type Household = { readonly identity: Identity; readonly enrolment: Enrolment };

const GENESIS_FILE = "genesis.cbor";

/** Returns the path of the genesis file, whether or not it exists yet. */
export function genesisPath(dataDirectory: string): string {
  return join(dataDirectory, GENESIS_FILE);
}

/** Returns this gateway's keys and enrolment, or null if `edso init` has not completed. */
export async function householdOf(gateway: OwnGateway): Promise<Household | null> {
  const { dataDirectory, identity, isConfigured } = gateway;
  if (!isConfigured()) return null;
  const enrolment = await readOwnEnrolment(dataDirectory);
  if (enrolment === null) return null;
  try {
    return { identity: await identity(), enrolment };
  } catch (error) {
    if (isAgentError(error) && error.code === "KEY_FILE_MISSING") return null;
    throw error;
  }
}

/** Returns whether this gateway has a genesis file. The file is not verified. */
export function isInStreet({ dataDirectory }: OwnGateway): boolean {
  return existsSync(genesisPath(dataDirectory));
}

/**
 * Returns this gateway's street, or null if it does not belong to one yet.
 *
 * @throws FileError `GENESIS_REFUSED`
 */
export async function streetOf(gateway: OwnGateway): Promise<LedgerContext | null> {
  const { dataDirectory, verify } = gateway;
  if (!isInStreet(gateway)) return null;
  const places = { dataDirectory, genesisFile: genesisPath(dataDirectory) };
  return readOwnStreet(places, verify, (await householdOf(gateway))?.identity);
}

/** Returns how far this gateway has got in joining a street. */
export async function placeOf(gateway: OwnGateway): Promise<FoundingState> {
  const household = await householdOf(gateway);
  if (household === null) return { kind: "new" };
  const { body } = household.enrolment;
  const self = { name: body.name, member: enrolledMember(body) };
  const street = await streetOf(gateway);
  const drawn = () => gateway.drawBytes(SHORT_CODE_BYTES);
  const code = showShortCode(await ownClaimCode(gateway.dataDirectory, drawn));
  if (street !== null) {
    const members = street.roster.members.map(({ name }) => name);
    return { kind: "member", ...self, microgridId: street.roster.microgridId, members, code };
  }
  const founder = await readOwnFounder(gateway.dataDirectory);
  const offered = await readOfferedTerms(gateway.dataDirectory);
  const waiting = { ...self, code, ...(offered && { offered }) };
  if (founder === null) return { kind: "waiting", ...waiting };
  return { kind: "confirmed", ...waiting, microgridId: founder.microgridId, founder: founder.name };
}
