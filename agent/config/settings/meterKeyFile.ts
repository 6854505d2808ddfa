/**
 * Reads the key of a meter that encrypts its telegrams. The key has its own file because the configuration is
 * not secret.
 */

import { FileError } from "../../files/fileError.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { ConfigError } from "../../input/configError.ts";

/** The keys in a key file. */
type MeterKey = { readonly encryption: Uint8Array; readonly authentication: Uint8Array | null };

/**
 * Reads the encryption key, and the authentication key if one follows it. Each has 32 hex digits, which may be
 * written in groups. Returns null if `path` is undefined.
 *
 * @throws FileError `METER_KEY`
 */
export function readMeterKey(path: string | undefined): MeterKey | null {
  if (path === undefined) return null;
  try {
    const digits = readBounded(path, "CONFIG").replace(/[\s:-]/g, "");
    const [, first, second] = /^([0-9a-f]{32})([0-9a-f]{32})?$/i.exec(digits) ?? [];
    const authentication = second === undefined ? null : Buffer.from(second, "hex");
    if (first !== undefined) return { encryption: Buffer.from(first, "hex"), authentication };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new FileError("METER_KEY", { path, why: `${path} does not exist or cannot be read` });
  }
  throw new FileError("METER_KEY", {
    path,
    why: `${path} does not contain one or two keys of 32 hex digits`,
  });
}
