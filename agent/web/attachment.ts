/** Marks a response as the download of a key or a backup. */

import type { Context } from "hono";

/** A page on plain HTTP asks for the ending `.txt`, without which Chromium would block the file. */
export function attachAs(context: Context, fileName: string): void {
  const ending = context.req.query("ending") === ".txt" ? ".txt" : "";
  context.header("content-type", "application/octet-stream");
  context.header("content-disposition", `attachment; filename="${fileName}${ending}"`);
}
