import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { builtInMeter } from "../../../../drivers/definition/definition.ts";
import { lazyDefinition } from "../../../../drivers/definition/lazyDefinition.ts";
import { type MeterDefinitionInput, meterSchema } from "../../../../drivers/definition/schema.ts";

// An optimising compiler's thread holds the objects of the function that it compiles. The global gives this file a
// process of its own, in which no other test has used the schema.
for (const flag of ["--no-turbofan", "--no-maglev", "--expose-gc"]) setFlagsFromString(flag);
globalThis.gc = runInNewContext("gc");

const RECORD = { id: "one", maker: "Maker" };

test("the identifier is known without the record, which is made once and then behaves like itself", () => {
  let count = 0;
  const record = lazyDefinition("one", () => {
    count += 1;
    return RECORD;
  });
  assert.equal([record.id, count], ["one", 0]);
  assert.equal({ ...record }, RECORD);
  assert.is(JSON.stringify(record), JSON.stringify(RECORD));
  assert.equal(["maker" in record, "model" in record, count], [true, false, 1]);
});

test("a shipped definition is checked when it is first used", () => {
  const faulty = builtInMeter({ id: "faulty" } as MeterDefinitionInput);
  assert.is(faulty.id, "faulty");
  assert.throws(
    () => faulty.registers,
    (error: { code: string }) => error.code === "DRIVER_DEFINITION",
  );
});

test("the schema of a definition is built once while it is in use, and is then freed", async () => {
  const schema = new WeakRef(meterSchema());
  assert.ok(schema.deref() === meterSchema());
  await nextTurn();
  globalThis.gc?.();
  assert.ok(schema.deref() === undefined);
});

test.run();
