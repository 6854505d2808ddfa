/** What Debian's part of the image is made of, and when the cached one no longer fits. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { imageSbomText, installedPackages } from "../../../../deploy/image/imageSbom.ts";
import { cacheName, KERNEL, mmdebstrapArguments, SYSTEM } from "../../../../deploy/image/recipe.ts";

const MIRROR = "http://mirror.example";

const test = suite("recipe of the image");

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

test("the list of parts names Debian's packages beside edso's own", () => {
  const own = {
    metadata: { component: { name: "edso", version: "1" } },
    components: [{ name: "classic-level" }],
  };
  const status = "Package: nano\nArchitecture: arm64\nVersion: 8.4-1+b1\n\nPackage: edso\nVersion: 1\n";
  const bom = JSON.parse(
    imageSbomText(
      JSON.stringify(own),
      [...installedPackages(status), ...installedPackages(status)],
      "edso.img",
    ),
  );
  assert.is(bom.metadata.component.name, "edso.img");
  assert.equal(bom.components, [
    { name: "edso", version: "1", components: [{ name: "classic-level" }] },
    {
      type: "library",
      "bom-ref": "pkg:deb/debian/nano@8.4-1%2Bb1?arch=arm64&distro=trixie",
      name: "nano",
      version: "8.4-1+b1",
      purl: "pkg:deb/debian/nano@8.4-1%2Bb1?arch=arm64&distro=trixie",
    },
  ]);
});

test.run();
