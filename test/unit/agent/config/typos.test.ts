/** Files as people type them and programs save them: read as meant, or refused once, with the cause. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parsePolicyFile } from "../../../../agent/config/policy/policyFile.ts";
import {
  environmentSettings,
  misspeltVariables,
  overrideFromEnvironment,
} from "../../../../agent/config/settings/environment.ts";
import { loadConfig } from "../../../../agent/config/settings/load.ts";
import { settingAt } from "../../../../agent/config/settings/schema.ts";
import { SERVICE_VARIABLES } from "../../../../agent/config/settings/serviceVariables.ts";
import { ConfigError, faultText } from "../../../../agent/input/configError.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { parse, SOUND } from "../../../support/commands/configText.ts";
import { policyFileText } from "../../../support/commands/policyText.ts";

function refusalOf(read: () => unknown): ConfigError {
  try {
    read();
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
  throw new Error("it was taken");
}

function assertOneFault(read: () => unknown, told: RegExp): void {
  const faults = refusalOf(read).faults.map((fault) => faultText(fault, ""));
  assert.ok(faults.length === 1 && told.test(faults.join()), faults.join("\n"));
}

const test = suite("typing errors in files");
const PORT = "/dev/ttyUSB0";

for (const [sound, written, told] of [
  [PORT, "ttyUSB0", /write \/dev\/ttyUSB0/],
  [PORT, "dev/ttyUSB0", /write \/dev\/ttyUSB0/],
  [PORT, "/dev/ttyusb0", /write \/dev\/ttyUSB0/],
  [PORT, "/dev/ttyUSBO", /the letter O/],
  [PORT, "COM3", /a Windows port name/],
  [PORT, "192.0.2.5:502", /write tcp:\/\/192.0.2.5:502/],
  [PORT, `${PORT}\u00a0`, /non-breaking space \(U\+00A0\) at position 13/],
  [PORT, `\u200b${PORT}`, /an invisible character/],
  [PORT, `"${PORT} "`, /ends with a space/],
  [PORT, "/dev/serial/by\u2013id/x", /typographic dash/],
  [PORT, `${PORT}\n    baudRate: 9.600`, /write 9600/],
  ["/var/lib/edso", "~/edso", /only a shell/],
  ["/var/lib/edso", "$HOME/edso", /only a shell/],
  ["unitId: 1", "unitId:1", /^:8:15 .*space after the colon/],
  ["unitId: 1", "unitId:\u00a01", /^:8:16 .*non-breaking space/],
  ["unitId: 1", "unitId = 1", /use a colon/],
  ["unitId: 1", 'unitId: "1"', /remove the quotes/],
  ["unitId: 1", 'unitId: 1\n        invert: "true"', /remove the quotes/],
  ["unitId: 1", "unitId: 1\n        baudRate: 2400", /indent it less/],
  ["        unitId", "\tunitId", /^:8:1 .*tab/],
  ["        unitId", "       unitId", /^:8:.*inconsistent indentation/],
  ["- role", "\u2013 role", /^:6:7 .*typographic dash/],
  ['"1"', "\u201c1\u201d", /typographic quotation mark/],
  ["sdm120", "acme.yaml.txt", /end in .yaml/],
  ["lines:", "---\nlines:", /more than one YAML document/],
  ["lines:", "listen: /ip4/0.0.0.0/tcp/4001\nlines:", /put it in \[ \]/],
  ["dep1", "[".repeat(65), /nested more than 64 levels/],
] as const)
  test(`names the cause of ${JSON.stringify(written)} in a configuration`, () => {
    assertOneFault(() => parse(SOUND.replace(sound, written)), told);
  });

for (const [changes, told] of [
  [
    { tariff: "[{ from: 0:00, trade: 0.1, supplierSells: 0,30, supplierBuys: 0 }]" },
    /supplierSells .*write 0\.30/,
  ],
  [{ from: "0027-01-01" }, /use a local date/],
  [{ tariff: "[{ from: 0.00, trade: 0.1, supplierSells: 1, supplierBuys: 0 }]" }, /such as 06:00/],
  [{ fee: "0,003" }, /write 0\.003/],
  [{ creditLimit: "1,500" }, /write 1500 or 1\.5 /],
  [{ creditLimit: "1.234,50" }, /write 1234\.50/],
  [{ creditLimit: "€ 10" }, /only the number, in ledger units/],
  [{ feedInLimitWh: "5.000" }, /write 5000 or 5 /],
  [{ carbonGrams: "{ diesel: 1,000 }" }, /write 1000 or 1 /],
  [{ mixTarget: "{ Solar: 400 }" }, /did you mean solar\?/],
  [{ mixTarget: "{ solar: 40% }" }, /thousandths/],
  [{ creditLimits: "{ dep1: 25 }" }, /a member's address/],
  [{ to: "2027-02-30" }, /^:6:5 .*does not exist in that month/],
  [{ cap: "1000000.000001" }, /exceeds the limit of 1000000 units/],
  [{ timeZone: "New York" }, /America\/New_York/],
] as const)
  test(`names the cause of ${JSON.stringify(changes)} in a policy`, () => {
    assertOneFault(() => parsePolicyFile(policyFileText(changes), ""), told);
  });

test("takes every digit of a long sum, and an hour without its zero", () => {
  const text = policyFileText({ creditLimit: "123456789012.123456" }).replace('"06:00"', "6:00");
  const { creditLimit, tariff } = parsePolicyFile(text, "");
  assert.equal([creditLimit, tariff[1]?.from], ["123456789012.123456", "06:00"]);
});

test("reports the first faults of an invalid file, and counts all", () => {
  const keys = Array.from({ length: 500 }, (_, index) => `key${index}: 1\n`).join("");
  const { faults, detail } = refusalOf(() => parse(SOUND + keys));
  assert.equal([faults.length, detail.faults], [20, 500]);
});

test("reads UTF-16, and names the format of a file that it cannot read", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "edso.yaml");
    const text = SOUND.replace("/var/lib/edso", "/srv/zähler");
    const wide = () => Buffer.from(`\ufeff${text}`, "utf16le");
    await writeFile(`${path}.txt`, text);
    assert.match(String(refusalOf(() => loadConfig(path, {})).detail.fix), "found edso.yaml.txt instead");
    assert.match(String(refusalOf(() => loadConfig(directory, {})).detail.fix), "--data");
    for (const saved of [wide(), wide().swap16(), wide().subarray(2), text.replaceAll("\n", "\r")]) {
      await writeFile(path, saved);
      assert.is(loadConfig(path, {}).dataDirectory, "/srv/zähler");
    }
    for (const [saved, told] of [
      [Buffer.from(text, "latin1"), /^:2:16 .*save the file as UTF-8/],
      [`${text}\0\0\0\0`, /power cut/],
      [`{\\rtf1 ${text}}`, /rich text/],
      [policyFileText(), /is an unsigned policy file, not a configuration file/],
    ] as const) {
      await writeFile(path, saved);
      assertOneFault(() => loadConfig(path, {}), told);
    }
  }));

test("goes on with a gateway that has its data under an odd name, and Latin-1 in a comment", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "edso.yaml");
    await mkdir(join(directory, "~/edso"), { recursive: true });
    await writeFile(path, `# Zähler\n${SOUND.replace("/var/lib", "~")}`, "latin1");
    assert.is(loadConfig(path, {}).dataDirectory, join(directory, "~/edso"));
  }));

test("reads each variable by the type of its setting, and finds one that is misspelt", () => {
  for (const { variable, path } of environmentSettings()) {
    const value = settingAt(path)?.examples?.[0] ?? settingAt(path)?.default;
    if (value === undefined || String(value) === "") continue;
    const expected = path.reduceRight<unknown>((inner, key) => ({ [key]: inner }), value);
    assert.equal(overrideFromEnvironment({}, { [variable]: String(value) }), expected, variable);
  }
  assert.equal(overrideFromEnvironment({}, { EDSO_OPEN_PORT: "Yes" }), { openPort: true });
  assert.equal(misspeltVariables({ EDSO_LOGLEVEL: "debug", EDSO_CONFIG: "x" }), [
    ["EDSO_LOGLEVEL", "EDSO_LOG_LEVEL"],
  ]);
});

test("the regional service's variables are no settings of a gateway, and no misspelt ones", () => {
  const env = Object.fromEntries(SERVICE_VARIABLES.map((name) => [name, "https://region.example.org"]));
  assert.equal([overrideFromEnvironment({}, env), misspeltVariables(env)], [{}, []]);
});

test.run();
