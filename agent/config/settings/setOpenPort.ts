/** Changes the `openPort` setting of a gateway. The rest of the file is preserved. */
import { stat } from "node:fs/promises";
import { parseDocument } from "yaml";
import { replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readBounded } from "../../input/boundedFile.ts";

const PERMISSIONS = 0o777;

/**
 * Sets `openPort` in the YAML file at `path`.
 *
 * @throws FileError `CLI_FILE_UNWRITABLE`
 */
export async function setOpenPort(path: string, openPort: boolean): Promise<void> {
  const document = parseDocument(readBounded(path, "CONFIG"));
  document.set("openPort", openPort);
  const { mode } = await stat(path);
  await replaceDurably(path, document.toString({ lineWidth: 0 }), { mode: mode & PERMISSIONS }).catch(
    (cause: unknown) => {
      throw new FileError(
        "CLI_FILE_UNWRITABLE",
        { path, fix: `set \`openPort: ${openPort}\` in the file` },
        cause,
      );
    },
  );
}
