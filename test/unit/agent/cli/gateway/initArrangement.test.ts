/** Arrangements of meters that cannot work are refused at setup, with what to install instead. */
import { existsSync } from "node:fs";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatherFiles } from "../../../../../agent/app/backup/contents.ts";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { encode } from "../../../../../agent/core/codec.ts";
import { cborEnrolment } from "../../../../../agent/core/membership/enrolment.ts";
import { isSerialOfDevice, serialOfPart } from "../../../../../agent/core/metering/sameSerial.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { definitionsWithSml, edso } from "../../../../support/commands/cliWorld.ts";
import { testEnrolment } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("arrangements of meters at setup");
const ROOF = ["--meter", "generation:sdm120:1:roof:solar"];
const BATTERY = ["--meter", "generation:sdm120:2:store:battery"];
const utility = (role: string) => ["--telegram-line", "/dev/ttyUSB1", "--meter", `${role}:sml:1:utility`];

const init = (data: string, options: readonly string[]) =>
  edso(["init", "--name", "a", "--data", data, "--line", "/dev/ttyUSB0", ...ROOF, ...options], {
    meterDefinitions: definitionsWithSml,
  });

for (const [what, options] of Object.entries({
  "a battery meter without a grid meter": [...BATTERY, "--meter", "consumption:sdm630:3:loads"],
  "the utility's meter as consumption beside a plant": utility("consumption"),
}))
  test(`init refuses ${what} before anything is made`, () =>
    withTemporaryDirectory(async (root) => {
      const run = await init(join(root, "a"), options);
      assert.equal([run.exit, existsSync(join(root, "a"))], [64, false]);
      assert.match(run.error.replace(/\s+/g, " "), "install a bidirectional meter at the grid connection");
    }));

test("init takes a battery behind a grid meter, and notes a plant that has its own connection", () =>
  withTemporaryDirectory(async (root) => {
    assert.is((await init(join(root, "a"), [...BATTERY, ...utility("grid")])).exit, 0);
    assert.is((await init(join(root, "b"), [...utility("consumption"), "--separate-feed-in"])).exit, 0);
    const meters = loadConfig(join(root, "b", "edso.yaml"), {}).lines.flatMap((line) => line.meters);
    assert.equal(
      meters.map(({ generationBehind }) => generationBehind),
      [undefined, false],
    );
  }));

test("init refuses --separate-feed-in where no meter has the role consumption", () =>
  withTemporaryDirectory(async (root) => {
    const run = await init(join(root, "a"), [...BATTERY, ...utility("grid"), "--separate-feed-in"]);
    assert.match(run.error, /no meter has the role consumption.*CLI_USAGE/s);
  }));

const A = "/dev/ttyUSB0";
const B = "/dev/ttyUSB1";
const GRID = "--meter grid:sml:1:one";
const PLANT = "--meter generation:sml:1:two:solar";
const KEYS = `${"0f".repeat(16)}\n${"a1".repeat(16)}\n`;

/** Runs `init`, and returns its result with a line of text for each configured bus. */
async function linesAfter(root: string, options: string) {
  const [sml] = definitionsWithSml().slice(-1);
  const meterDefinitions = () => [...definitionsWithSml(), ...["mbus", "p1"].map((id) => ({ ...sml!, id }))];
  const data = join(root, "a");
  const run = await edso(["init", "--name", "a", "--data", data, ...options.split(" ")], {
    meterDefinitions,
  });
  const config = run.exit === 0 ? loadConfig(join(data, "edso.yaml"), {}) : null;
  const lines = config?.lines.map(
    ({ port, baudRate, parity, meters }) =>
      `${port} ${baudRate} ${parity} ${meters.map(({ serial }) => serial)}`,
  );
  return { ...run, error: run.error.replace(/\s+/g, " "), config, lines };
}

