/**
 * Opens the support tunnel on a gateway, and connects an installer's computer to it.
 *
 * @source docs/reference/access.md, "SSH from the internet"
 */
import { join } from "node:path";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { TunnelOutcome } from "../../ports/supportTunnel.ts";
import { AppError, type AppErrorCode, usageError } from "../failures/appError.ts";
import { listedGateways, listGateway, SUPPORT_IDS } from "./supportIds.ts";
import { INSTALLER_KEY, supportIdOf, tunnelSecretOf } from "./supportKeys.ts";

export type AddedGateway = { readonly name: string; readonly replaced: readonly string[] };

/** A key in the PEM format has 119 bytes. */
const MAX_KEY_BYTES = 1_024;
/** @source RFC 1123, section 2.1 */
const NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

const FAILURES: Readonly<Record<Exclude<TunnelOutcome, "ended">, AppErrorCode>> = {
  "no-dht": "SUPPORT_NO_DHT",
  "not-found": "SUPPORT_CLOSED",
  several: "SUPPORT_NAME_SHARED",
  "no-path": "SUPPORT_NO_PATH",
};

/**
 * Returns the secret under which this gateway waits for its installer.
 *
 * @throws FileError
 */
export async function gatewaySecret(keyPath: string, installerKeyPath: string): Promise<Uint8Array> {
  const installerKey = decodeText(await readInputFile(installerKeyPath, MAX_KEY_BYTES)).trim();
  const secret = tunnelSecretOf(await readSupportKey(keyPath), installerKey);
  if (secret === null) throw notAKey(installerKeyPath, "install the installer's package again");
  return secret;
}

/**
 * Connects to the gateway that ssh calls `host`, such as `oak-1.edso`, until either side ends the connection.
 *
 * @param connect gets one secret for each card of that name, because only the DHT knows which of them is in use
 * @throws AppError `SUPPORT_…`, FileError
 */
export async function connectToGateway(
  folder: string,
  host: string,
  connect: (secrets: readonly Uint8Array[]) => Promise<TunnelOutcome>,
): Promise<void> {
  const name = nameOf(host);
  const key = await readSupportKey(join(folder, INSTALLER_KEY));
  const cards = (await listedGateways(folder)).filter((gateway) => gateway.name === name);
  const secrets = cards.flatMap(({ id }) => tunnelSecretOf(key, id) ?? []);
  if (secrets.length === 0)
    throw new AppError("SUPPORT_GATEWAY_UNKNOWN", { why: `${join(folder, SUPPORT_IDS)} has no ${name}` });

  const outcome = await connect(secrets);
  if (outcome !== "ended") throw new AppError(FAILURES[outcome], { gateway: name });
}

/**
 * Makes a name stand for the one gateway whose household has sent this support ID, and returns the name with the
 * support IDs that it no longer stands for.
 *
 * @throws AppError `CLI_USAGE`, FileError
 */
export async function addGateway(folder: string, host: string, typedId: string): Promise<AddedGateway> {
  const name = nameOf(host);
  const id = typedId.replace(/\s/g, "").toLowerCase();
  if (tunnelSecretOf(await readSupportKey(join(folder, INSTALLER_KEY)), id) === null)
    throw usageError("the support ID is invalid", "copy all of its 64 characters from My data");

  // An ID may leave a name that it shares. Otherwise, it was probably copied from another household's message.
  const listed = await listedGateways(folder);
  const idsOf = (wanted: string) => listed.filter((one) => one.name === wanted).map((one) => one.id);
  const other = listed.find((one) => one.id === id && one.name !== name && idsOf(one.name).length === 1);
  if (other !== undefined)
    throw usageError(
      `this is the support ID of ${other.name}`,
      `to rename that gateway, edit ${join(folder, SUPPORT_IDS)}`,
    );

  await listGateway(folder, { name, id }, "replaced");
  return { name, replaced: idsOf(name).filter((one) => one !== id) };
}

function nameOf(host: string): string {
  const name = host.toLowerCase().replace(/\.edso$/, "");
  if (NAME.test(name)) return name;
  throw usageError(`invalid name ${JSON.stringify(host)}`, "use only letters, digits and inner hyphens");
}

async function readSupportKey(path: string): Promise<string> {
  const pem = decodeText(await readInputFile(path, MAX_KEY_BYTES));
  if (supportIdOf(pem) === null) throw notAKey(path, "restore the file from a backup");
  return pem;
}

function notAKey(path: string, fix: string): FileError {
  return new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} is not a support key`, fix });
}
