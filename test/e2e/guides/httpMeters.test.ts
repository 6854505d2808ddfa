/** Follows the guide for network meters with a mock that has a password. */
import { readFile, stat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { outputWith, withSteppedShell } from "../../support/guides/guideShell.ts";

const MOCK = resolve(import.meta.dirname, "../../support/devices/httpMeterProgram.ts");
const ADDRESS = "http://127.0.0.1:8070";
const PASSWORD = "plum-harbour-41";

test("the guide for network meters works, a site settles their channels, and nothing shows the password", () =>
  withSteppedShell(async (shell) => {
    const mock = `"${process.execPath}" --import "${import.meta.resolve("tsx")}" "${MOCK}" 8070 ${PASSWORD}`;
    await outputWith([ADDRESS], shell.start(mock));
    await shell.follow("docs/reference/http-meters.md#commands", {
      adapt: (text) =>
        text
          .replaceAll("http://shellyproem50-08f9e0e1a2b3.local", ADDRESS)
          .replace("YOUR-PASSWORD", PASSWORD),
    });
    assert.is((await stat(join(shell.directory, "gateway/keys/meter-1.key"))).mode & 0o777, 0o600);
    await shell.run("edso config check --data ./gateway");
    const gateway = await readFile(join(shell.directory, "gateway/edso.yaml"), "utf8");
    for (const [from, to, says] of [
      [ADDRESS, "tcp://127.0.0.1", "is read over HTTP, but"],
      ["http-shelly-em", "eastron-sdm120", "is not read over HTTP"],
      ["unitId: 2", "unitId: 5", "channel from 1 to 4"],
    ] as const) {
      await writeFile(join(shell.directory, "gateway/wrong.yaml"), gateway.replaceAll(from, to));
      assert.match(await shell.run("edso config check --config gateway/wrong.yaml", "", 78), says);
    }

    const tariff = "--currency EUR --time-zone UTC --supplier-sells 0.32 --supplier-buys 0.08 --trade 0.22";
    await shell.run(`edso site init --name elm --data ./site --line a=${ADDRESS} ${tariff}`);
    const file = join(shell.directory, "site/edso.yaml");
    const config = await readFile(file, "utf8");
    await writeFile(
      file,
      config.replace(
        /^( *)(- )?port: .*$/m,
        (line, indent, dash = "") => `${line}\n${indent}${" ".repeat(dash.length)}keyFile: ../shelly.key`,
      ),
    );
    const rows = [
      "name;meter;unit;serial;kind",
      "Main;http-shelly-em;1;08F9E0E1A2B3;main",
      "Flat 1;http-shelly-em;2;08F9E0E1A2B3#2;",
    ];
    await writeFile(join(shell.directory, "flats.csv"), rows.join("\n"));
    await shell.run("edso site import flats.csv --data ./site --yes");
    const agent = await shell.startGateway("site", "--no-page");
    await shell.stepUntil("edso ledger export --data ./site", /flat-1[^}]*"positionWh":0,"reason":null/);
    const doctor = await shell.run("edso doctor --data ./site || true");
    assert.match(doctor, /flat-1, unit 2: read/);
    const read = await shell.run("edso meter read --data ./site --json");
    assert.not.match(read, "paused");
    for (const text of [shell.printed, agent.output, doctor, read, config]) assert.not.match(text, PASSWORD);
  }));

test.run();
