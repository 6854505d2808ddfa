/** A data directory that stores the changes of the accounts at once, and lists them instead of keeping a history. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

/**
 * `write` stores a text or bytes as they are, and any other value as JSON. `change` takes the place of
 * `Accounting.change`, and adds its action and the sorted paths of its files to `changes`.
 */
export function withAccountsFolder(use) {
  return withTemporaryDirectory(async (dataDirectory) => {
    const changes = [];
    const write = (path, content) => {
      const isRaw = typeof content === "string" || content instanceof Uint8Array;
      mkdirSync(dirname(join(dataDirectory, path)), { recursive: true });
      writeFileSync(join(dataDirectory, path), isRaw ? content : JSON.stringify(content));
    };
    const change = async (action, stage) => {
      const files = new Map();
      await stage?.({ dataDirectory, number: changes.length + 1, files });
      for (const [path, text] of files) write(path, text);
      changes.push({ action, paths: [...files.keys()].sort() });
    };
    const writeEntry = (number, action) =>
      write(`accounts/history/${number}.json`, { number, atMs: 0, action, attempt: "", files: [] });
    return use({ dataDirectory, changes, write, change, writeEntry });
  });
}
