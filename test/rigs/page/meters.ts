/**
 * Takes one simulated meter of each utility and M-Bus kind from the scan to a block, with the built program:
 * `npm run rig -- page-meters [--pictures DIRECTORY] [KIND …]`. Chromium operates the setup wizard. The energy on
 * the home's statement must then equal what the meter counted.
 */

import { mkdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Chromium, type Tab } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { keyFileText } from "../../support/devices/dlmsFrames.ts";
import { guideReader } from "../../support/guides/guideReader.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../../support/processes/edsoProcess.ts";
import { SteppedClock } from "../../support/processes/steppedClock.ts";
import { closingLine, exitCodeOf, optionsOrExit, parseFlags, UsageError } from "../rig.ts";
import { Screenshots } from "../screenshots/screenshots.ts";
import { METER_KINDS, type MeterKind } from "./meters/meterKinds.ts";
import { type Home, LIMIT_MS, settle } from "./meters/settle.ts";

const { kinds, pictures } = optionsOrExit({
  name: "page-meters",
  usage: `npm run rig -- page-meters [--pictures DIRECTORY] [KIND …]\nkinds: ${METER_KINDS.map(({ name }) => name).join(", ")}`,
  read: (args) => {
    const options = { pictures: { type: "string" } } as const;
    const { values, positionals } = parseFlags({ args: [...args], options, allowPositionals: true });
    const unknown = positionals.find((word) => !METER_KINDS.some(({ name }) => name === word));
    if (unknown !== undefined) throw new UsageError(`unknown kind ${JSON.stringify(unknown)}`);
    const named = METER_KINDS.filter(({ name }) => positionals.length === 0 || positionals.includes(name));
    return { kinds: named, pictures: values.pictures };
  },
});

await buildProgram();
const browser = await Chromium.start();
const does = guideReader("guides/create-a-street.md");
const startedMs = performance.now();
const failures = await withTemporaryDirectory(async (root) => {
  const shots = new Screenshots(pictures ?? root);
  const tried = kinds.map((kind) =>
    tryKind(kind, root, shots).then(
      () => [],
      (error: Error) => {
        report(`${kind.name}: ${error.message} ${Reflect.get(error, "details") ?? ""}`);
        return [`${kind.name} failed`];
      },
    ),
  );
  return [...(await Promise.all(tried)).flat(), ...shots.flaws];
}).finally(() => browser.close());
const totals = {
  passed: Math.max(0, kinds.length - failures.length),
  failed: failures.length,
  what: "meters",
};
console.log([...failures, closingLine(totals)].join("\n"));
process.exitCode = exitCodeOf(totals);

async function tryKind(kind: MeterKind, root: string, shots: Screenshots): Promise<void> {
  const data = join(root, kind.name);
  const registers = { importWh: 5_000_000, exportWh: 2_000_000, powerW: 430 };
  await mkdir(data);
  await mkdir(`${data}-clock`);
  const home = { kind, data, registers, clock: await SteppedClock.start(`${data}-clock`, Date.now()) };
  const meter = await kind.connect(registers, () => home.clock.nowMs());
  try {
    const shown = await withWizard(home, meter.port, (tab) => setUp(tab, home, meter.port, shots));
    const [line] = loadConfig(join(data, "edso.yaml"), {}).lines;
    assert.equal(
      line?.meters.map(({ definition }) => definition),
      [kind.definition],
    );
    report(`${kind.name}: set up as ${kind.definition}, serial number ${line?.meters[0]?.serial}`);
    // A meter that shows power while its registers stand still would be reported as stuck.
    registers.powerW = 0;
    const { countedWh, settledWh, log } = await settle(home);
    report(`${kind.name}: the meter counted ${countedWh} Wh, and the blocks settled ${settledWh} Wh`);
    assert.is(settledWh, countedWh);
    if (kind.keys === undefined) return;
    const stored = keyFileText(kind.keys);
    const file = line?.keyFile ?? "";
    assert.equal([await readFile(file, "utf8"), (await stat(file)).mode & 0o777], [stored, 0o600]);
    const told = shown + log + (await readFile(join(data, "edso.yaml"), "utf8"));
    for (const key of stored.trim().split("\n")) assert.not.match(told.toLowerCase(), key);
  } finally {
    await meter.close();
    await home.clock.stop();
  }
}

/** Runs `edso page` and signs in. Returns what the process printed and what the page showed last. */
async function withWizard({ data }: Home, port: string, act: (tab: Tab) => Promise<void>): Promise<string> {
  const [pagePort] = await freePorts(1);
  const place = ["--data", data, "--address", "127.0.0.1", "--port", `${pagePort}`];
  const adapter = port.includes("://") ? [] : ["--line", port];
  const page = new EdsoProcess(["page", ...place, ...adapter], { settings: TRUSTED_CLOCK });
  try {
    await page.logged("page.listening", 1, LIMIT_MS);
    const tab = await browser.open(`http://127.0.0.1:${pagePort}/`, PHONE);
    tab.page.setDefaultTimeout(LIMIT_MS);
    await tab.fill(
      "Setup code",
      JSON.parse((await edso("street", "code", "--data", data, "--json")).stdout).code,
    );
    await tab.press("Continue");
    await act(tab);
    const shown = await tab.evaluate("document.documentElement.outerHTML + JSON.stringify(sessionStorage)");
    await tab.close();
    return page.output + shown;
  } finally {
    await page.stop();
  }
}

async function setUp(tab: Tab, { kind }: Home, port: string, shots: Screenshots): Promise<void> {
  const { name, keys, role = "Grid meter", shows } = kind;
  // If no time server has set this machine's clock, the rig leaves it as it is.
  let title = "";
  while (!/meters|clock/.test(title))
    title = await sleep(500, tab.evaluate("document.querySelector('h1')?.innerText ?? ''"));
  if (title.includes("clock")) await tab.press("Continue without it");
  if (port.includes("://")) {
    await tab.fill("Network meter address", port.replace("tcp://", ""));
    await does(tab, "Scan this address");
  }
  await tab.sees(" found");
  await tab.sees("What does this meter measure?");
  report(`${name}: found by the scan`);
  if (keys !== undefined) {
    const [encryption = "", authentication = ""] = keyFileText(keys).split("\n");
    await does(tab, ["Encryption key", "0".repeat(32)], "Check key");
    await tab.sees("This key does not decrypt");
    if (authentication !== "") await shots.take(tab, "page-meter-key");
    await does(tab, ["Encryption key", encryption], ["Authentication key", authentication], "Check key");
    await tab.sees("The key is correct.");
  }
  await tab.sees("Serial number ");
  await tab.sees(shows ?? (role === "Grid meter" ? "430" : "kWh"));
  await tab.choose("What does this meter measure?", role);
  await does(
    tab,
    ["Name of this home", name],
    ["Main fuse rating", { option: "3 × 25 A" }],
    "Save and continue",
  );
  await tab.sees("Join or create a street");
}

function report(text: string): void {
  console.log(`${String(Math.round((performance.now() - startedMs) / 1_000)).padStart(3)} s  ${text}`);
}
