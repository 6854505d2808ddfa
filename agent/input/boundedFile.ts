/** Reads hand-written files in full, with a size limit and without blocking on pipes or devices. */
import { closeSync, constants, fstatSync, openSync, readFileSync } from "node:fs";
import { notAFile, similarNameFix } from "../files/inputFile.ts";
import { decodeText } from "../files/textEncoding.ts";
import { ConfigError, type FaultAdvice, MAX_CONFIG_BYTES } from "./configError.ts";
import { wrongKindAdvice } from "./fileKind.ts";

const WANTED = {
  CONFIG: "a configuration file",
  DEFINITION: "a meter definition",
  POLICY_FILE: "an unsigned policy file",
} as const;

type Kind = keyof typeof WANTED;

/**
 * Returns the text of the file at `path`.
 *
 * @param kind the expected kind of file, which is also the prefix of the error codes
 * @throws ConfigError `…_MISSING`, `…_UNREADABLE`, `…_TOO_LARGE`, or `…_SYNTAX` for a different kind of file
 */
export function readBounded(path: string, kind: Kind): string {
  const bytes = bytesOf(path, kind);
  const text = decodeText(bytes);
  const fault = wrongKindAdvice(bytes, WANTED[kind]) ?? zeroBytesFault(text);
  if (fault === undefined) return text;
  throw new ConfigError(`${kind}_SYNTAX`, path, [
    { line: 1, column: 1, key: "", code: "CONFIG_SYNTAX", ...fault },
  ]);
}

function zeroBytesFault(text: string): FaultAdvice | undefined {
  if (!text.includes("\0")) return undefined;
  return text.endsWith("\0\0")
    ? {
        message: "ends in zero bytes, which can happen after a power cut",
        fix: "restore it from a backup, or remove the zero bytes and check what is missing",
      }
    : {
        message: "is not a text file",
        fix: "check that it is the correct file and that it is saved as UTF-8",
      };
}

function bytesOf(path: string, kind: Kind): Uint8Array {
  let descriptor: number | undefined;
  try {
    // O_NONBLOCK keeps `open` from waiting for a writer if the path is a pipe.
    descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const found = fstatSync(descriptor);
    if (!found.isFile()) {
      const advice = notAFile(path, found);
      const fix = kind === "CONFIG" && found.isDirectory() ? "use --data to specify a directory" : advice.fix;
      throw new ConfigError(`${kind}_UNREADABLE`, path, [], { ...advice, fix });
    }
    if (found.size > MAX_CONFIG_BYTES) throw new ConfigError(`${kind}_TOO_LARGE`, path);
    return readFileSync(descriptor);
  } catch (cause) {
    if (cause instanceof ConfigError) throw cause;
    const errno = cause instanceof Error && "code" in cause ? cause.code : "";
    if (errno === "ENOENT")
      throw new ConfigError(`${kind}_MISSING`, path, [], { cause, ...similarNameFix(path) });
    const advice =
      errno === "ENOTDIR" && kind === "CONFIG"
        ? { fix: "--data takes a directory and --config takes a file" }
        : {};
    throw new ConfigError(`${kind}_UNREADABLE`, path, [], { cause, ...advice });
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
