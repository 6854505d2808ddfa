/** A wrong line of edso.toml is reported with its number and a fix, and does not affect the other lines. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type CardSettings, readCardSettings } from "../../../../deploy/bootPartition/cardSettings.ts";
import type { RefusalCode } from "../../../../deploy/bootPartition/refusal.ts";

const CARD = `# The gateway's network
# in the cellar

[wifi]
ssid = "Home # 1"
password = "correct horse"
country = "DE"
`;

const test = suite("edso.toml");

/** What is applied, in a form that is easily compared. */
function applied({ wifi }: CardSettings) {
  return { ssid: wifi?.value.ssid, password: wifi?.value.password, country: wifi?.value.country };
}

const ALL = { ssid: "Home # 1", password: "correct horse", country: "DE" };

test("a valid file is applied completely", () => {
  const wanted = readCardSettings(CARD);
  assert.equal(wanted.refusals, []);
  assert.equal(applied(wanted), ALL);
});

const NO_WIFI = { ssid: undefined, password: undefined, country: undefined };

/** Each entry has a change to the file, the resulting refusal, and the settings that are not applied because of it. */
const FAULTS: readonly {
  readonly name: string;
  readonly from: string;
  readonly to: string;
  readonly refusals: readonly (readonly [line: number, code: RefusalCode, next: string])[];
  readonly without: Readonly<Record<string, unknown>>;
}[] = [
  {
    name: "a wrong Wi-Fi country",
    from: '"DE"',
    to: '"UK"',
    refusals: [[7, "CARD_VALUE", 'write country = "GB"']],
    without: { country: null },
  },
  {
    name: "a country in words",
    from: '"DE"',
    to: '"Deutschland"',
    refusals: [[7, "CARD_VALUE", 'write country = "DE"']],
    without: { country: null },
  },
  {
    name: "a setting of something else",
    from: "[wifi]",
    to: 'timezone = "Europe/Berlin"\n[wifi]',
    refusals: [[4, "CARD_UNKNOWN_KEY", "use the web UI"]],
    without: {},
  },
  {
    name: "a misspelt password",
    from: "password",
    to: "pasword",
    refusals: [
      [5, "CARD_MISSING", "none"],
      [6, "CARD_UNKNOWN_KEY", "write password"],
    ],
    without: NO_WIFI,
  },
  {
    name: "a password that is too short",
    from: "correct horse",
    to: "secret",
    refusals: [[6, "CARD_VALUE", "router"]],
    without: NO_WIFI,
  },
  {
    name: "a quote that has no end",
    from: '"DE"',
    to: '"DE',
    refusals: [[7, "CARD_SYNTAX", "straight quote"]],
    without: { country: null },
  },
  {
    name: "a setting that is there twice",
    from: '"DE"',
    to: '"DE"\nssid = "Other"',
    refusals: [[8, "CARD_DUPLICATE", "remove"]],
    without: {},
  },
  {
    name: "a line that is no setting",
    from: "[wifi]",
    to: "please connect to this one\n[wifi]",
    refusals: [[4, "CARD_SYNTAX", "#"]],
    without: {},
  },
];

for (const { name, from, to, refusals, without } of FAULTS)
  test(`${name} affects no other line`, () => {
    assert.ok(CARD.includes(from));
    const wanted = readCardSettings(CARD.replace(from, to));
    assert.equal(
      wanted.refusals.map(({ line, code }) => [line, code]),
      refusals.map(([line, code]) => [line, code]),
    );
    for (const [index, [, , next]] of refusals.entries())
      assert.match(wanted.refusals[index]?.next ?? "", next);
    assert.equal(applied(wanted), { ...ALL, ...without });
  });

/** Equivalent forms of the file, as people and their editors write it. */
const FORMS: Readonly<Record<string, (text: string) => string>> = {
  "Windows line ends": (text) => text.replaceAll("\n", "\r\n"),
  "bent quotes": (text) => text.replace(/"([^"\n]*)"/g, "“$1”"),
  "German quotes": (text) => text.replace(/"([^"\n]*)"/g, "„$1“"),
  "marks of a web page": (text) => `\`\`\`toml\n${text}\`\`\`\n`,
  "a full stop, and letters of a Japanese keyboard": (text) => text.replace('"DE"', '"ＤＥ."'),
  "single quotes": (text) => text.replaceAll('"', "'"),
  "tabs and blanks": (text) => text.replaceAll(" = ", "\t=\t").replace(/^/gm, "  "),
  "no quotes": (text) => text.replace(/"((?!Home)[^"\n]*)"/g, "$1"),
  capitals: (text) => text.replace(/^\w+/gm, (key) => key.toUpperCase()).replace("[wifi]", "[Wi-Fi]"),
  "double brackets": (text) => text.replace("[wifi]", "[[wifi]]"),
  colons: (text) => text.replaceAll(" = ", ": "),
  "no heading for Wi-Fi": (text) => text.replace("[wifi]\n", ""),
  "dotted names": (text) =>
    text.replace("[wifi]\n", "").replace("ssid", "wifi.ssid").replace("country", "wifi.country"),
  "one table": () => 'wifi = { ssid = "Home # 1", password = "correct horse", country = "DE" }',
};

for (const [name, change] of Object.entries(FORMS))
  test(`${name} change nothing`, () => {
    const changed = change(CARD);
    assert.is.not(changed, CARD);
    const wanted = readCardSettings(changed);
    assert.equal(wanted.refusals, []);
    assert.equal(applied(wanted), ALL);
  });

test("neither a password nor a private key is repeated in a refusal", () => {
  const key = `${"-".repeat(5)}BEGIN OPENSSH PRIVATE KEY${"-".repeat(5)}`;
  const text = CARD.replace('"correct horse"', '"hunter2"');
  const told = JSON.stringify(
    [readCardSettings(text), readCardSettings(`${key}\nhunter2hunter2\npassword = "hunter2`)].map(
      (one) => one.refusals,
    ),
  );
  assert.not.match(told, "hunter2");
  assert.not.match(told, "BEGIN");
  assert.match(told, "8 to 63 characters");
});

test("a file of random bytes is parsed quickly", () => {
  const noise = "a = [\n".repeat(10_000);
  assert.is(readCardSettings(noise).refusals.length, 10_000);
});

test.run();
