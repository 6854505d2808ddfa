/** What the gateway finds on its boot partition, and what status.txt says about a system in a folder. */
import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../../agent/config/stored/ownerFiles.ts";
import { faultsOfFile, findCardFile } from "../../../../deploy/bootPartition/cardFile.ts";
import { readCardReport } from "../../../../deploy/bootPartition/cardReport.ts";
import { gatewayFacts } from "../../../../deploy/bootPartition/gatewayFacts.ts";
import { statusText } from "../../../../deploy/bootPartition/statusText.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

function put(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

function found(folder: string) {
  const file = findCardFile(folder)!;
  return [file.name, ...faultsOfFile(file).map(({ code, what }) => `${code} ${what}`)];
}

const test = suite("the files of the boot partition");

test("a settings file that a PC renamed is found, and the second of two is reported", () =>
  withTemporaryDirectory(async (folder) => {
    put(folder, "edso.toml", 'ssid = ""');
    put(folder, "edso.toml.txt", 'ssid = "Home"');
    assert.equal(found(folder), ["edso.toml.txt"]);

    put(folder, "edso.toml", 'ssid = "Office"');
    assert.equal(found(folder), ["edso.toml", "CARD_DUPLICATE edso.toml.txt was ignored"]);
  }));

test("a settings file of more than 64 KiB is reported", () =>
  withTemporaryDirectory(async (folder) => {
    put(folder, "edso.toml", "#".repeat(65_537));
    assert.equal(found(folder), ["edso.toml", "CARD_TOO_LARGE edso.toml was ignored"]);
  }));

test("status.txt names a failed system update, and hides the setup code once there is a password", () =>
  withTemporaryDirectory(async (root) => {
    const network = { addresses: ["192.0.2.7"], problems: [] };
    const status = async () => statusText(readCardReport(root), await gatewayFacts(root, network));
    put(root, "etc/passwd", `edso:x:${process.getuid?.()}:${process.getgid?.()}::/:/bin/false\n`);
    mkdirSync(join(root, "var/lib/edso"), { recursive: true });
    assert.match(await status(), /^Everything is OK\.\r\n[\s\S]*Setup code/);

    put(root, "run/edso-update/system.json", '{"what":"no update","why":"no internet","next":"wait"}');
    assert.match(await status(), /^One problem[\s\S]*no update\r\n +no internet\r\n +wait/);
    put(root, "run/edso-update/system-undone.json", '{"what":"was undone","why":"","next":""}');
    assert.match(await status(), /was undone[\s\S]*no update/);

    const password = { salt: "00".repeat(16), hash: "00".repeat(32) };
    await new OwnerFiles(join(root, "var/lib/edso"), randomBytes).choose({ password });
    assert.not.match(await status(), /code/i);
  }));

test.run();
