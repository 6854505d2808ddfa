/** Marks a response as the download of a key or a backup. */

import type { Context } from "hono";

export function attachAs(context: Context, fileName: string): void {
  context.header("content-type", "application/octet-stream");
  context.header("content-disposition", `attachment; filename="${fileName}"`);
}
