/** Making a configuration self-contained rewrites its paths and keeps its comments. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { loadConfig } from "../../../../../agent/config/settings/load.ts";
import { selfContainedConfig } from "../../../../../agent/config/settings/selfContainedConfig.ts";
import { ConfigError } from "../../../../../agent/input/configError.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const test = suite("a self-contained configuration");

const meter = (definition: string, unitId: number) =>
  `      - { role: ${unitId === 1 ? "generation" : "consumption"}, definition: ${definition}, unitId: ${unitId}, serial: "${unitId}" }\n`;
const withMeters = (head: string, ...definitions: readonly string[]) =>
  `${head}lines:\n  - port: /dev/ttyUSB0\n    meters:\n${definitions.map((name, index) => meter(name, index + 1)).join("")}`;

async function gather(yaml: string, env: Readonly<Record<string, string>> = {}) {
  return withTemporaryDirectory(async (root) => {
    const path = join(root, "etc", "edso.yaml");
    await mkdir(dirname(path));
    await writeFile(path, yaml);
    const { text, definitions } = await selfContainedConfig(path, loadConfig(path, env));
    return { text, definitions: [...definitions].map(([name, file]) => [name, file.slice(root.length)]) };
  });
}

test("that is already self-contained stays unchanged", async () => {
  const yaml = withMeters("name: dep1 # ours\r\ndataDirectory: ./\n", "eastron-sdm120", "eastron-sdm630");
  assert.equal(await gather(yaml), { text: yaml, definitions: [] });
});

test("refers to data, genesis and definitions beside it, and keeps two files of one name apart", async () => {
  const head = (data: string, genesis: string) =>
    `name: dep1\ndataDirectory: ${data} # big disk\ngenesisFile: ${genesis}\n`;
  const yaml = withMeters(head("/var/lib/edso", "'../street.cbor'"), "a/own.yaml", "b/own.yaml");
  assert.equal(await gather(yaml), {
    text: withMeters(head('"."', '"genesis.cbor"'), '"definitions/own.yaml"', '"definitions/2-own.yaml"'),
    definitions: [
      ["definitions/own.yaml", "/etc/a/own.yaml"],
      ["definitions/2-own.yaml", "/etc/b/own.yaml"],
    ],
  });
});

test("changes what two meters share by an alias once", async () => {
  const { text } = await gather(withMeters("name: dep1\ndataDirectory: .\n", "&own own.yaml", "*own"));
  assert.match(text, 'definition: &own "definitions/own.yaml"');
  assert.match(text, "definition: *own,");
});

test("is refused when only the environment completes it", async () => {
  const yaml = withMeters("dataDirectory: .\n", "eastron-sdm120");
  const failed = await failsWith(() => gather(yaml, { EDSO_NAME: "dep1" }), "CONFIG_INVALID");
  assert.equal(failed instanceof ConfigError && failed.faults.map(({ key }) => key), ["name"]);
});

test.run();
