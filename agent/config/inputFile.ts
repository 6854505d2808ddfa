/** Files that a command or the agent is given: whole, up to a bound, or piece by piece. */
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { FileError } from "./fileError.ts";

/**
 * @param path of the file
 * @param maxBytes longest acceptable file
 * @returns its bytes
 * @throws FileError `CLI_FILE_MISSING`, `CLI_FILE_UNREADABLE`
 */
export async function readInputFile(path: string, maxBytes: number): Promise<Uint8Array> {
  try {
    if ((await regularSize(path)) > maxBytes) {
      throw new FileError("CLI_FILE_UNREADABLE", { path, why: `${path} has more than ${maxBytes} bytes` });
    }
    return Uint8Array.from(await readFile(path));
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

/** @param path of a file of any length @returns its bytes, piece by piece @throws FileError as {@link readInputFile} */
export async function* streamInputFile(path: string): AsyncGenerator<Uint8Array, void> {
  try {
    await regularSize(path);
    yield* createReadStream(path);
  } catch (cause) {
    throw unreadable(path, cause);
  }
}

async function regularSize(path: string): Promise<number> {
  const found = await stat(path);
  if (!found.isFile()) throw new FileError("CLI_FILE_UNREADABLE", { path, why: "it is not a regular file" });
  return found.size;
}

function unreadable(path: string, cause: unknown): FileError {
  if (cause instanceof FileError) return cause;
  const errno = cause instanceof Error && "code" in cause ? String(cause.code) : "";
  return new FileError(
    errno === "ENOENT" ? "CLI_FILE_MISSING" : "CLI_FILE_UNREADABLE",
    { path, errno },
    cause,
  );
}
