/** The streets of a relay, from the files that its owner was given. */

import { readCharter } from "../../config/charterFile.ts";
import { readGenesisFile } from "../../config/genesisFile.ts";
import { readSignedFile } from "../../config/signedFile.ts";
import { fromHex } from "../../core/bytes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { GRID_ADMIN, transactionSignBytes } from "../../core/ledger/state/transaction.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import type { Verify } from "../../core/signature.ts";
import type { RelayedStreet } from "../../ports/relay.ts";
import { CliError } from "../failures/cliError.ts";
import { readEnrolmentFile } from "../options/givenFiles.ts";
import { TRANSACTION_FILE } from "../terminal/files.ts";

/** Paths of what tells of the time after a genesis. */
export type StreetFiles = {
  readonly admitted?: readonly string[];
  readonly charter?: readonly string[];
  readonly enrolled?: readonly string[];
};

/** A key that may admit homes to a street. */
type Admin = { readonly street: LedgerContext; readonly key: Uint8Array };

/** @throws FileError `GENESIS_REFUSED`, `CHARTER_REFUSED`; CliError `ENROLMENT_REFUSED` */
export async function readStreets(
  genesisFiles: readonly string[],
  { admitted = [], charter = [], enrolled = [] }: StreetFiles,
  verify: Verify,
): Promise<readonly RelayedStreet[]> {
  const streets = await Promise.all(genesisFiles.map((path) => readGenesisFile(path, verify)));
  const admins = [
    ...streets.map((street) => ({ street, key: street.genesis.gridAdminKey })),
    ...(await Promise.all(charter.map((path) => readSuccessor(path, streets)))),
  ];
  const later = await Promise.all([
    ...admitted.map((path) => readAdmission(path, admins, verify)),
    ...enrolled.map((path) => readEnrolled(path, streets, verify)),
  ]);
  return streets.map((street) => {
    const { microgridId, gridAdminKey } = street.genesis;
    const chainId = chainIdOf(street.genesis);
    const members = [...street.roster.members, ...later.filter((one) => one.street === street)];
    // A relay tells its streets apart by name, and many towns have a Lindenweg.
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

/** A charter is refused by every street but its own. */
function readSuccessor(path: string, streets: readonly LedgerContext[]): Promise<Admin> {
  const tries = streets.map(async (street) => {
    const { keys } = await readCharter(street, path);
    return { street, key: fromHex(keys["grid-admin"].key) };
  });
  return Promise.any(tries).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
}

/** Whoever came after the genesis shows the GridAdmin's signature, as the ledger wants it. */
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
    throw new CliError("ENROLMENT_REFUSED", {
      why: `${path}: no admission by the GridAdmin of one of these streets; that of a successor needs --charter`,
      fix: "give the file that `edso admin admit` wrote",
    });
  return { street: admin.street, peerId: change.enrolment.body.peerId };
}

/** Whom the households admit has no signature of the GridAdmin: the relay's owner vouches for it. */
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
