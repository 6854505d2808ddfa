/** Keeps the list of the gateways' names and support IDs in the installer's folder. The list is not secret. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { replaceDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import { SUPPORT_ID } from "./supportKeys.ts";

export const SUPPORT_IDS = "support-ids.txt";
/** This holds 30,000 gateways with the longest names. */
const MAX_LIST_BYTES = 4_000_000;

export type ListedGateway = { readonly name: string; readonly id: string };

/**
 * Returns the listed gateways. Several cards may have one name.
 *
 * @throws FileError `CLI_FILE_UNREADABLE`
 */
export async function listedGateways(folder: string): Promise<readonly ListedGateway[]> {
  const path = join(folder, SUPPORT_IDS);
  if (!existsSync(path)) return [];

  const lines = decodeText(await readInputFile(path, MAX_LIST_BYTES)).split("\n");
  return lines.flatMap((line, index) => {
    const [name = "", id = "", ...others] = line.trim().toLowerCase().split(/\s+/);
    if (name === "") return [];
    if (SUPPORT_ID.test(id) && others.length === 0) return { name, id };

    const why = `line ${index + 1} of ${path} is not a name and a support ID`;
    throw new FileError("CLI_FILE_UNREADABLE", { path, why, fix: "correct that line, or delete it" });
  });
}

/**
 * Lists a gateway under this name, and under no other.
 *
 * @param namesakes what happens to other gateways of that name
 * @throws FileError `CLI_FILE_UNREADABLE`, `CLI_FILE_UNWRITABLE`
 */
export async function listGateway(
  folder: string,
  gateway: ListedGateway,
  namesakes: "kept" | "replaced",
): Promise<void> {
  const others = (await listedGateways(folder)).filter(
    ({ name, id }) => id !== gateway.id && (namesakes === "kept" || name !== gateway.name),
  );

  const path = join(folder, SUPPORT_IDS);
  const text = [...others, gateway].map(({ name, id }) => `${name} ${id}\n`).join("");
  await replaceDurably(path, text).catch((cause: NodeJS.ErrnoException) => {
    throw new FileError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
  });
}
