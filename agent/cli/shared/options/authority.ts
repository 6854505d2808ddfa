/**
 * Loads what the GridAdmin, the Regulator and the supplier need for signing: the street, the sequence number
 * and their keys. The street and the number come from a running gateway, or from files and options when
 * signing offline.
 */

import type { Command } from "commander";
import type { Signing, SigningStreet } from "../../../app/admin/signingStreet.ts";
import { freeSequenceOf } from "../../../app/admin/submitChanges.ts";
import { AppError, usageError } from "../../../app/failures/appError.ts";
import { waitingTransactions } from "../../../app/prices/tariffStreet.ts";
import { readGenesisLayers } from "../../../config/stored/genesisFile.ts";
import { parseStreetInfo, readStreetInfo, type StreetInfo } from "../../../config/stored/streetInfoFile.ts";
import { fromHex, toHex } from "../../../core/bytes.ts";
import { chainContext } from "../../../core/ledger/state/context.ts";
import type { Authority, SuccessionPurpose } from "../../../core/membership/successionStatement.ts";
import { isPublicKey, PUBLIC_KEY_HEX } from "../../../core/signature.ts";
import type { Identity } from "../../../ports/signer.ts";
import type { CliDependencies } from "../dependencies.ts";
import { type AgentFlags, withGateway } from "./gatewayFlags.ts";
import { placesOf } from "./gatewayOption.ts";
import { wholeNumber } from "./values.ts";

/** Options of every command that signs for a running street. */
export type SigningFlags = AgentFlags & {
  readonly genesis?: string;
  readonly streetInfo?: string;
  readonly sequence?: string;
  readonly out?: string;
};

/** The option that numbers what is signed offline, with the value that it was given. */
export type NumberOption = { readonly name: string; readonly value: string | undefined };

/** The display names of the authorities. */
export const AUTHORITY_NAMES: Readonly<Record<Authority, string>> = {
  "grid-admin": "GridAdmin",
  regulator: "Regulator",
};

/** The flag and help text of `--sequence`. */
export const SEQUENCE_OPTION = [
  "--sequence <n>",
  "offline: number of the GridAdmin's transaction; `edso dso` on any gateway shows the next one",
] as const;

/**
 * Adds the options of a command that signs for a running street.
 *
 * @param written the help text of `--out`
 * @param numbered the option that numbers what is signed offline
 */
export function withStreetOptions(
  command: Command,
  written: string,
  numbered: readonly [flag: string, help: string] = SEQUENCE_OPTION,
): Command {
  return withGateway(command)
    .option("--socket <path>", "the agent's socket; with --genesis, no configuration is needed")
    .option("--json", "print the result as JSON")
    .option("--out <file>", written)
    .option("--genesis <file>", "offline: genesis of the street")
    .option(
      "--street-info <file>",
      "offline: output of `edso street-info --json`, with the current names and keys",
    )
    .option(...numbered);
}

/**
 * Loads the street and the GridAdmin's next sequence number.
 *
 * @throws the errors of {@link streetOf}
 */
export async function signingOf(flags: SigningFlags, dependencies: CliDependencies): Promise<Signing> {
  const street = await streetOf(flags, { name: "--sequence", value: flags.sequence }, dependencies);
  const { gateway } = street;
  const sequence =
    gateway === null
      ? wholeNumber("--sequence", flags.sequence ?? "", 1, Number.MAX_SAFE_INTEGER)
      : freeSequenceOf(gateway.streetInfo);
  return { ...street, sequence };
}

/**
 * Loads the street from a running gateway. If an offline option is given and no gateway is named, it reads the
 * street from files instead.
 *
 * @throws AppError `CLI_USAGE`; ApiError `API_UNREACHABLE`; and any error from reading the files
 */
export async function streetOf(
  flags: SigningFlags,
  numbered: NumberOption,
  dependencies: CliDependencies,
): Promise<SigningStreet> {
  const namesGateway = (flags.data ?? flags.config ?? flags.socket) !== undefined;
  const hasOfflineOption = (flags.streetInfo ?? numbered.value) !== undefined;
  if (namesGateway && hasOfflineOption)
    throw usageError(
      `${numbered.name} and --street-info are for offline signing, but a gateway was named`,
      "leave them out, because the gateway provides both",
    );
  const isOffline = !namesGateway && (hasOfflineOption || flags.genesis !== undefined);
  return isOffline ? offlineStreet(flags, numbered, dependencies) : gatewayStreet(flags, dependencies);
}

