import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import { test } from "uvu";
import * as assert from "uvu/assert";
import * as patches from "../../../../deploy/build/patches.ts";
import { withPatches } from "../../../../deploy/build/withPatches.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const ALL = Object.values(patches).flat();

/** Bundles one file with every patch, and returns the names of the patches that the failed build reports. */
function reported(file: string, source: string): Promise<readonly string[]> {
  return withTemporaryDirectory(async (directory) => {
    const path = join(directory, file);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, source);
    return withPatches(ALL, (plugins) =>
      build({ entryPoints: [path], bundle: true, packages: "external", write: false, plugins }),
    ).then(
      () => [],
      (error: Error) => error.message.split("no longer apply: ")[1]?.split(", ") ?? Promise.reject(error),
    );
  });
}

test("a build fails and names every patch whose module it does not contain", async () => {
  assert.equal(
    await reported("main.js", ""),
    ALL.map(({ name }) => name),
  );
});

test("a stub applies only in the package that it was written for", async () => {
  assert.not((await reported("fontkit/main.js", 'import "dfa";')).includes("dfa"));
  assert.ok((await reported("other/main.js", 'import "dfa";')).includes("dfa"));
});

test("a rewrite applies only if it recognises everything that it must change", async () => {
  const sorting = "@libp2p/peer-store/dist/src/utils/to-peer-pb.js";
  for (const [file, known, unknown] of [
    [sorting, "a.localeCompare(b);", "x.localeCompare(y);"],
    ["pdf/fontFiles.ts", 'export const A = fontFile("a");', "export const B = fontFile(name);"],
  ] as const) {
    assert.not((await reported(file, known)).includes(file));
    for (const source of ["", `${known}\n${unknown}`])
      assert.ok((await reported(file, source)).includes(file), source);
  }
});

test.run();
