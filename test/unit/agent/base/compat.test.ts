import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import "../../../../agent/base/compat.ts";
import { readRepository } from "../../../support/sources/readRepository.ts";

const COMPAT = new URL("../../../../agent/base/compat.ts", import.meta.url).href;

const test = suite("compat");

test("the promise settles as its own resolve or reject says", async () => {
  const first = Promise.withResolvers<number>();
  first.resolve(7);
  assert.is(await first.promise, 7);
  const second = Promise.withResolvers<number>();
  second.reject(new RangeError("no"));
  assert.instance(await second.promise.catch((error: unknown) => error), RangeError);
});

test("a subclass gets a promise of its own kind", () => {
  class Tracked<T> extends Promise<T> {}
  assert.instance(Tracked.withResolvers().promise, Tracked);
});

test("where it is missing it is added, not enumerable; where it exists it stays", () => {
  const script = (prepare: string) => `
    ${prepare}
    const before = Promise.withResolvers;
    await import(${JSON.stringify(COMPAT)});
    const { promise, resolve } = Promise.withResolvers();
    resolve("settled");
    console.log(JSON.stringify([await promise, before === Promise.withResolvers, Object.keys(Promise)]));`;
  const run = (prepare: string) =>
    JSON.parse(
      execFileSync(process.execPath, ["--import", "tsx", "--input-type=module", "-e", script(prepare)], {
        encoding: "utf8",
      }),
    );
  assert.equal(run("delete Promise.withResolvers;"), ["settled", false, []]);
  assert.equal(
    run(
      "Object.defineProperty(Promise, 'withResolvers', { configurable: true, value: () => ({ promise: 'settled', resolve() {} }) });",
    ),
    ["settled", true, []],
  );
});

test("every test and adapter that needs the function imports it, so that a file runs by itself on Node 20", () => {
  const needing = [...readRepository(resolve(import.meta.dirname, "../../../.."))].filter(
    ([path, source]) =>
      /^(test|agent\/adapters)\//.test(path) && /\.withResolvers\b|\bcreateLibp2p\(/.test(source),
  );
  assert.ok(needing.some(([path]) => path.endsWith("/libp2pNode.ts")));
  assert.equal(
    needing.filter(([, source]) => !source.includes('/base/compat.ts";')).map(([path]) => path),
    [],
  );
});

test.run();
