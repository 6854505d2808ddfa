/** The accounts' store makes a change whole or not at all, whenever its writer stops and whoever writes beside it. */
import fs from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import * as z from "zod";
import { stageJson } from "../../../agent/config/stored/accountsJsonFile.ts";
import { openAccountsStore, readRevision } from "../../../agent/config/stored/accountsStore.ts";
import { dyingBefore } from "../../support/accounts/dyingProcess.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const PATHS = ["accounts/one.json", "accounts/folder/two.json", "bill.yaml"];

const test = suite("the store of the accounts");

const open = (directory) => openAccountsStore(directory, () => 0);
const write = (store, text) =>
  store.commit({ kind: "flats" }, ({ files }) => PATHS.map((path) => files.set(path, text)));
const stored = (directory) => PATHS.map((path) => fs.readFileSync(join(directory, path), "utf8"));

test("a writer that dies between any two writes leaves the old files or the new ones", async () => {
  const outcomes = new Set();
  for (let step = 1, hasDied = true; hasDied; step += 1)
    await withTemporaryDirectory(async (directory) => {
      await write(await open(directory), "old");
      const store = await open(directory);
      hasDied = await dyingBefore(step, () => write(store, "new"));
      // The process that completes the change may die too.
      await dyingBefore(2, () => readRevision(directory));
      const { number } = await readRevision(directory);
      assert.equal(stored(directory), Array(3).fill(number === 2 ? "new" : "old"), `write ${step}`);
      outcomes.add(`${hasDied} ${number}`);
      assert.ok(await write(await open(directory), "next"));
      assert.equal(stored(directory), Array(3).fill("next"));
      assert.equal(fs.readdirSync(join(directory, "accounts")).sort(), ["folder", "history", "one.json"]);
    });
  assert.equal([...outcomes], ["true 1", "true 2", "false 2"]);
});

test("an interrupted change does not overwrite what an earlier release has written since", async () => {
  for (let step = 1, isCommitted = false; !isCommitted; step += 1)
    await withTemporaryDirectory(async (directory) => {
      await write(await open(directory), "old");
      const store = await open(directory);
      await dyingBefore(step, () => write(store, "new"));
      isCommitted = fs.existsSync(join(directory, "accounts/history/2.json"));
      fs.writeFileSync(join(directory, "bill.yaml"), "later");
      await readRevision(directory);
      assert.equal(stored(directory), ["old", "old", "later"]);
    });
});

test("of writers that have read the same revision, exactly one succeeds", () =>
  withTemporaryDirectory(async (directory) => {
    for (let round = 1; round <= 10; round += 1) {
      const stores = await Promise.all([0, 1, 2, 3].map(() => open(directory)));
      const results = await Promise.all(stores.map((store, at) => write(store, `${round} ${at}`)));
      assert.is(results.filter(Boolean).length, 1);
      assert.equal(stored(directory), Array(3).fill(`${round} ${results.indexOf(true)}`));
    }
  }));

test("a change is refused after an edit of bill.yaml, or after another one from the same reading", () =>
  withTemporaryDirectory(async (directory) => {
    const first = await open(directory);
    assert.equal([await write(first, "one"), await write(first, "two")], [true, false]);
    const second = await open(directory);
    fs.appendFileSync(join(directory, "bill.yaml"), " edited");
    assert.not(await write(second, "three"));
    assert.equal(stored(directory), ["one", "one", "one edited"]);
  }));

test("a value that could not be read back refuses the whole change", () =>
  withTemporaryDirectory(async (directory) => {
    const schema = z.object({ day: z.iso.date() });
    for (const [day, maxBytes] of [
      ["+010000-01", 100],
      ["2027-01-31", 10],
    ] as const) {
      const change = (await open(directory)).commit({ kind: "flats" }, (staged) => {
        staged.files.set("bill.yaml", "new");
        stageJson(staged, "accounts/one.json", schema, { day }, "", maxBytes);
      });
      assert.is(await change.catch(({ code }) => code), "CLI_FILE_UNWRITABLE");
    }
    assert.equal(fs.readdirSync(directory), []);
  }));

test.run();
