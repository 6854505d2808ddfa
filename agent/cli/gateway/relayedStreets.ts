/** Reads the streets that a relay serves, and their members, from the files given on the command line. */

import { AppError } from "../../app/failures/appError.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { readSignedFile } from "../../config/stored/signedFile.ts";
import { readStreetInfo } from "../../config/stored/streetInfoFile.ts";
import { fromHex } from "../../core/bytes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { GRID_ADMIN, transactionSignBytes } from "../../core/ledger/state/transaction.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { Verify } from "../../core/signature.ts";
import type { RelayedStreet } from "../../ports/relay.ts";
import { readEnrolmentFile } from "../shared/options/signedInputFiles.ts";
import { TRANSACTION_FILE } from "../shared/terminal/files.ts";

/** Paths of the files that describe changes since a genesis. */
export type StreetFiles = {
  readonly admitted?: readonly string[];
  readonly streetInfo?: readonly string[];
  readonly enrolled?: readonly string[];
};

/** A key that may admit homes to a street. */
type Admin = { readonly street: LedgerContext; readonly key: Uint8Array };

/**
 * Reads each street with its current members.
 *
 * @throws FileError `GENESIS_REFUSED`, `CHARTER_REFUSED`; AppError `ENROLMENT_REFUSED`
 */
export async function readStreets(
  genesisFiles: readonly string[],
  { admitted = [], streetInfo = [], enrolled = [] }: StreetFiles,
  verify: Verify,
): Promise<readonly RelayedStreet[]> {
  const streets = await Promise.all(genesisFiles.map((path) => readGenesisFile(path, verify)));
  const admins = [
    ...streets.map((street) => ({ street, key: street.genesis.gridAdminKey })),
    ...(await Promise.all(streetInfo.map((path) => readSuccessor(path, streets)))),
  ];
  const later = await Promise.all([
    ...admitted.map((path) => readAdmission(path, admins, verify)),
    ...enrolled.map((path) => readEnrolled(path, streets, verify)),
  ]);
  return streets.map((street) => {
    const { microgridId, gridAdminKey } = street.genesis;
    const chainId = chainIdOf(street.genesis);
    const members = [...street.roster.members, ...later.filter((one) => one.street === street)];
    // The relay identifies streets by name, and two streets may have the same name.
    const hasNamesake = streets.some(
      ({ genesis }) => genesis.microgridId === microgridId && chainIdOf(genesis) !== chainId,
    );
    return {
      name: hasNamesake ? `${microgridId} ${chainId}` : microgridId,
      chainId,
      gridAdminKey,
      members: [...new Set(members.map(({ peerId }) => peerId))],
    };
  });
}

/**
 * Reads the GridAdmin's current key from a street info file. Only the street that the file belongs to accepts
 * it.
 */
function readSuccessor(path: string, streets: readonly LedgerContext[]): Promise<Admin> {
  const tries = streets.map(async (street) => {
    const { keys } = await readStreetInfo(street, path);
    return { street, key: fromHex(keys["grid-admin"].key) };
  });
  return Promise.any(tries).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

/**
 * Reads the admission of a member that joined after the genesis. As on the ledger, it needs the GridAdmin's
 * signature.
 */
async function readAdmission(
  path: string,
  admins: readonly Admin[],
  verify: Verify,
): Promise<{ readonly street: LedgerContext; readonly peerId: string }> {
  const { transaction, signature } = await readSignedFile(path, {
    ...TRANSACTION_FILE,
    code: "ENROLMENT_REFUSED",
  });
  const { content, signer } = transaction;
  const change = content.kind === "roster" && signer === GRID_ADMIN ? content.change : null;
  const admin = admins.find(({ street, key }) =>
    street.epochs.some(({ chainId, number }) =>
      verify(key, transactionSignBytes(transaction, chainId, number), signature),
    ),
  );
  if (admin === undefined || (change?.kind !== "admit" && change?.kind !== "rekey"))
    throw new AppError("ENROLMENT_REFUSED", {
      why: `${path} is not an admission signed by the GridAdmin of one of these streets; if a successor signed it, add --street-info`,
      fix: "use the file from `edso admin admit`",
    });
  return { street: admin.street, peerId: change.enrolment.body.peerId };
}

/**
 * Reads the enrolment of a home that was admitted by member vote. It has no GridAdmin signature, so the relay
 * trusts its operator.
 */
async function readEnrolled(
  path: string,
  streets: readonly LedgerContext[],
  verify: Verify,
): Promise<{ readonly street: LedgerContext; readonly peerId: string }> {
  const tries = streets.map(async (street) => {
    const { body } = await readEnrolmentFile(path, street.genesis.microgridId, verify);
    return { street, peerId: body.peerId };
  });
  return Promise.any(tries).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}
