/**
 * `wifi.js check` keeps the gateway reachable, and prints `idle` if it need not run again until a device changes its
 * state. `wifi.js request` carries out the request on its input. libexec/pi-wifi runs both, one at a time.
 */
import { text } from "node:stream/consumers";
import { runProgram, usageError } from "../deployError.ts";
import type { System } from "./adapter.ts";
import { answerRequest } from "./answerRequest.ts";
import { checkWifi } from "./checkWifi.ts";
import { systemNetworkManager } from "./networkManager.ts";
import { isCardRead } from "./storedFiles.ts";

/** The prefix is the journal's priority `notice`. */
const system: System = {
  root: "/",
  manager: systemNetworkManager,
  log: (line) => console.error(`<5>${line}`),
};

await runProgram(async () => {
  const command = process.argv.slice(2).join(" ");
  if (command === "request") return answerRequest(system, await text(process.stdin), console.log);
  if (command !== "check") throw usageError("unknown argument", "wifi.js check|request");

  if (!isCardRead(system.root)) await readCard();
  if ((await checkWifi(system)) && isCardRead(system.root)) console.log("idle");
});

/** Loads the parsers of the card's files only now, because they take most of the program's time to start. */
async function readCard(): Promise<void> {
  const { applyCardWifi } = await import("./cardWifi.ts");

  // A fault of the card must not keep the gateway from its network.
  await applyCardWifi(system).catch((error: Error) => system.log(`The card was not read: ${error.message}`));
}
