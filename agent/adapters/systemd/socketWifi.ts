/** The web UI's access to the Wi-Fi, through systemd/edso-wifi-request.socket. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { readHotspot } from "../../core/installation/wifi.ts";
import type { Wifi, WifiRequest } from "../../ports/wifi.ts";

/** @source deploy/wifi/storedFiles.ts */
const FILES = {
  socket: "run/edso-wifi-request.sock",
  state: "run/edso-wifi/state.json",
  hotspot: "var/lib/edso-wifi/hotspot",
} as const;
/** The browser waits for a minute. */
const ANSWER_LIMIT_MS = 55_000;

/** @param root the folder that stands for `/`, or null if the web UI does not run as the gateway's service */
export function socketWifi(root: string | null): Wifi {
  const isOffered = (at: string | null): at is string => at !== null && existsSync(join(at, FILES.socket));
  const read = async (name: string) =>
    isOffered(root) ? readFile(join(root, name), "utf8").catch(() => "") : "";
  return {
    state: async () => JSON.parse((await read(FILES.state)) || "null"),
    hotspot: async () => readHotspot(await read(FILES.hotspot)),
    request: async (request) => (isOffered(root) ? send(join(root, FILES.socket), request) : "unavailable"),
  };
}

/** The service answers with one word, and may keep working after that. */
function send(path: string, request: WifiRequest): ReturnType<Wifi["request"]> {
  return new Promise((resolve) => {
    const socket = connect({ path, allowHalfOpen: true }).setEncoding("utf8");
    const answer = (word: string) => {
      socket.destroy();
      resolve(word === "accepted" || word === "busy" ? word : "unavailable");
    };

    socket.setTimeout(ANSWER_LIMIT_MS, () => answer("busy"));
    socket.once("data", (text: string) => answer(text.trim()));
    socket.on("error", () => answer("")).once("end", () => answer(""));
    socket.end(JSON.stringify(request));
  });
}
