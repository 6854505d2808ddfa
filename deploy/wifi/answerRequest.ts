/** Carries out one request of the web UI. The web UI is not trusted, so its request is checked again. */
import { isNetworkName, isWifiPassword, type WifiChoice } from "../../agent/core/installation/wifi.ts";
import { type System, search } from "./adapter.ts";
import { changeNetwork, endInterruptedChange } from "./changeNetwork.ts";
import { updateState } from "./storedFiles.ts";

/** The browser gets the answer before the gateway leaves the browser's network. */
const ANSWER_SECONDS = 3;

/**
 * Searches for networks, or changes the network.
 *
 * @param line the request as JSON; agent/ports/wifi.ts describes it
 * @param answer sends one word to the web UI
 */
export async function answerRequest(
  system: System,
  line: string,
  answer: (word: "accepted" | "refused") => void,
): Promise<void> {
  const request = requestIn(line);
  if (request === null) return answer("refused");
  await endInterruptedChange(system);

  if (request === "scan") {
    await search(system);
    return answer("accepted");
  }

  await updateState(system.root, { change: { name: request.name, outcome: "trying" } });
  answer("accepted");
  await system.manager.pause(ANSWER_SECONDS);

  // The profile depends on what the network offers now.
  await search(system);
  await changeNetwork(system, request);
}

function requestIn(line: string): "scan" | WifiChoice | null {
  try {
    const { kind, name, password } = JSON.parse(line);
    if (kind === "scan") return kind;

    const hasName = typeof name === "string" && isNetworkName(name);
    const hasPassword = password === null || (typeof password === "string" && isWifiPassword(password));
    return kind === "join" && hasName && hasPassword ? { name, password } : null;
  } catch {
    return null;
  }
}
