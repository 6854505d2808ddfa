/** Serves the Wi-Fi service's socket, as edso-wifi-request.socket does, with a stand-in for NetworkManager. */
import { once } from "node:events";
import { rmSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { socketWifi } from "../../../agent/adapters/systemd/socketWifi.ts";
import type { Wifi } from "../../../agent/ports/wifi.ts";
import { answerRequest } from "../../../deploy/wifi/answerRequest.ts";
import { REQUEST_SOCKET } from "../../../deploy/wifi/storedFiles.ts";
import { type FakeWifi, withFakeWifi } from "./fakeWifi.ts";

/** `finished` resolves when the service has carried out every request so far. */
export type ServedWifi = { gateway: FakeWifi; wifi: Wifi; finished(): Promise<void> };

export function withServedWifi(use: (served: ServedWifi) => Promise<void>): Promise<void> {
  return withFakeWifi(async (gateway) => {
    await gateway.run();
    const path = join(gateway.system.root, REQUEST_SOCKET);
    rmSync(path);

    let work = Promise.resolve();
    const server = createServer({ allowHalfOpen: true }, (socket) => {
      let line = "";
      socket
        .on("error", () => {})
        .on("data", (piece) => {
          line += piece;
        });
      socket.on("end", () => {
        work = work.then(() => answerRequest(gateway.system, line, (word) => socket.end(`${word}\n`)));
      });
    });
    await once(server.listen(path), "listening");

    try {
      await use({ gateway, wifi: socketWifi(gateway.system.root), finished: () => work });
    } finally {
      await work;
      await once(server.close(), "close");
    }
  });
}
