/**
 * Checks that a gateway stays reachable despite mistakes in edso.toml, and that status.txt says what was refused and
 * why.
 */
import * as assert from "uvu/assert";
import { cardFaults } from "../cardFaults.ts";
import { type Lab, newHome } from "../lab.ts";

const CARD = "/boot/firmware";
const NO_KEY = '[ssh]\nkeys = ["ssh-ed25519 AAAA"]\n';

/** Runs the scenario. */
export async function toml(lab: Lab): Promise<void> {
  const { notes, key } = lab;
  const home = await newHome(lab, "toml", 0, NO_KEY);
  const faults = cardFaults(key.publicKey);
  try {
    await notes.test("the web UI answers even without a working SSH key", async () => {
      await home.start();
      await home.showsPage();
      await home.shutDown();
      judge(await home.parts.card.read("status.txt"), [/SSH key 1 was not added/]);
    });
    const first = faults.find(({ name }) => name === "UTF-16");
    await home.parts.card.write("edso.toml", first?.file ?? "");
    await notes.test("the installer can log in after fixing the SD card on a PC", async () => {
      await home.start();
      await home.opens();
    });
    for (const { name, file, told } of faults)
      await notes.test(name, async () => {
        const content = file.toString("base64");
        await home.shell.run(`echo ${content} | base64 -d | sudo tee ${CARD}/edso.toml >/dev/null`);
        await home.shell.run("sudo systemctl restart edso-firstboot && sudo systemctl restart edso-status");
        const status = await home.shell.run(`sudo base64 -w0 ${CARD}/status.txt`);
        judge(Buffer.from(status, "base64"), told);
        await home.showsPage();
      });
  } finally {
    await home.end();
  }
}

function judge(status: Buffer | null, told: readonly RegExp[]): void {
  const text = status?.toString("latin1") ?? "";
  assert.ok(
    /^[\x20-\x7e\r\n]+$/.test(text),
    `status.txt is no plain text: ${JSON.stringify(text.slice(0, 200))}`,
  );
  assert.not.match(text, /[^\r]\n/);
  const plain = text.replaceAll("\r\n", "\n");
  for (const line of told) assert.match(plain, line);
}
