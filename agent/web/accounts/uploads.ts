/** Receives the files that a change of the accounts reads. Only the latest upload is kept, in memory. */

import type { Hono } from "hono";
import type { NamedFile } from "../../app/accounts/accounting.ts";
import { hashOf } from "../../core/hash.ts";
import { isFromOwnPage } from "../clients.ts";
import { limitBody, refuse, refuseTooLong } from "../guards.ts";
import { AccountsError } from "./accountsError.ts";
import type { AccountsHost } from "./accountsHost.ts";
import type { Uploads } from "./plannedChange.ts";

const MAX_NAME_CHARACTERS = 100;
/** A Swiss operator sends three messages for each metering point. */
const MAX_FILES = 15_000;

type Upload = { readonly id: string; readonly files: ReturnType<Uploads["upload"]>; readonly size: number };

/** Registers the route, and returns the function that finds an upload. `?after=ID` adds the file to that upload. */
export function serveUpload(
  app: Hono,
  { maxUploadBytes, maxTotalUploadBytes = maxUploadBytes }: AccountsHost,
): Uploads["upload"] {
  let latest: Upload | null = null;
  const find = (id: string) => {
    if (latest?.id !== id) throw new AccountsError("PAGE_UPLOAD_GONE");
    return latest;
  };
  app.post("/upload", limitBody(maxUploadBytes), async (context) => {
    if (!isFromOwnPage(context)) return refuse(context, 403, "PAGE_FOREIGN_ORIGIN");
    const after = context.req.query("after");
    const before = after === undefined ? null : find(after);
    latest = null;
    const bytes = await bodyOf(context.req.raw);
    const file: NamedFile = { bytes, name: (context.req.query("name") ?? "").slice(0, MAX_NAME_CHARACTERS) };
    const upload = withFile(before, file);
    if (upload.size > maxTotalUploadBytes || upload.files.length > MAX_FILES)
      return refuseTooLong(context, { maxBytes: maxTotalUploadBytes, maxFiles: MAX_FILES });
    latest = upload;
    return context.json({ id: upload.id });
  });
  return (id) => find(id).files;
}

function withFile(before: Upload | null, file: NamedFile): Upload {
  const id = hashOf(file.bytes);
  const size = file.bytes.length;
  return before === null
    ? { id, size, files: [file] }
    : { id: hashOf(Buffer.from(before.id + id)), size: before.size + size, files: [...before.files, file] };
}

/** Reads a body whose length has been checked. `arrayBuffer` would hold a large file three times. */
async function bodyOf(request: Request): Promise<Uint8Array> {
  const length = request.headers.get("content-length");
  if (length === null || request.body === null) return new Uint8Array(await request.arrayBuffer());
  const bytes = new Uint8Array(Number(length));
  let at = 0;
  for await (const chunk of request.body) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}
