/** What an emulated system is made of, and when the cached one no longer fits. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { cacheName, KERNEL, mmdebstrapArguments, SYSTEM } from "../../../rigs/emulated/recipe.ts";

const MIRROR = "http://mirror.example";

const test = suite("recipe of an emulated system");

test("a cached system serves as long as nothing in it would change", () => {
  const name = cacheName(SYSTEM, "arm64");
  assert.match(name, /^system-[0-9a-f]{16}\.tar$/);
  assert.is(cacheName({ ...SYSTEM }, "arm64"), name);
  const changed = [
    cacheName({ ...SYSTEM, packages: [...SYSTEM.packages, "vim"] }, "arm64"),
    cacheName({ ...SYSTEM, options: [] }, "arm64"),
    cacheName(SYSTEM, "amd64"),
    cacheName(KERNEL, "arm64"),
  ];
  assert.is(new Set([name, ...changed]).size, 5);
});

test("packages come from the mirror that was named, security updates, too", () => {
  const sources = mmdebstrapArguments(SYSTEM, "arm64", MIRROR, "out.tar").slice(-3);
  assert.equal(sources, [
    "deb http://mirror.example/debian trixie main",
    "deb http://mirror.example/debian trixie-updates main",
    "deb http://mirror.example/debian-security trixie-security main",
  ]);
});

test.run();
