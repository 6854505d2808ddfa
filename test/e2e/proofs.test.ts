/** A light node follows the running demo. A proof from the demo is checked in an empty directory and in Chromium. */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { loadGatewayPaths } from "../../agent/config/settings/partialLoad.ts";
import { checkProof } from "../../agent/core/ledger/proofs/checkProof.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { printedPage } from "../support/browser/householdTour.ts";
import { PHONE } from "../support/browser/pageFlaws.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";
import { stepDuring } from "../support/processes/nextBlock.ts";
import { FOUR_GATEWAYS, type SteppedDemo, withSteppedDemo } from "../support/processes/steppedDemo.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const test = suite("proofs of a running street");

if (hasPrograms("proofs in a browser", "chromium"))
  test("are checked by the command, by a light node and by a browser", async () => {
    await buildProgram();
    await withSteppedDemo(FOUR_GATEWAYS, ["--seed", "42", "--grid-tied"], ({ demo, dataDir, nextLine }) =>
      withTemporaryDirectory(async (cwd) => {
        const street = await printedPage(demo, dataDir);
        const program = (...args: string[]) =>
          execFileSync(process.execPath, [PROGRAM, ...args], { cwd, encoding: "utf8", stdio: "pipe" });
        await copyFile(
          loadGatewayPaths(join(street.data, "edso.yaml"), {}).genesisFile,
          join(cwd, "genesis.cbor"),
        );
        await nextLine();
        await nextLine();
        program("proof", "statement", "--data", street.data, "--out", "proof");
        assert.match(program("verify", "proof", "--genesis", "genesis.cbor"), "Proven");
        assert.match(program("proof", "ocmf", "--data", street.data), '"MS":"');
        await writeFile(
          join(cwd, "key"),
          program("owner", "key", "regulator", "--light", "--data", street.data),
        );
        await followsNewBlocks(street.url, cwd, nextLine);
        assert.match(
          program("verify", "proof", "--genesis", "genesis.cbor", "--light", "light"),
          "has seen the same",
        );
        program("proof", "page", "--out", "verify.html");
        await checksInBrowser(street.url, cwd);
      }),
    );
  });

async function followsNewBlocks(url: string, cwd: string, nextLine: SteppedDemo["nextLine"]): Promise<void> {
  const headers = { authorization: `Bearer ${(await readFile(join(cwd, "key"), "utf8")).trim()}` };
  assert.is(
    (await fetch(new URL("/api/v1/blocks/1", url), { headers })).status,
    401,
    "its key opens no block",
  );
  assert.is((await fetch(new URL("/api/v1/pointers/1", url), { headers })).status, 200);
  const args = ["light", url, "--genesis", "genesis.cbor", "--dir", "light", "--key-file", "key"];
  const node = spawn(process.execPath, [PROGRAM, ...args], { cwd, stdio: ["ignore", "pipe", "inherit"] });
  const heads = [] as Buffer[];
  const ended = once(node, "exit");
  node.stdout.on("data", (head) => heads.push(head));
  try {
    await until("a first head", () => heads.length >= 1);
    await stepDuring(
      until("a second head", () => heads.length >= 2),
      nextLine,
    );
  } finally {
    node.kill("SIGINT");
  }
  assert.equal(await ended, [0, null]);
}

async function checksInBrowser(url: string, directory: string): Promise<void> {
  const proof = await readFile(join(directory, "proof"));
  const genesis = await readFile(join(directory, "genesis.cbor"));
  await writeFile(
    join(directory, "changed"),
    proof.map((byte, at) => (at === proof.length >> 1 ? byte ^ 1 : byte)),
  );
  const browser = await Chromium.start();
  try {
    const tab = await browser.open(pathToFileURL(join(directory, "verify.html")).href, PHONE);
    const give = (field: string, file: string) => tab.page.setInputFiles(`#${field}`, join(directory, file));
    await tab.sees("Verify a proof");
    await give("genesis", "genesis.cbor");
    await give("proof", "proof");
    await tab.sees("of 4 voters");
    await give("proof", "changed");
    await tab.sees("Verification failed");
    assert.equal(tab.faults, []);
    await tab.go(url);
    await tab.sees("Settled up to");
    const files = [proof, genesis].map((file) => `new Uint8Array([${file.join()}])`);
    assert.equal(
      await tab.evaluate(`import("/verify.js").then((m) => m.checkProof(${files}))`),
      checkProof(proof, genesis),
    );
  } finally {
    await browser.close();
  }
}

test.run();
