/** A worker process that runs the chunks it receives in order, until its parent disconnects. */
import { type Chunk, runChunk } from "./chunk.ts";

process.on("message", async (chunk: Chunk) => {
  process.send?.(await runChunk(chunk));
});
process.on("disconnect", () => process.exit(0));
