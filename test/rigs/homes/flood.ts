/** Calls a meeting key from many strangers until it is stopped. The arguments are the lab's bootstrap node and the key. */
import { stranger } from "../../support/network/strangersCalls.ts";

/** The library limits the pending requests of one node, so the flood needs several. */
const STRANGERS = 20;
/** This is about three times what a gateway examines. A refused call gets no response, so no call waits for another. */
const CALLS_PER_SECOND = 100;
const REPORT_MS = 20_000;

const [bootstrapNode = "", keyHex = ""] = process.argv.slice(2);
const results: Record<string, number> = {};
setInterval(() => console.error(`the strangers' calls so far: ${JSON.stringify(results)}`), REPORT_MS);

const strangers = Array.from({ length: STRANGERS }, () => stranger([bootstrapNode]));
let calls = 0;
setInterval(async () => {
  calls += 1;
  const result = await strangers[calls % STRANGERS].call(Buffer.from(keyHex, "hex"));
  results[result] = (results[result] ?? 0) + 1;
}, 1_000 / CALLS_PER_SECOND);
