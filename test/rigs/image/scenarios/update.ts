/**
 * Tests failing updates under the image's own systemd. The gateway must report the reason and keep its previous
 * version.
 */
import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import * as assert from "uvu/assert";
import manifest from "../../../../package.json" with { type: "json" };
import { nextReading } from "../events.ts";
import type { Home } from "../home.ts";
import type { Lab } from "../lab.ts";
import { HOST_ADDRESS } from "../network.ts";
import { settledHome } from "../settledCard.ts";
import { signedUpdate, trustRig, UPDATE_LIMIT_MS } from "../signedUpdate.ts";
import { runs } from "../streetByFiles.ts";

const PORT = 8_080;
const TOLD_LIMIT_MS = 300_000;

/** Runs the scenario. */
export async function update(lab: Lab): Promise<void> {
  const { notes, directory } = lab;
  const home = await settledHome(lab, "update");
  const { card } = home.parts;
  const url = `http://${HOST_ADDRESS}:${PORT}/edso.edso-update`;
  await card.write("edso.toml", `${await card.read("edso.toml")}\n[update]\nurl = "${url}"\n`);
  const broken = await readFile(signedUpdate(directory).broken);
  const server = createServer((_, response) => response.end(broken)).listen(PORT, HOST_ADDRESS);
  await once(server, "listening");
  try {
    await home.start();
    await home.opens();
    await runs(home);
    await notes.test("the address in edso.toml starts the timer", () =>
      home.shell.run("systemctl is-active edso-update.timer"),
    );
    await notes.test("an update that no trusted key has signed is refused", () =>
      fails(home, /UPDATE_NO_KEYS|UPDATE_UNSIGNED/),
    );
    await trustRig(home, directory);
    await notes.test(
      "a version that does not start is rolled back, and the gateway keeps settling",
      async () => {
        const startedS = Date.now() / 1000;
        await fails(home, /UPDATE_UNHEALTHY/);
        assert.is((await home.edso("--version")).trim(), manifest.version);
        notes.figure("broken update begun to settled again, s", (await nextReading(home)) - startedS);
      },
    );
  } finally {
    server.close().closeAllConnections();
    await home.end();
  }
}

/** Does what the update timer does, and checks that both `edso status` and status.txt report the failure. */
async function fails(home: Home, code: RegExp): Promise<void> {
  const { shell } = home;
  assert.is.not((await shell.try("sudo systemctl start edso-update", UPDATE_LIMIT_MS)).code, 0);
  const { update } = JSON.parse(
    await shell.until("its status", "sudo -u edso edso status --json", TOLD_LIMIT_MS),
  );
  assert.match(update.code, code, JSON.stringify(update));
  await shell.until(
    "status.txt tells it",
    `sudo grep -F "${update.what}" /boot/firmware/status.txt`,
    TOLD_LIMIT_MS,
  );
}
