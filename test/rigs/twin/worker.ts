/** A worker process. It receives one run at a time, and returns what that has found. */
import { check, type Work } from "./properties.ts";

process.on("message", async (work: Work) => process.send?.(await check(work)));
