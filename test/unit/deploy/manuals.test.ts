/** The manual in the Debian package can be read without the repository. */
import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DOCUMENTS, putPages } from "../../../deploy/deb/manuals.ts";
import { PackageTree } from "../../../deploy/deb/packageTree.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
/** Matches the target of a Markdown link or image, or of an HTML attribute. */
const TARGET = /(?<=\]\(<?| (?:src|href)=")[^)\s>"]+/g;
const CODE = /^(`{3,}).*?^\1|`[^`\n]+`/gms;
const NOT_RELATIVE = /^([a-z]+:|#)/;

const test = suite("packaged manual");

test("has no relative link that leads outside the package", () =>
  withPackagedManual((folder) => assert.equal(brokenLinks(folder), [])));

test("has broken links if the changelog, the licence or a picture is missing", () =>
  withPackagedManual((folder) => {
    for (const file of ["CHANGELOG.md", "LICENSE", "docs/pictures/bill-pdf.png"]) {
      rmSync(join(folder, file));
      assert.ok(
        brokenLinks(folder).some((link) => link.endsWith(` links to ${file}`)),
        file,
      );
    }
  }));

test("gives the path of a source file instead of a link to it", () =>
  withPackagedManual((folder) => {
    const read = (page: string) => readFileSync(join(folder, page), "utf8");
    assert.match(read("docs/concepts/case-study.md"), "| `agent/core/metering/energy.ts` |");
    assert.match(read("CONTRIBUTING.md"), "Add a vector (`test/released/README.md` in the sources)");
  }));

test.run();

/** Stages the manual as the package build does, and calls `check` with its folder. */
function withPackagedManual(check: (folder: string) => void): Promise<void> {
  return withTemporaryDirectory(async (root) => {
    await putPages(new PackageTree(root), ROOT);
    check(join(root, DOCUMENTS));
  });
}

function brokenLinks(folder: string): readonly string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return files
    .filter((file) => file.endsWith(".md"))
    .flatMap((page) =>
      (readFileSync(join(folder, page), "utf8").replace(CODE, "").match(TARGET) ?? [])
        .filter((target) => !NOT_RELATIVE.test(target))
        .map((target) => join(dirname(page), target.replace(/#.*/, "")))
        .filter((path) => path.startsWith("..") || !existsSync(join(folder, path)))
        .map((path) => `${page} links to ${path}`),
    );
}
