/** This gateway as the founding sees it: its keys, files and network, and where it stands. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { ownClaimCode } from "../config/claimCodeFile.ts";
import { readOwnStreet } from "../config/directoryFiles.ts";
import { readOwnEnrolment } from "../config/ownEnrolment.ts";
import { isAgentError } from "../core/errors.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import { CLAIM_CODE_BYTES, showClaimCode } from "../core/membership/claimCode.ts";
import { type Enrolment, enrolledMember } from "../core/membership/enrolment.ts";
import type { Verify } from "../core/signature.ts";
import type { OwnPlace } from "../ports/founding.ts";
import type { Identity } from "../ports/signer.ts";
import { readOwnFounder } from "./foundingFiles.ts";

/** What is known of this gateway from outside the founding. */
export type OwnGateway = {
  readonly dataDirectory: string;
  /** @returns whether it has a configuration; keys without one are those of a set-up that was cut short */
  readonly isConfigured: () => boolean;
  /** @throws SignerError `KEY_FILE_…` */
  readonly identity: () => Promise<Identity>;
  /** @returns multiaddresses under which the others reach it now */
  readonly addresses: () => readonly string[];
  /** @returns whether the wall clock may be signed with */
  readonly isClockSet: () => Promise<boolean>;
  readonly verify: Verify;
  readonly drawBytes: (count: number) => Uint8Array;
};

/** A gateway that has a household. */
export type Household = { readonly identity: Identity; readonly enrolment: Enrolment };

const GENESIS_FILE = "genesis.cbor";

/** @param dataDirectory of a gateway @returns where its genesis is, or will be */
export function genesisPath(dataDirectory: string): string {
  return join(dataDirectory, GENESIS_FILE);
}

/** @param gateway this one @returns its keys and enrolment; null before `edso init` has ended */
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

/** @param gateway this one @returns whether it is in a street; nothing is verified */
export function isInStreet({ dataDirectory }: OwnGateway): boolean {
  return existsSync(genesisPath(dataDirectory));
}

/** @param gateway this one @returns its street; null before there is one @throws FileError `GENESIS_REFUSED` */
export async function streetOf(gateway: OwnGateway): Promise<LedgerContext | null> {
  const { dataDirectory, verify } = gateway;
  if (!isInStreet(gateway)) return null;
  const places = { dataDirectory, genesisFile: genesisPath(dataDirectory) };
  return readOwnStreet(places, verify, (await householdOf(gateway))?.identity);
}

/** @param gateway this one @returns where it stands */
export async function placeOf(gateway: OwnGateway): Promise<OwnPlace> {
  const household = await householdOf(gateway);
  if (household === null) return { kind: "new" };
  const { body } = household.enrolment;
  const self = { name: body.name, member: enrolledMember(body) };
  const street = await streetOf(gateway);
  const drawn = () => gateway.drawBytes(CLAIM_CODE_BYTES);
  const code = showClaimCode(await ownClaimCode(gateway.dataDirectory, drawn));
  if (street !== null) {
    const members = street.roster.members.map(({ name }) => name);
    return { kind: "member", ...self, microgridId: street.roster.microgridId, members, code };
  }
  const founder = await readOwnFounder(gateway.dataDirectory);
  if (founder === null) return { kind: "waiting", ...self, code };
  return { kind: "confirmed", ...self, microgridId: founder.microgridId, founder: founder.name, code };
}