for (const [options, expected] of Object.entries({
  [`--line ${A} ${GRID} --line ${B} ${PLANT}`]: [`${A} 9600 none one`, `${B} 9600 none two`],
  [`--line ${A} --line ${B} ${GRID} ${PLANT}`]: [`${A} 9600 none one`, `${B} 9600 none two`],
  [`--line ${A} --baud 19200 ${ROOF.join(" ")} --line ${B} --meter grid:mbus:23456789:m`]: [
    `${A} 19200 none roof`,
    `${B} 2400 even m`,
  ],
  [`--parity odd ${ROOF.join(" ")} --line ${A}`]: [`${A} 9600 odd roof`],
  [`--line ${A} --meter generation:sdm120:1:7:solar --meter grid:sdm630:2:7`]: [`${A} 9600 none 7,7#2`],
}))
  test(`init ${options}`, () =>
    withTemporaryDirectory(async (root) => {
      const { lines, error } = await linesAfter(root, options);
      assert.equal(lines, expected);
      assert.is(error.includes("the grid meter is enrolled as 7#2"), options.includes(":7"));
      assert.not.match(error, "ignored");
    }));

for (const [options, says] of Object.entries({
  [`${GRID} --line ${A} --line ${B} ${PLANT}`]: "--meter comes before the first",
  [`--line ${A} ${GRID} --line ${B}`]: `no --meter follows --line ${B}`,
  [`--line ${A} --line ${B} ${GRID} ${PLANT} --baud 300`]: `no --meter follows --line ${A}`,
  [`--line ${A} --telegram-line ${B} ${GRID} ${PLANT}`]: "write each --line, and then its --meter",
  [`--line ${A} ${GRID} ${PLANT}`]: "give it its own --line",
  [`--line ${A} ${ROOF.join(" ")} --key-file keys`]: "whose meters do not use keys",
  [`--line ${A} --meter grid:sml:1:7 --key-file keys`]: "whose meters do not use keys",
  [`--line ${A} --meter grid:sdm630:1:7 --meter grid:sdm630:2:7`]: "write 7#2",
}))
  test(`init refuses ${options}`, () =>
    withTemporaryDirectory(async (root) => {
      const { exit, error } = await linesAfter(root, options);
      assert.match(error, says);
      assert.is(exit, 64);
    }));

test("init copies a meter's keys to a file that only the gateway can read and that backups contain", () =>
  withTemporaryDirectory(async (root) => {
    await writeFile(join(root, "letter"), KEYS.toUpperCase());
    const options = `--line ${A} ${PLANT} --line ${B} --meter grid:p1:1:one --key-file ${join(root, "letter")}`;
    const { config, out, error } = await linesAfter(root, options);
    const file = join(root, "a/keys/meter-2.key");
    const yaml = join(root, "a/edso.yaml");
    assert.equal(
      config?.lines.map(({ keyFile }) => keyFile),
      [undefined, file],
    );
    assert.equal([await readFile(file, "utf8"), (await stat(file)).mode & 0o777], [KEYS, 0o600]);
    assert.not.match(out + error + (await readFile(yaml, "utf8")), /0f0f0f|a1a1a1/i);
    assert.ok((await gatherFiles(yaml, config!)).some(([name]) => name === "keys/meter-2.key"));
  }));

test("a further meter of a device answers to the device's serial number, however long that is", () => {
  for (const serial of ["777", "A".repeat(32)]) {
    assert.ok(isSerialOfDevice(serialOfPart(serial, 2), serial));
    assert.not.ok(isSerialOfDevice(serialOfPart(serial, 2), `1${serial.slice(1)}`));
  }
  assert.not.ok(isSerialOfDevice("777#2", "7771"));
});

test("a new street refuses an older enrolment with a battery meter alone", () =>
  withTemporaryDirectory(async (root) => {
    const meters = [{ serial: "store", role: "generation", fuel: "battery" }] as const;
    const path = join(root, "enrolment.cbor");
    await writeFile(path, encode(cborEnrolment(testEnrolment("dep1", [], { meters }))));
    const files = ["--out", join(root, "genesis.cbor"), "--admin-keys", join(root, "keys")];
    const { error } = await edso([
      "admin",
      "genesis",
      path,
      ...files,
      "--mode",
      "islanded",
      "--street",
      "test-street",
    ]);
    assert.match(error, "ENROLMENT_BATTERY");
  }));

test.run();
