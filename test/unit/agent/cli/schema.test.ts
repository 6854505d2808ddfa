/** `edso schema`, its table, and the guard that checks the outputs of all other tests against it. */
import { resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { outputJsonSchemas } from "../../../../agent/api/printed/outputs.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import { heldToSchemas } from "../../../support/commands/heldToSchemas.ts";
import { readRepository } from "../../../support/sources/readRepository.ts";

/** The two files that are left out build responses of the household API, which has its own schemas. */
const PRINTING =
  /^(agent\/(app(?!\/statements\/(ledgerQueries|ownLines))|cli|demo|services\/(prices|records|region(?=\/householdUploads)|surplus|views))|deploy|firmware-config)\/.*\.ts$/;
/** Also matches a name that is built at run time, and is therefore in no table. */
const NAME = /(?<=["`])edso\.[^\s"`/]+\/\d+/g;

const test = suite("edso schema");

test("lists every name that the sources print, and no other", async () => {
  const sources = [...readRepository(resolve(import.meta.dirname, "../../../.."))];
  const names = sources.flatMap(([path, text]) => (PRINTING.test(path) && text.match(NAME)) || []);
  assert.equal((await edso(["schema"])).out.trimEnd().split("\n"), [...new Set(names)].sort());
});

test("prints each as a JSON Schema that requires its own name and allows additional fields", async () => {
  const schemas = outputJsonSchemas();
  for (const name of schemas.keys()) {
    const { out } = await edso(["schema", name], { outputJsonSchemas: async () => schemas });
    const schema = JSON.parse(out);
    for (const form of schema.oneOf ?? [schema]) assert.is(form.properties.schema.const, name);
    assert.not.match(out, '"additionalProperties": false', name);
  }
});

test("takes a short name, and suggests the one that was meant", async () => {
  assert.is(JSON.parse((await edso(["schema", "block"])).out).title, "edso.block/2");
  for (const [given, next] of [
    ["statment", "did you mean statement?"],
    ["edso.block/1", "did you mean edso.block/2?"],
    ["constructor", "run `edso schema` to list them"],
  ] as const) {
    const run = await edso(["schema", given]);
    assert.equal([run.exit, run.out], [64, ""]);
    assert.match(run.error, next);
  }
});

test("a run fails that prints an unknown field or a wrong value, however deep", async () => {
  const list = ["meter", "list", "--json"];
  const [sound] = JSON.parse((await edso(list)).out).definitions;
  for (const [field, value] of Object.entries({ colour: "red", baudRate: "9600", parity: undefined })) {
    const meterDefinitions = () => [{ ...sound, factory: { ...sound.factory, [field]: value } }];
    assert.match(await edso(list, { meterDefinitions }).then(() => "passed", String), field);
  }
  assert.throws(() => heldToSchemas('text\n[{"schema":"edso.other/1"}]\n'), /not in OUTPUTS/);
});

test.run();