/**
 * Checks that keys belong to the authority or, with `as: "successor"`, to its named successor.
 *
 * @param place the directory or key file that they came from, for the error message
 * @throws AppError `ADMIN_KEYS_OTHER`, `REGULATOR_KEYS_OTHER`
 */
export function checkedKeys(
  identity: Identity,
  place: string,
  whose: { readonly charter: StreetInfo; readonly authority: Authority; readonly as: "key" | "successor" },
): Identity {
  const { charter, authority, as } = whose;
  if (toHex(identity.publicKey) === charter.keys[authority][as]) return identity;
  const owner = `${AUTHORITY_NAMES[authority]}${as === "key" ? "" : "'s successor"}`;
  const isOneKey = authority === "regulator" && as === "key" && hasOneKey(charter);
  throw new AppError(authority === "regulator" ? "REGULATOR_KEYS_OTHER" : "ADMIN_KEYS_OTHER", {
    why: `the keys in ${place} do not belong to the ${owner}, according to ${charter.source}`,
    ...(isOneKey && {
      fix: "use the GridAdmin's keys, because this street's GridAdmin is also its Regulator",
    }),
  });
}

/** Returns true if one key is both the GridAdmin and the Regulator, as it is by default. */
export function hasOneKey({ keys }: StreetInfo): boolean {
  return keys.regulator.key === keys["grid-admin"].key;
}

/**
 * Parses a public key in hexadecimal. `name` is the option or argument, for the error message.
 *
 * @throws AppError `CLI_USAGE`
 */
export function publicKeyOption(name: string, text: string, printedBy = "successor-key"): Uint8Array {
  const hex = text.trim().toLowerCase();
  if (PUBLIC_KEY_HEX.test(hex) && isPublicKey(fromHex(hex))) return fromHex(hex);
  throw usageError(
    `${name} ${JSON.stringify(text)} is not a valid public key`,
    `use the 66 hexadecimal digits that \`edso admin ${printedBy}\` prints`,
  );
}

export function stepText({ authority, step }: SuccessionPurpose, successor: Uint8Array): string {
  const does = step === "name" ? "may take over" : "takes over";
  return `the key ${toHex(successor)} ${does} as ${AUTHORITY_NAMES[authority]}`;
}

async function offlineStreet(
  flags: SigningFlags,
  numbered: NumberOption,
  { verify }: CliDependencies,
): Promise<SigningStreet> {
  const needed = { "--genesis": flags.genesis, [numbered.name]: numbered.value, "--out": flags.out };
  const missing = Object.keys(needed).filter((name) => needed[name] === undefined);
  if (flags.genesis === undefined || missing.length > 0)
    throw usageError(
      `offline signing also needs ${missing.join(" and ")}`,
      `add what is missing; to sign through a running gateway instead, leave out --genesis, --street-info and ${numbered.name}`,
    );
  const file = await readGenesisLayers(flags.genesis, verify);
  const context = chainContext(file, verify);
  const charter = await readStreetInfo(context, flags.streetInfo);
  return { context, charter, sealed: [charter.directoryKey, file.genesis.enclosure], gateway: null };
}

async function gatewayStreet(flags: SigningFlags, dependencies: CliDependencies): Promise<SigningStreet> {
  const places = () => placesOf(flags, dependencies);
  const socket = flags.socket ?? places().api.socket;
  const agent = dependencies.agentClient(socket);
  const file = await readGenesisLayers(flags.genesis ?? places().genesisFile, dependencies.verify);
  const context = chainContext(file, dependencies.verify);
  const streetInfo = await agent.charter();
  const charter = parseStreetInfo(context.genesis, streetInfo, socket);
  const hasConfiguration = flags.socket === undefined || flags.genesis === undefined;
  const dataDirectory = hasConfiguration ? places().dataDirectory : null;
  const gateway = { agent, streetInfo, waiting: waitingTransactions(streetInfo), dataDirectory };
  return { context, charter, sealed: [charter.directoryKey, file.genesis.enclosure], gateway };
}
