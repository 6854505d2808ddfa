/** Loads a gateway's street, its own membership and its part of the directory. */

import { existsSync } from "node:fs";
import type { GatewayKeys } from "../adapters/signer/keyFiles.ts";
import type { Config } from "../config/settings/schema.ts";
import { readOwnStreet, saveDirectory } from "../config/stored/directoryFiles.ts";
import { readOwnEnrolment } from "../config/stored/ownEnrolment.ts";
import { genesisState, type LedgerContext } from "../core/ledger/state/context.ts";
import { readState } from "../core/ledger/state/state.ts";
import { gridAdminKeys } from "../core/ledger/state/successions.ts";
import { plainNamesOf } from "../core/membership/aliases.ts";
import { METER_SERIAL } from "../core/membership/enrolment.ts";
import { readerOf, sealDirectory } from "../core/membership/sealedDirectory.ts";
import type { Verify } from "../core/signature.ts";
import { FileError } from "../files/fileError.ts";
import type { LedgerStore } from "../ports/ledgerStore.ts";
import type { AgentModules } from "../services/agentModules.ts";
import { ownMember } from "../services/ownMember.ts";
import { ledgerDirectory } from "./disk.ts";
import { publicIdentity } from "./identity.ts";

/**
 * Reads the street and finds this gateway's member in it.
 *
 * @throws FileError `GENESIS_REFUSED`, and the ServiceError of {@link ownMember}
 */
export async function ownStreet(
  config: Config,
  keys: GatewayKeys,
  verify: Verify,
): Promise<Required<Pick<AgentModules, "context" | "self" | "ownDirectory">>> {
  const { dataDirectory, name, lines } = config;
  const reader = readerOf(keys.ledger);
  const context = await readOwnStreet(config, verify, reader).catch((error: unknown) => {
    throw explainedIfNotJoined(error, config);
  });
  const self = ownMember(context, publicIdentity(keys), name, await readOwnEnrolment(dataDirectory));
  const configured = lines.flatMap(({ meters }) => meters.map(({ serial }) => serial));
  const plainNames = [...plainNamesOf(self), ...configured].filter((plainName) =>
    METER_SERIAL.test(plainName),
  );
  return {
    context,
    self,
    ownDirectory: { ...reader, plainNames, keep: (directory) => saveDirectory(dataDirectory, directory) },
  };
}

/** A missing genesis is normal before joining. A gateway that has a ledger has lost the file instead. */
function explainedIfNotJoined(error: unknown, { dataDirectory }: Config): unknown {
  const isMissing = error instanceof FileError && error.code === "CLI_FILE_MISSING";
  if (!isMissing || existsSync(ledgerDirectory(dataDirectory))) return error;
  return new FileError("CLI_FILE_MISSING", {
    fix: "create a street with `edso street create`, join one with `edso street join`, or copy its genesis to that path",
    ...error.detail,
    what: "this gateway is not in a street yet",
    why: `it has no genesis at ${error.detail.path}`,
  });
}

/**
 * Encrypts the directory for the keys that may sign a recovery. Returns null if there is no readable
 * directory.
 */
export async function directoryForGridAdmin(
  context: LedgerContext,
  store: Pick<LedgerStore, "head">,
): Promise<Uint8Array | null> {
  const { directory } = context.genesis;
  if (directory?.isOpen !== true) return null;
  const head = await store.head();
  const read = head && readState(head.state);
  const state = read?.kind === "accept" ? read.value : genesisState(context);
  return sealDirectory(directory.key, directory.plainNames, gridAdminKeys(context.genesis, state));
}
