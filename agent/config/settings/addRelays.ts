/**
 * Adds a street's relays to the configuration of a gateway that joins it. The rest of the file is preserved.
 */
import { stat } from "node:fs/promises";
import { parseDocument } from "yaml";
import { MAX_RELAYS } from "../../core/wire/joinRequest.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { loadReach } from "./partialLoad.ts";

const PERMISSIONS = 0o777;

/**
 * Adds `relays` to the YAML file at `path`. The file is not touched if it already lists them all.
 *
 * @throws FileError `CLI_FILE_UNWRITABLE`
 */
export async function addRelays(path: string, relays: readonly string[]): Promise<void> {
  const before = loadReach(path, {}).relays;
  if (relays.every((relay) => before.includes(relay))) return;
  const document = parseDocument(readBounded(path, "CONFIG"));
  document.set("relays", [...new Set([...relays, ...before])].slice(0, MAX_RELAYS));
  const { mode } = await stat(path);
  await replaceDurably(path, document.toString({ lineWidth: 0 }), { mode: mode & PERMISSIONS }).catch(
    (cause: unknown) => {
      const fix = `add \`relays: [${relays.join(", ")}]\` to the file, then use the invitation again`;
      throw new FileError("CLI_FILE_UNWRITABLE", { path, fix }, cause);
    },
  );
}
