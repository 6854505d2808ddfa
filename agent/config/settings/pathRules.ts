/**
 * Detects common mistakes in ports and paths. A path that exists is always accepted as written, because a
 * gateway may already be running with it.
 */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type ConfigFault, type FaultAdvice, keyOf } from "../../input/configError.ts";
import { oddCharacter } from "../../input/oddCharacter.ts";
import type { ConfigSource } from "../../input/yamlSource.ts";
import { isNetworkAddress } from "./lineAddress.ts";
import type { ParsedConfig } from "./schema.ts";

const DEVICE = /^(?:\/?dev\/)?(tty[A-Z]+\d+|serial\d|serial\/by-.+)$/i;
const WINDOWS_PORT = /^(\\\\\.\\|\/dev\/)?COM\d+:?$/i;
const HOST = /^(?:tcp:\/?)?(\d+(?:\.\d+){3}|[\w.-]+\.(?:local|lan)|[\w.-]+:\d+)$/;

/**
 * Explains why `text` is not a valid port, or returns undefined if it has no known mistake.
 *
 * @param directory the directory that a relative path starts from
 */
export function portTypo(text: string, directory: string): FaultAdvice | undefined {
  if (isNetworkAddress(text) || existsSync(resolve(directory, text))) return undefined;
  const odd = pathTypo(text, directory);
  if (odd !== undefined) return odd;
  if (WINDOWS_PORT.test(text))
    return {
      message: `is ${text}, which is a Windows port name`,
      fix: "use /dev/ttyUSB0 or the adapter's path under /dev/serial/by-id",
    };
  if (/tty(USB|ACM|AMA)O$/.test(text)) return { message: "ends in the letter O", fix: "use the digit 0" };
  const host = HOST.exec(text)?.[1];
  if (host !== undefined)
    return { message: `is ${text}, which is a host without a protocol`, fix: `write tcp://${host}` };
  const device = DEVICE.exec(text)?.[1]?.replace(/(?<=^tty)(usb|acm|ama)/, (kind) => kind.toUpperCase());
  if (device === undefined || text === `/dev/${device}`) return undefined;
  return { message: `is ${text}, which is not a device path`, fix: `write /dev/${device}` };
}

/**
 * Returns a fault for each port or path in the configuration that has a known mistake.
 *
 * @param directory the directory of the configuration file
 */
export function faultsOfPaths(
  { dataDirectory, genesisFile, api, lines }: ParsedConfig,
  source: ConfigSource,
  directory: string,
): readonly ConfigFault[] {
  const placed = (path: readonly PropertyKey[], typo: FaultAdvice | undefined): readonly ConfigFault[] =>
    typo === undefined
      ? []
      : [
          {
            ...source.positionOf(path),
            key: keyOf(path),
            code: "CONFIG_FORM",
            message: typo.message,
            fix: typo.fix,
          },
        ];
  return [
    ...placed(["dataDirectory"], pathTypo(dataDirectory, directory)),
    ...placed(["genesisFile"], pathTypo(genesisFile, directory)),
    // The socket exists only while the agent runs, so its directory is checked instead.
    ...placed(["api", "socket"], pathTypo(dirname(api.socket ?? "."), directory)),
    ...lines.flatMap(({ port }, index) => placed(["lines", index, "port"], portTypo(port, directory))),
  ];
}

function pathTypo(text: string, directory: string): FaultAdvice | undefined {
  if (existsSync(resolve(directory, text))) return undefined;
  const fix = "use the absolute path, starting with /";
  if (/^~|\$[{A-Za-z]|%\w+%/.test(text))
    return { message: `contains ${text}, which only a shell can expand`, fix };
  if (/^[A-Za-z]:[\\/]|\w\\\w/.test(text))
    return { message: `contains ${text}, which is a Windows path`, fix };
  if (/^[ \t]|[ \t\r\n]$/.test(text))
    return { message: "starts or ends with a space", fix: "remove the space" };
  return oddCharacter(text);
}
