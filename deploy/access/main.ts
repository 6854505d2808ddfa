/**
 * `access.js card` handles a prepared card's boot partition. `access.js request` reads one request of the web UI from
 * standard input, and prints the answer as JSON. `access.js support` makes the logins follow the household's
 * choice. All run as root.
 */
import { runProgram, usageError } from "../deployError.ts";
import { answerRequest, REQUESTS } from "./answerRequest.ts";
import { retireCloudInit, takeSshKey } from "./bootPartition.ts";
import { applyLoginTimes } from "./loginTimes.ts";

const USAGE = "access.js card|request|support [ROOT]";
const MAX_REQUEST_BYTES = 32;

await runProgram(async () => {
  const [command = "", root = "/", ...others] = process.argv.slice(2);
  if (others.length > 0 || !["card", "request", "support"].includes(command))
    throw usageError("unknown argument", USAGE);

  if (command === "support") return applyLoginTimes(root, Date.now());

  if (command === "card") {
    await retireCloudInit(root);
    return takeSshKey(root, Date.now());
  }

  const line = await firstLine();
  const request = REQUESTS.find((one) => `${one}\n` === line);
  if (request === undefined) throw usageError("unknown request", `send one of ${REQUESTS.join(", ")}`);
  console.log(JSON.stringify(await answerRequest(root, request, Date.now())));
});

/** Standard output is the same socket, so the input is left open. */
function firstLine(): Promise<string> {
  return new Promise((resolve) => {
    let text = "";
    process.stdin.on("end", () => resolve(text));
    process.stdin.on("data", (chunk: Buffer) => {
      text += chunk.toString("latin1");
      if (!text.includes("\n") && text.length <= MAX_REQUEST_BYTES) return;

      process.stdin.pause().unref();
      resolve(text);
    });
  });
}
