/** One stored block as the local API sends it: bytes in base64. */
import * as z from "zod";
import { height } from "../core/units.ts";
import type { StoredBlock } from "../ports/ledgerStore.ts";
import type { AnswerForm } from "./call.ts";
import { hash } from "./parts.ts";

/** `GET /api/v1/blocks/:height` */
const storedBlockBody = z.object({
  schema: z.literal("edso.stored-block/1"),
  height: z.int().min(0),
  blockHash: hash,
  block: z.string().describe("Canonical CBOR in base64."),
  certificate: z.string().describe("Canonical CBOR in base64."),
});

/** A block with its certificate. */
export const STORED_BLOCK: AnswerForm<StoredBlock, unknown> = {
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

/** @returns bytes as JSON carries them */
export function base64(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("base64");
}

/** @returns the bytes of {@link base64} */
export function bytesOf(text: string): Uint8Array {
  return Uint8Array.from(Buffer.from(text, "base64"));
}
