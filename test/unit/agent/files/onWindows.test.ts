/** Durable files under the rules of Windows, which this file imitates. */
import fs from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { changeAccounts } from "../../../../agent/config/stored/accountsStore.ts";
import { replaceDurably, syncFile } from "../../../../agent/files/durableFile.ts";
import { onPlatform } from "../../../support/base/onPlatform.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const denied = () => Promise.reject(Object.assign(new Error("not permitted"), { code: "EPERM" }));

/** Windows flushes only what is open for writing, and replaces no file that a program has open. */
async function onWindows(isOpen: (path: string) => boolean, use: (directory: string) => Promise<void>) {
  const { open, rename } = fs;
  fs.open = async (path, flags, mode) =>
    Object.assign(await open(path, flags, mode), /w|\+/.test(`${flags}`) ? {} : { sync: denied });
  fs.rename = (from, to) => (isOpen(`${to}`) ? denied() : rename(from, to));
  syncBuiltinESMExports();
  try {
    await onPlatform("win32", () => withTemporaryDirectory(use));
  } finally {
    Object.assign(fs, { open, rename });
    syncBuiltinESMExports();
  }
}

test("a file that another program has copied is flushed and stays as it is", () =>
  onWindows(
    () => false,
    async (directory) => {
      const path = join(directory, "copy");
      await fs.writeFile(path, "copied");
      await syncFile(path);
      assert.is(await fs.readFile(path, "utf8"), "copied");
    },
  ));

test("a write and a change of the accounts wait until another program has closed the file", () => {
  let attempts = 0;
  return onWindows(
    (path) => path.endsWith("bill.yaml") && ++attempts % 3 !== 0,
    async (directory) => {
      const path = join(directory, "bill.yaml");
      await replaceDurably(path, "first");
      await changeAccounts(
        directory,
        () => 0,
        { kind: "flats" },
        async ({ files }) => {
          files.set("bill.yaml", "second");
        },
      );
      assert.equal([await fs.readFile(path, "utf8"), attempts], ["second", 6]);
    },
  );
});

test.run();
