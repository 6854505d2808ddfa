/** Deletes a gateway's keys, its configuration and all of its stored data, apart from its certificate for HTTPS. */

import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { LocalApi } from "../../api/endpoints.ts";
import { previousConfigPath } from "../../config/settings/configFile.ts";
import { OWNER_DIRECTORY } from "../../config/stored/ownerFiles.ts";
import { isResetRequested, RESET_REQUEST_FILE } from "../../config/stored/resetRequestFile.ts";
import { SEALED_KEY_FILE_NAME } from "../../config/stored/sealedKeyFileName.ts";
import { isAgentError } from "../../core/errors.ts";
import { removeDurably, syncDirectory } from "../../files/durableFile.ts";
import { GATEWAY_CERTIFICATE_PATH } from "../access/certificates.ts";
import { KEYS_DIRECTORY } from "../backup/contents.ts";
import type { LedgerReader } from "../dependencies.ts";
import { AppError } from "../failures/appError.ts";

export type Deletion = {
  readonly dataDirectory: string;
  /** The absolute path of the configuration. */
  readonly config: string;
  readonly agent: Pick<LocalApi, "status">;
  openLedger(dataDirectory: string): Promise<LedgerReader>;
  /** Entries of the data directory to keep, although edso has created them. */
  readonly spared?: readonly string[];
  /** Receives the ledger unless it is missing or damaged, or a reset has already begun. It throws to cancel. */
  check?(ledger: LedgerReader): Promise<void>;
  /** Receives the entries that will be deleted and the foreign ones that stay. It throws to cancel. */
  confirm?(doomed: readonly string[], kept: readonly string[]): Promise<void>;
};

/**
 * Everything that edso creates in a data directory, except the configuration. That is deleted last, because
 * it is needed to find the rest.
 */
const MADE_BY_EDSO =
  /^(keys|accounts(-copy|-deleted|-incoming|-replaced-\d+)?|bill\.yaml|own-bills|bill-lists|mail-password\.json|restored|restoring|last-backup\.json|copies|backup-lineage\.cbor|last-copied-bill|neighbours-at|waiting-handover\.cbor|community|definitions|ledger(\..+)?|statements|differences|totals|frames|profile|records|(votes|outbox|transactions)\.journal(\..+)?|(actuators|dht-nodes|notified|mqtt-(sensors|totals)|meter-(series|records)|counter-checks)\.json(\.new)?|edso\.schema\.json|edso\.toml\.json|(baselines|mismatch-reports|recovery|upload-(notices|choices))\.cbor|changes\.cbor(\.new|\.damaged)?|genesis\.cbor|enrolment\.cbor|addresses\.cbor(\.new)?|prices\.queue(\.new)?|directory\.(key|sealed)|display-name(s\.json)?|street-name|points\.tx|clock-(set|vouched|stepped)|undated-samples|agent\.sock|claim-code(\.label)?|(offered|accepted)-terms\.cbor|founding|owner|page\.json|edso\.yaml\.previous|settings-change\.json|[\w-]+-[0-9a-f]{8}\.secret|.+\.\d+-\d+\.new)$/;
/** Errors from opening the ledger that do not prevent a reset. */
const DELETED_ANYWAY: readonly string[] = ["LEDGER_MISSING", "STORE_DAMAGED", "STORE_FORMAT"];

/**
 * Deletes a stopped gateway. No agent can start meanwhile: first the ledger is kept open, and after that the keys are
 * gone. If it is interrupted, it can be repeated.
 *
 * @throws AppError `RESET_AGENT_RUNS`, `RESET_KEY_UNSAVED`; StoreError `STORE_LOCKED`; nothing is deleted then
 */
export async function deleteGateway(deletion: Deletion): Promise<void> {
  const { dataDirectory, config, spared = [] } = deletion;
  await refuseWhileRunning(deletion);
  const adminKey = join(dataDirectory, SEALED_KEY_FILE_NAME);
  if (existsSync(adminKey))
    throw new AppError("RESET_KEY_UNSAVED", { why: `${adminKey} may be the only copy` });
  const ledger = await holdLedger(deletion);
  let doomed: readonly string[];
  try {
    if (ledger !== null && !hasResetBegun(dataDirectory)) await deletion.check?.(ledger);
    const found = (await readdir(dataDirectory)).filter(
      (entry) => ![...spared, RESET_REQUEST_FILE].includes(entry) && join(dataDirectory, entry) !== config,
    );
    const made = found.filter((entry) => MADE_BY_EDSO.test(entry));
    doomed = await withoutCertificate(dataDirectory, made);
    await deletion.confirm?.(doomed, found.filter((entry) => !made.includes(entry)).sort());
    await remove(dataDirectory, [KEYS_DIRECTORY]);
  } finally {
    await ledger?.close();
  }
  await remove(dataDirectory, doomed);
  if (existsSync(config)) await rm(previousConfigPath(config), { force: true });
  // A request that outlasted the configuration could delete the gateway that is set up next.
  await remove(dataDirectory, [RESET_REQUEST_FILE]);
  await removeDurably(config);
}

/** The agent cannot start again after the owner's request, or without its keys, so nothing is left to protect. */
function hasResetBegun(dataDirectory: string): boolean {
  return isResetRequested(dataDirectory) || !existsSync(join(dataDirectory, KEYS_DIRECTORY));
}

/** The gateway's own certificate stays, because the next household can check it only against the label. */
async function withoutCertificate(dataDirectory: string, entries: readonly string[]): Promise<string[]> {
  if (!existsSync(join(dataDirectory, GATEWAY_CERTIFICATE_PATH))) return entries.toSorted();

  const owners = (await readdir(join(dataDirectory, OWNER_DIRECTORY))).map(
    (name) => `${OWNER_DIRECTORY}/${name}`,
  );
  return [...entries, ...owners]
    .filter((path) => ![OWNER_DIRECTORY, GATEWAY_CERTIFICATE_PATH].includes(path))
    .sort();
}

/**
 * Fails if an agent responds on its socket. The ledger's lock is not enough: a ledger that has crashed
 * several agents is reported as damaged before the lock is checked, even while an agent is running.
 */
async function refuseWhileRunning({ agent }: Deletion): Promise<void> {
  const isRunning = await agent.status().then(
    () => true,
    (error: unknown) => !(isAgentError(error) && error.code === "API_UNREACHABLE"),
  );
  if (isRunning) throw new AppError("RESET_AGENT_RUNS", { why: "it responds on its socket" });
}

async function holdLedger({ dataDirectory, openLedger }: Deletion): Promise<LedgerReader | null> {
  try {
    return await openLedger(dataDirectory);
  } catch (error) {
    if (isAgentError(error) && DELETED_ANYWAY.includes(error.code)) return null;
    throw error;
  }
}

async function remove(directory: string, entries: readonly string[]): Promise<void> {
  for (const entry of entries) await rm(join(directory, entry), { recursive: true, force: true });
  for (const parent of new Set(entries.map((entry) => dirname(join(directory, entry)))))
    await syncDirectory(parent);
}
