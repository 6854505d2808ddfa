/** Every path, link and citation in the pages and sources refers to something that exists. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, normalize, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ACCOUNTS_GUIDES, GUIDES } from "../../agent/ui/shared/manualPages.ts";
import { RIGS } from "../rigs/table.ts";

const ROOT = resolve(import.meta.dirname, "../..");
/** Paths of the repository, and in the pages for contributors those below `test/`. */
const OF_REPOSITORY = /^(agent|drivers|test|docs)\/[\w./{},-]*$/;
const OF_TESTS = /^(unit|contract|integration|e2e|support|rigs|bench|vectors)\/[\w./{},-]*$/;
const ABOUT_TESTS = "docs/contributing/";
/** Placeholder names, which need not exist. */
const PLACEHOLDERS = [
  "drivers/definitions/makerModel.ts",
  "agent/core/NAME/",
  "agent/services/NAME/",
  "agent/cli/NAME/",
];

/** Where pages are cited, and by what files. */
const CITING = ["agent", "drivers", "deploy", "test"];
const SOURCE = /\.(tsx?|js|py|pml)$/;
/** This file plants wrong citations. */
const HERE = "test/unit/docs.test.ts";
/** `docs/page.md`, `docs/page.md#anchor`, or `docs/page.md, "One heading", "another" and "a third"`. */
const CITATION = /(?<![\w./-])(docs\/[\w/-]+\.md|[A-Z]+\.md)(?:#([\w-]+))?((?:(?:,| and|, and) "[^"]+")*)/g;
/** Matches the line break inside a wrapped comment. */
const WRAPPED = /\n[ \t]*(?:\*(?!\/)|\/\/|#)?[ \t]*/g;
/** `[text](target)`, also of an image. */
const LINK = /\]\(<?([^)\s>]+)>?(?: "[^"]*")?\)/g;
const CODE = /^(`{3,}).*?^\1|`[^`\n]+`/gms;
/** `npm run SCRIPT`, and for the script `rig` the rig's name. Placeholders are in capitals and do not match. */
const NPM_RUN = /\bnpm run (?:-s |--silent )?([a-z][\w:-]*)(?: -- ([a-z][\w-]*))?/g;
const SCRIPTS = Object.keys(JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")).scripts);

const docs = suite("docs");

for (const page of pages()) {
  const text = readFileSync(join(ROOT, page), "utf8");
  docs(`${page} names files that exist`, () => assert.equal(missing(page, text), []));
  docs(`${page} links to pages and headings that exist`, () => assert.equal(brokenLinks(page, text), []));
}

docs("an index lists every page of the manual", () => {
  const listed = ["docs", "docs/reference", "docs/reference/protocol", "docs/contributing"].flatMap(
    (folder) =>
      [...readFileSync(join(ROOT, folder, "README.md"), "utf8").matchAll(LINK)].map(([, to = ""]) =>
        join(folder, to),
      ),
  );
  const unlisted = pages().filter((page) => page.startsWith("docs/") && !listed.includes(page));
  assert.equal(unlisted, ["docs/concepts/case-study/tables.md"]);
});

docs("each screen of the web UI links to a section that exists", () => {
  const links = [...GUIDES.values(), ...ACCOUNTS_GUIDES.values()].map(
    (guide) => `[help](${guide.replace(/(?=#|$)/, ".md")})`,
  );
  assert.equal(brokenLinks("docs/guides/index.md", links.join(" ")), []);
});

docs("the architecture's tables list exactly the folders that exist", () => {
  const page = readFileSync(join(ROOT, "docs/contributing/architecture.md"), "utf8");
  const tables = [...page.matchAll(/^\| Folder of `(.+?)` .*\n((?:\|.*\n)+)/gm)];
  for (const parent of ["agent/app", "agent/app/accounts", "agent/ui"])
    assert.ok(
      tables.some((table) => table[1] === parent),
      parent,
    );

  for (const [, parent = "", rows = ""] of tables) {
    const firstColumn = rows.replace(/^\|([^|]*).*/gm, "$1");
    const listed = [...firstColumn.matchAll(/`(\w+)`/g)].map(([, name]) => name);
    const folders = readdirSync(join(ROOT, parent), { withFileTypes: true }).filter((one) =>
      one.isDirectory(),
    );
    assert.equal(listed.sort(), folders.map(({ name }) => name).sort(), parent);
  }
});

docs("every picture is on a page", () => {
  const text = pages()
    .map((page) => readFileSync(join(ROOT, page), "utf8"))
    .join("");
  assert.equal(
    filesBelow("docs/pictures").filter((path) => !text.includes(path.slice("docs/".length))),
    [],
  );
});

docs("sources cite pages and headings that exist", () => {
  const broken = sources().flatMap((path) =>
    brokenCitations(readFileSync(join(ROOT, path), "utf8")).map((citation) => `${path}: ${citation}`),
  );
  assert.equal(broken, []);
});

docs("pages and sources name npm scripts and rigs that exist", () => {
  // The changelog also names what has been removed.
  const paths = [...pages(), ...sources()].filter((path) => path !== "CHANGELOG.md");
  const unknown = paths.flatMap((path) =>
    unknownCommands(readFileSync(join(ROOT, path), "utf8")).map((command) => `${path}: ${command}`),
  );
  assert.equal(unknown, []);
});

docs("the npm scripts that released manuals gave to users still exist", () => {
  const released = ["start", "card", "case-study", "deb", "docs", "package", "rig", "sign", "site:demo"];
  assert.equal(
    released.filter((script) => !SCRIPTS.includes(script)),
    [],
  );
});

docs("an npm script or a rig that does not exist is named", () => {
  const right = "`npm run -s edso -- status`, `npm run rig -- years --days 12`, `npm run rig -- NAME`";
  const wrong = "`npm run years`, `npm run --silent bench:bus`, `npm run rig -- nothing`";
  const named = ["npm run years", "npm run --silent bench:bus", "npm run rig -- nothing"];
  assert.equal(unknownCommands(`${right}\n${wrong}`), named);
});

docs("a file that does not exist is named", () => {
  const text =
    "`agent/main.ts`, `agent/core/{hash,nothing}.ts`, `unit/docs.test.ts`, `test/unit/nothing.test.ts`";
  assert.equal(missing(ABOUT_TESTS, text), ["agent/core/nothing.ts", "test/unit/nothing.test.ts"]);
});

docs("a link to a page or a heading that does not exist is named", () => {
  const right =
    "[a](../reference/protocol/consensus.md#quorum) [b](../README.md) [c](#here) [d](https://example.org/x.md)\n## Here";
  const wrong = "[e](nothing.md) [f](testing.md#nothing) [g](#nothing) `[h](code.md)`";
  const named = ["nothing.md", "testing.md#nothing", "#nothing"];
  assert.equal(brokenLinks("docs/contributing/architecture.md", `${right}\n${wrong}`), named);
});

docs("a citation of a page or a heading that does not exist is named", () => {
  const right =
    '/** docs/reference/protocol/consensus.md; docs/reference/protocol/consensus.md, "Scope", "Safety rules" and\n * "Quorum", steps 1 and 2 */';
  const wrong =
    '// docs/nothing.md, "Quorum"; docs/reference/protocol/consensus.md, "Quorum",\n// "Nothing" and "Scope" (README.md#nothing)';
  const named = ["docs/nothing.md", 'docs/reference/protocol/consensus.md, "Nothing"', "README.md#nothing"];
  assert.equal(brokenCitations(`${right}\n${wrong}`), named);
});

docs.run();

function pages(): readonly string[] {
  return [...filesBelow("docs"), ...readdirSync(ROOT)].filter((path) => path.endsWith(".md"));
}

function sources(): readonly string[] {
  return CITING.flatMap(filesBelow).filter((path) => SOURCE.test(path) && path !== HERE);
}

function filesBelow(folder: string): readonly string[] {
  const names = readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" });
  return names.map((name) => `${folder}/${name}`);
}

function missing(page: string, text: string): readonly string[] {
  const named = [...text.matchAll(/`([^`\s]+)`/g)].map(([, path = ""]) => path);
  return named
    .flatMap((path) => {
      if (OF_REPOSITORY.test(path)) return expanded(path);
      return page.startsWith(ABOUT_TESTS) && OF_TESTS.test(path) ? expanded(`test/${path}`) : [];
    })
    .filter((path) => !existsSync(join(ROOT, path)) && !PLACEHOLDERS.includes(path));
}

/** `a/{b,c}.ts` are `a/b.ts` and `a/c.ts`. */
function expanded(path: string): readonly string[] {
  const braces = /^(.*?)\{([^{}]*)\}(.*)$/.exec(path);
  if (braces === null) return [path];
  const [, before = "", inside = "", after = ""] = braces;
  return inside.split(",").flatMap((one) => expanded(`${before}${one}${after}`));
}

function unknownCommands(text: string): readonly string[] {
  const isKnown = (script: string, rig: string | undefined) =>
    SCRIPTS.includes(script) &&
    (script !== "rig" || rig === undefined || RIGS.some(({ name }) => name === rig));
  return [...text.matchAll(NPM_RUN)]
    .filter(([, script = "", rig]) => !isKnown(script, rig))
    .map(([command]) => command);
}

function brokenLinks(page: string, text: string): readonly string[] {
  const targets = [...text.replace(CODE, "").matchAll(LINK)].map(([, target = ""]) => target);
  return targets.filter((target) => {
    if (/^(https?|mailto):/.test(target)) return false;
    const [path = "", anchor] = target.split("#");
    const linked = path === "" ? page : normalize(join(dirname(page), path));
    if (!existsSync(join(ROOT, linked))) return true;
    if (anchor === undefined || !linked.endsWith(".md")) return false;
    const linkedText = path === "" ? text : readFileSync(join(ROOT, linked), "utf8");
    return !anchorsOf(headingsOf(linkedText)).includes(anchor);
  });
}

function brokenCitations(text: string): readonly string[] {
  return [...text.replace(WRAPPED, " ").matchAll(CITATION)].flatMap(([, page = "", anchor, cited = ""]) => {
    if (!existsSync(join(ROOT, page))) return [page];
    const headings = headingsOf(readFileSync(join(ROOT, page), "utf8"));
    if (anchor !== undefined && !anchorsOf(headings).includes(anchor)) return [`${page}#${anchor}`];
    return [...cited.matchAll(/"([^"]+)"/g)]
      .filter(([, heading = ""]) => !headings.includes(heading))
      .map(([quoted]) => `${page}, ${quoted}`);
  });
}

/** Returns the headings without the markup of code, emphasis and links. */
function headingsOf(text: string): readonly string[] {
  const prose = text.replace(/^(`{3,}).*?^\1/gms, "");
  return [...prose.matchAll(/^#{1,6} +(.+?)[ #]*$/gm)].map(([, heading = ""]) =>
    heading.replace(/\[([^\]]*)\]\([^)]*\)/g, "$1").replace(/[`*]/g, ""),
  );
}

/**
 * Returns anchors as GitHub makes them: letters, digits, hyphens and underscores, with a counter for repeated headings.
 */
function anchorsOf(headings: readonly string[]): readonly string[] {
  const times = new Map<string, number>();
  return headings.map((heading) => {
    const anchor = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, "")
      .replaceAll(" ", "-");
    const before = times.get(anchor) ?? 0;
    times.set(anchor, before + 1);
    return before === 0 ? anchor : `${anchor}-${before}`;
  });
}
