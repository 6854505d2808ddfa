/** Checks that each bug can still be planted. Catching all of them takes too long to run for every commit. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { BUGS } from "../../../rigs/sim/bugRunner.ts";

const planted = suite("planted bugs");

const sourceOf = (file: string) => readFileSync(resolve(import.meta.dirname, "../../../..", file), "utf8");

planted("each replace a text that its file has once", () => {
  const lost = BUGS.filter(({ patches }) =>
    patches.some(({ file, from }) => sourceOf(file).split(from).length !== 2),
  );
  assert.equal(
    lost.map(({ name }) => name),
    [],
  );
});

planted.run();
