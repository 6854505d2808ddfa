/** The format of stored blocks in the local API. Bytes are encoded in base64. */
import * as z from "zod";
import { type Height, height } from "../core/units.ts";
import type { StoredBlock } from "../ports/ledgerStore.ts";
import { hash } from "./commonSchemas.ts";
import type { ResponseFormat, UrlRequestFormat } from "./endpoint.ts";

/** The heights of the first and the last requested block. */
export type BlockRange = { readonly from: Height; readonly to: Height };

const heightText = z.string().regex(/^\d{1,15}$/);

/** The query parameters of `GET /api/v1/blocks`. */
export const BLOCK_RANGE: UrlRequestFormat<BlockRange> = {
  in: "url",
  schema: z
    .object({ from: heightText, to: heightText })
    .transform(({ from, to }) => ({ from: height(Number(from)), to: height(Number(to)) })),
  write: ({ from, to }) => ({ from: String(from), to: String(to) }),
  refusal: {
    code: "API_BAD_HEIGHT",
    message: "from and to must be block heights, which are non-negative integers",
  },
};

/** The response of `GET /api/v1/blocks/:height`. */
const storedBlockBody = z.object({
  schema: z.literal("edso.stored-block/1"),
  height: z.int().min(0),
  blockHash: hash,
  block: z.string().describe("Canonical CBOR in base64."),
  certificate: z.string().describe("Canonical CBOR in base64."),
});

/** The response format for a block with its certificate. */
export const STORED_BLOCK: ResponseFormat<StoredBlock, unknown> = {
  schema: storedBlockBody,
  write: (stored) => ({
    schema: "edso.stored-block/1",
    height: stored.height,
    blockHash: stored.blockHash,
    block: base64(stored.block),
    certificate: base64(stored.certificate),
  }),
  read: (json) => {
    const { data } = storedBlockBody.safeParse(json);
    return (
      data && {
        height: height(data.height),
        blockHash: data.blockHash,
        block: bytesOf(data.block),
        certificate: bytesOf(data.certificate),
      }
    );
  },
};

/** The response format for consecutive blocks with their certificates. */
export const STORED_BLOCKS: ResponseFormat<readonly StoredBlock[], unknown> = {
  schema: z.array(storedBlockBody),
  write: (run) => run.map((stored) => STORED_BLOCK.write(stored, undefined)),
  read: (json) => {
    const run = Array.isArray(json) ? json.map(STORED_BLOCK.read) : [undefined];
    return run.every((stored) => stored !== undefined) ? run : undefined;
  },
};

/** Encodes bytes in base64 for use in JSON. A copy of each block would stay in native memory until V8 collects it. */
export function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString("base64");
}

/** Decodes a string that {@link base64} produced. */
export function bytesOf(text: string): Uint8Array {
  return new Uint8Array(Buffer.from(text, "base64"));
}
