/** `edso page` and `edso street code` tell a newcomer where the wizard is and which code opens it. */
import { existsSync } from "node:fs";
import { chown, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { pageUrls } from "../../../../../agent/cli/gateway/pageWelcome.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso } from "../../../../support/commands/cliWorld.ts";
import { Board, foundingOn } from "../../../../support/web/foundingStreet.ts";

const test = suite("the wizard's addresses and setup code");
const openFounding = foundingOn(new Board());
const NOBODY = 65_534;

test("lists the mDNS name and each IPv4 address, or only the address that was chosen", () => {
  const interfaces = [
    { address: "127.0.0.1", family: "IPv4", internal: true },
    { address: "192.168.178.20", family: "IPv4", internal: false },
    { address: "fe80::1", family: "IPv6", internal: false },
  ] as const;
  const computer = { name: "Oak-1.fritz.box", interfaces };
  assert.equal(pageUrls(80, null, computer), ["http://oak-1.local/", "http://192.168.178.20/"]);
  assert.equal(pageUrls(8080, "::1", computer), ["http://[::1]:8080/"]);
});

test("edso page prints the code on a terminal, and never into a log", async () => {
  const welcome = { port: 8080, code: "K7QM-2X9F" };
  const startPage = async () => ({ done: Promise.resolve(), stop: async () => {}, welcome });
  const args = ["page", "--data", "/srv/gateway", "--address", "127.0.0.1"];
  const watched = await edso(args, { startPage, isTerminal: true });
  assert.match(watched.out, "  http://127.0.0.1:8080/\nSetup code: K7QM-2X9F\n");
  const logged = await edso(args, { startPage });
  assert.match(
    logged.error,
    "http://127.0.0.1:8080/\nSetup code: run `edso street code --data /srv/gateway`",
  );
  assert.not.match(logged.out + logged.error, "K7QM");
});

test("edso street code works without a configuration, and leaves the file to the directory's owner", () =>
  withTemporaryDirectory(async (data) => {
    if (process.geteuid?.() === 0) await chown(data, NOBODY, NOBODY);
    const args = ["street", "code", "--data", data];
    const { out } = await edso(args, { openFounding });
    const code = (await readFile(join(data, "claim-code"), "utf8")).trim();
    assert.match(out, `Setup code: ${code}\n`);
    assert.is((await stat(join(data, "claim-code"))).uid, (await stat(data)).uid);
    assert.is(JSON.parse((await edso([...args, "--json"], { openFounding })).out).code, code);
    assert.match((await edso([...args, "--welcome"], { openFounding, isTerminal: true })).out, code);
    const logged = await edso([...args, "--welcome"], { openFounding });
    assert.match(logged.out, /\.local\/\n.*Setup code: run `sudo edso street code`/s);
    assert.not.match(logged.out, code);
  }));

test("edso owner certificate, which the welcome names, works without a configuration", () =>
  withTemporaryDirectory(async (data) => {
    assert.match((await edso(["owner", "certificate", "--data", data])).out, /^(\w\w:){31}\w\w\n$/);
  }));

test("edso street code invents no code for a mistyped directory", () =>
  withTemporaryDirectory(async (root) => {
    const run = await edso(["street", "code", "--data", join(root, "gatewya")], { openFounding });
    assert.match(run.error, "CONFIG_MISSING");
    assert.not.ok(existsSync(join(root, "gatewya")));
  }));

test.run();
