/** A generated configuration: it loads, and has only the given settings. */
import { existsSync } from "node:fs";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parse } from "yaml";
import { environmentSettings } from "../../../../../agent/config/settings/environment.ts";
import { parseConfig } from "../../../../../agent/config/settings/load.ts";
import type { ConfigInput } from "../../../../../agent/config/settings/schema.ts";
import { renderConfig } from "../../../../../agent/config/settings/template.ts";
import { nearest } from "../../../../../agent/input/nearest.ts";

const INPUT: ConfigInput = {
  name: "dep1",
  dataDirectory: ".",
  log: { level: "warn" },
  lines: [
    {
      port: "/dev/ttyUSB0",
      baudRate: 2400,
      meters: [
        { role: "generation", definition: "sdm120", unitId: 1, serial: '0"1: #'.replaceAll(" ", "") },
        { role: "consumption", definition: "sdm630", unitId: 2, serial: "0x10", invert: true },
      ],
    },
  ],
};

const test = suite("renderConfig");

test("contains the given values, whatever characters they have", () => {
  const config = parseConfig(renderConfig(INPUT), "/x/edso.yaml");
  assert.is(config.log.level, "warn");
  assert.is(config.dataDirectory, "/x");
  assert.equal(
    config.lines[0]?.meters.map(({ serial, invert }) => [serial, invert]),
    [
      ['0"1:#', false],
      ["0x10", true],
    ],
  );
  assert.is(config.lines[0]?.baudRate, 2400);
});

test("has only the given settings, and points to the reference", () => {
  const text = renderConfig(INPUT);
  assert.equal(parse(text), INPUT);
  assert.is(text.match(/^ *#/gm)?.length, 3);

  const page = /docs\/\S+\.md/.exec(text)?.[0];
  assert.ok(existsSync(new URL(`../../../../../${page}`, import.meta.url)), page);
});

test("has a variable for every setting outside the lines", () => {
  assert.equal(
    environmentSettings().map(({ variable }) => variable),
    [
      "EDSO_NAME",
      "EDSO_DATA_DIRECTORY",
      "EDSO_GENESIS_FILE",
      "EDSO_LISTEN",
      "EDSO_AUTO_CONNECT",
      "EDSO_BOOTSTRAP_NODES",
      "EDSO_OPEN_PORT",
      "EDSO_RELAYS",
      "EDSO_API_SOCKET",
      "EDSO_PAGE_PORT",
      "EDSO_PAGE_ORIGIN",
      "EDSO_PAGE_PROXY",
      "EDSO_CLOCK_TRUST",
      "EDSO_PROFILE_EVERY_SECONDS",
      "EDSO_PROFILE_KEEP_DAYS",
      "EDSO_PROFILE_MAX_MEBIBYTES",
      "EDSO_LOG_LEVEL",
      "EDSO_MQTT_URL",
      "EDSO_MQTT_USERNAME",
      "EDSO_MQTT_PASSWORD_FILE",
      "EDSO_MQTT_CA_FILE",
      "EDSO_MQTT_DISCOVERY_PREFIX",
      "EDSO_MQTT_EVERY_SECONDS",
      "EDSO_NOTIFY_URL",
      "EDSO_NOTIFY_FORMAT",
      "EDSO_NOTIFY_TOKEN_FILE",
      "EDSO_NOTIFY_AFTER_MINUTES",
      "EDSO_NOTIFY_NEIGHBOURS",
      "EDSO_HOURLY_PRICES",
      "EDSO_PRICE_SERVICE_URL",
      "EDSO_PRICE_SERVICE_SECOND_URL",
      "EDSO_REGION_URL",
      "EDSO_REGION_CA_FILE",
      "EDSO_SURPLUS_CLAIMS",
      "EDSO_SURPLUS_SHARES_POWER",
      "EDSO_SURPLUS_EVCC_URL",
      "EDSO_SECOND_COPY",
      "EDSO_STICK_DIRECTORY",
      "EDSO_RECORDS_MAKE",
      "EDSO_RECORDS_MAX_MEBIBYTES",
      "EDSO_OBJECT_STORE_URL",
      "EDSO_OBJECT_STORE_REGION",
      "EDSO_OBJECT_STORE_ACCESS_KEY_ID",
      "EDSO_OBJECT_STORE_SECRET_FILE",
      "EDSO_IPFS_URL",
    ],
  );
});

test.run();

const words = suite("nearest");

words("finds the intended word for a typing error, and none for an unrelated word", () => {
  const known = ["name", "listen", "dataDirectory", "log"];
  for (const [word, meant] of [
    ["nmae", "name"],
    ["Listen", "listen"],
    ["datadirectory", "dataDirectory"],
    ["dataDirectroy", "dataDirectory"],
    ["lgo", "log"],
    ["Directory", "dataDirectory"],
    ["ist", undefined],
    ["colour", undefined],
    ["", undefined],
    ["x".repeat(100_000), undefined],
  ] as const) {
    assert.is(nearest(word, known), meant, word.slice(0, 20));
  }
});

words("does not choose between equally similar words, or take another number for a typing error", () => {
  const known = ["u16", "i16", "i64", "orno-we-514", "eastron-sdm72-v1", "eastron-sdm72-v2"];
  for (const word of ["s16", "i24", "orno-we-504", "sdm72"]) assert.is(nearest(word, known), undefined, word);
  assert.is(nearest("orno-we-541", known), "orno-we-514");
});

words.run();
