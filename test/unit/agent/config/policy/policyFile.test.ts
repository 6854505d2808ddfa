/** The policy file: its keys, every fault with its position, and its reference page. */
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parsePolicyFile, readPolicyFile } from "../../../../../agent/config/policy/policyFile.ts";
import { policyJsonSchema } from "../../../../../agent/config/policy/policySchema.ts";
import { ConfigError } from "../../../../../agent/input/configError.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { policyFileText } from "../../../../support/commands/policyText.ts";

const ROOT = fileURLToPath(new URL("../../../../..", import.meta.url));
const faultsOf = (changes: Readonly<Record<string, string>>) => {
  try {
    parsePolicyFile(policyFileText(changes), "policy.yaml");
    return [];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.faults.map(({ key, code }) => `${key} ${code}`);
  }
};

const file = suite("policy file");

file("reads money as it is written, and knows what may be left out", () => {
  const parsed = parsePolicyFile(policyFileText({ intervalSeconds: "", mixTarget: "" }), "policy.yaml");
  assert.is(parsed.tariff[1]?.supplierSells, "0.300001");
  assert.is(parsed.floor, "0.05");
  assert.equal(
    [parsed.intervalSeconds, parsed.pricing, parsed.supplierFuel, parsed.mixTarget, parsed.feedInLimitWh],
    [900, "schedule", "grid-mix", {}, undefined],
  );
});

file("names every fault with its key", () => {
  const rows: readonly (readonly [Readonly<Record<string, string>>, string])[] = [
    [{ timeZone: "Vienna" }, "timeZone CONFIG_FORM"],
    [{ from: "01.01.2027" }, "from CONFIG_FORM"],
    [{ floor: "0.0000001" }, "floor CONFIG_FORM"],
    [{ fee: "-1" }, "fee CONFIG_FORM"],
    [{ cap: "" }, "cap CONFIG_MISSING_KEY"],
    [{ colour: "red" }, "colour CONFIG_UNKNOWN_KEY"],
    [{ version: "0" }, "version CONFIG_RANGE"],
    [{ pricing: "haggling" }, "pricing CONFIG_CHOICE"],
    [{ tariff: "[]" }, "tariff CONFIG_RANGE"],
    [
      { tariff: '[{ from: "01:00", trade: 0.1, supplierSells: 0.2, supplierBuys: 0.05 }]' },
      "tariff[0].from CONFIG_RANGE",
    ],
    [
      {
        tariff:
          '[{ from: "00:00", trade: 0.1, supplierSells: 0.2, supplierBuys: 0.05 }, { from: "00:00", trade: 0.1, supplierSells: 0.2, supplierBuys: 0.05 }]',
      },
      "tariff[1].from CONFIG_RANGE",
    ],
  ];
  for (const [changes, fault] of rows) assert.equal(faultsOf(changes), [fault]);
  assert.is(faultsOf({ carbonGrams: "{ solar: 5 }" }).length, 1);
  assert.is(faultsOf({ creditLimits: "{ dep1: 5 }" }).length, 1);
});

file("is described key by key in docs/reference/policy-file.md, with each default", () => {
  const text = readFileSync(join(ROOT, "docs/reference/policy-file.md"), "utf8");
  const schema = policyJsonSchema();
  const settings = /^## Settings$(.*?)^## /ms.exec(text)?.[1] ?? "";
  const rows = new Map(
    [...settings.matchAll(/^\| `(\w+)` \| (.*?) \| (.*?) \|$/gm)].map(([, key, what, usual]) => [
      key,
      [what, usual],
    ]),
  );
  assert.equal([...rows.keys()], Object.keys(schema.properties ?? {}));
  for (const [key, setting] of Object.entries(schema.properties ?? {})) {
    const [what, usual] = rows.get(key) ?? [];
    assert.is(what, setting.description, key);
    const isNeeded = schema.required?.includes(key) === true;
    const byDefault =
      setting.default === undefined ? "–" : `\`${JSON.stringify(setting.default).replaceAll('"', "")}\``;
    assert.is(usual, isNeeded ? "required" : byDefault, key);
  }
  const example = /```yaml\n([\s\S]*?)```/.exec(text)?.[1] ?? "";
  assert.is(parsePolicyFile(example, "docs/reference/policy-file.md").microgrid, "oak-road");
});

file("a file that is missing, a folder, invalid YAML or too long has its own code", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "policy.yaml");
    await failsWith(() => readPolicyFile(path), "POLICY_FILE_MISSING");
    await failsWith(() => readPolicyFile(directory), "POLICY_FILE_UNREADABLE");
    await writeFile(path, "a: [");
    await failsWith(() => readPolicyFile(path), "POLICY_FILE_SYNTAX");
    await writeFile(path, "#".repeat(300_000));
    await failsWith(() => readPolicyFile(path), "POLICY_FILE_TOO_LARGE");
  }),
);

file.run();
