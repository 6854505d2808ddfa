/** Reads the admin key file that the user has selected. */
import { base64Of } from "../base64.ts";

/** Larger than any key file, but small enough for the gateway's request limit. */
const MAX_KEY_BYTES = 12_000;

/** Returns the file in base64, or null if it is too large to be a key file. */
export async function keyFileText(file: File): Promise<string | null> {
  return file.size > MAX_KEY_BYTES ? null : base64Of(new Uint8Array(await file.arrayBuffer()));
}
