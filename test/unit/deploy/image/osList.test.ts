/** The list with which Raspberry Pi Imager downloads and verifies the image. */
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { publishToFlash } from "../../../../deploy/image/publish.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const NAME = "edso-gateway_1.0.0_arm64.img";
const BYTES = 64 * 4096;

const test = suite("list for Raspberry Pi Imager");

for (const folderUrl of ["https://downloads.example/v1", "https://downloads.example/v1/"])
  test(`describes the files at ${folderUrl}, as sha256sum sees them`, () =>
    withTemporaryDirectory(async (folder) => {
      const sha256sum = (...args: string[]) => execFileSync("sha256sum", args, { cwd: folder }).toString();
      writeFileSync(join(folder, NAME), Buffer.alloc(BYTES, "card"));
      const raw = sha256sum(NAME).slice(0, 64);
      const publication = { url: new URL(folderUrl), epochSeconds: 1_767_225_600 };
      const packed = await publishToFlash(join(folder, NAME), [], publication);
      const { imager, os_list } = JSON.parse(readFileSync(join(folder, "os-list.json"), "utf8"));
      const [{ name, description, ...entry }] = os_list;
      assert.equal(entry, {
        icon: "https://downloads.example/v1/edso-gateway.svg",
        url: `https://downloads.example/v1/${NAME}.zst`,
        release_date: "2026-01-01",
        extract_size: BYTES,
        extract_sha256: raw,
        image_download_size: statSync(packed).size,
        image_download_sha256: sha256sum(packed).slice(0, 64),
        architecture: "armv8",
        devices: ["pi4-64bit", "pi3-64bit"],
        init_format: "none",
      });
      for (const text of [name, description]) assert.match(text, "evaluation");
      assert.not.match(JSON.stringify(imager), /Zero|Pi 5/);
      assert.match(sha256sum("--check", "SHA256SUMS"), /edso-gateway\.svg: OK[\s\S]*os-list\.json: OK/);
    }));

test("is not written without a URL", () =>
  withTemporaryDirectory(async (folder) => {
    writeFileSync(join(folder, NAME), Buffer.alloc(BYTES));
    await publishToFlash(join(folder, NAME), [], null);
    assert.not.ok(existsSync(join(folder, "os-list.json")));
  }));

test.run();
