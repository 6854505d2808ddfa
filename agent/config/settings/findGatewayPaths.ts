/**
 * A fast path for `loadGatewayPaths`. Loading the schema and the fault explanations takes longer than all the rest
 * of `edso status`, and three plain paths need neither. Every other case falls back to `loadGatewayPaths`.
 */
import { dirname, resolve } from "node:path";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { MAX_CONFIG_BYTES } from "../../input/configError.ts";
import { readSource } from "../../input/yamlSource.ts";
import type { Environment } from "./environment.ts";
import {
  DEFAULT_GENESIS_FILE,
  type GatewayPaths,
  MAX_PATH_CHARACTERS,
  resolveGatewayPaths,
} from "./gatewayPaths.ts";

const VARIABLES = ["EDSO_DATA_DIRECTORY", "EDSO_GENESIS_FILE", "EDSO_API_SOCKET"];

/** Returns the same result and throws the same errors as `loadGatewayPaths`. */
export async function findGatewayPaths(path: string, env: Environment): Promise<GatewayPaths> {
  const plain = VARIABLES.some((name) => env[name]) ? null : await plainPaths(resolve(path));
  return plain ?? (await import("./partialLoad.ts")).loadGatewayPaths(path, env);
}

/** Returns null unless the file is readable YAML whose three settings are valid. */
async function plainPaths(file: string): Promise<GatewayPaths | null> {
  const text = await readInputFile(file, MAX_CONFIG_BYTES).then(decodeText, () => null);
  const settings = text === null || text.includes("\0") ? null : readSource(text).value;
  if (!isMap(settings)) return null;
  const { dataDirectory, genesisFile = DEFAULT_GENESIS_FILE, api = {} } = settings;
  if (!isPath(dataDirectory) || !isPath(genesisFile) || !isMap(api)) return null;
  const { socket, ...unknown } = api;
  if (Object.keys(unknown).length > 0 || !(socket === undefined || isPath(socket))) return null;
  return resolveGatewayPaths({ dataDirectory, genesisFile, api: { socket } }, dirname(file));
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

function isPath(value: unknown): value is string {
  return typeof value === "string" && value !== "" && value.length <= MAX_PATH_CHARACTERS;
}
