/** Every guide is short, its commands are valid, and an end-to-end test follows it. */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { edsoArguments, usageFault } from "../support/commands/commandLines.ts";
import { guideSteps, guideText, missingLines } from "../support/guides/guideSteps.ts";

const ROOT = resolve(import.meta.dirname, "../..");
/** A quarter of an hour at 200 words a minute. Commands and their output do not count. */
const MAX_GUIDE_WORDS = 3000;
const MAX_GUIDES = 28;

const read = (path: string) => readFileSync(join(ROOT, path), "utf8");
const below = (folder: string) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`);
const pages = below("docs").filter((path) => path.endsWith(".md") && path !== "docs/reference/cli.md");
const guideTests = below("test/e2e/guides").map(read).join("");
const followed = [...guideTests.matchAll(/"(docs\/[\w/-]+\.md)(#[^"]+)?"/g)].flatMap(
  ([, page, sections = ""]) =>
    guideSteps(guideText(`${page}${sections}`)).map(({ line }) => `${page}:${line}`),
);
const guides = pages.filter((page) => page.startsWith("docs/guides/"));

test("a new topic joins a guide, or replaces one", () => assert.ok(guides.length <= MAX_GUIDES));

for (const page of pages) {
  const steps = guideSteps(read(page)).filter(({ kind }) => kind !== "file");
  const lines = steps.flatMap(({ text }) => edsoArguments(text));
  if (lines.length > 0)
    test(`the command lines of ${page} are valid`, async () => {
      for (const words of lines) assert.is(await usageFault(words), null, `edso ${words.join(" ")}`);
    });
  if (!guides.includes(page)) continue;
  test(`${page} takes at most a quarter of an hour to read, and a test runs its commands`, () => {
    const prose = read(page).replace(/```.*?```/gs, "");
    assert.ok(prose.split(/[\s|]+/).length <= MAX_GUIDE_WORDS, "shorten the page");
    const runnable = steps.filter(({ kind }) => kind !== "not-run").map(({ line }) => `${page}:${line}`);
    assert.equal(
      runnable.filter((place) => !followed.includes(place)),
      [],
      "follow these steps in test/e2e/guides",
    );
  });
}

test("a test can follow some sections of a page, with or without their subsections", () => {
  const commands = (anchors: string) =>
    guideSteps(guideText(`docs/guides/backup.md#${anchors}`)).flatMap(({ text }) => edsoArguments(text));
  assert.equal(commands("make-a-backup!"), []);
  assert.equal(new Set(commands("make-a-backup").map(([name]) => name)), new Set(["backup"]));
  assert.throws(() => commands("make-a-backup,nothing"), /has no section nothing/);
});

test("a guide's steps are read with their notes and expected output", () => {
  const block = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\`\n`;
  const page = [
    `<!-- file: a.yaml -->\n${block("yaml", "a: 1")}`,
    `<!-- exits with status 69 -->\n${block("sh", "edso doctor")}\nYou see:\n\n${block("text", "1 check failed")}`,
    `<!-- not run: needs systemd -->\n${block("sh", "systemctl start edso")}`,
    `${block("sh", "edso status")}\n## Next\n\n${block("text", "a diagram")}`,
  ].join("\n");
  assert.equal(
    guideSteps(page).map(({ line, text, ...rest }) => rest),
    [
      { kind: "file", path: "a.yaml" },
      { kind: "run", exit: 69, expected: ["1 check failed"] },
      { kind: "not-run", reason: "not run: needs systemd" },
      { kind: "run", exit: 0, expected: [] },
    ],
  );
  assert.throws(() => guideSteps(`<!-- skip -->\n${block("sh", "edso status")}`), /unknown note/);
});

test("expected output may differ in figures and spacing, but not in words", () => {
  const output = "height   17\nDSO dep3, elected\n  in term 2\n";
  assert.equal(missingLines(["height 2", "DSO … in term 1"], output), []);
  assert.equal(missingLines(["height 2", "DSO dep3, recalled"], output), ["DSO dep3, recalled"]);
});

test("command lines are found after sudo and ssh, and end at a pipe or a comment", () => {
  const script =
    "sudo -u edso edso status | less\nssh a@b sudo edso logs \\\n -f # all\nsudo systemctl stop edso";
  assert.equal(edsoArguments(script), [["status"], ["logs", "-f"]]);
});

/** Raspberry Pi OS asks for a password with sudo. That needs a terminal, which in turn would alter a redirected file. */
function sudoFaults(text: string): readonly string[] {
  const overSsh = text.replaceAll("\\\n", "").match(/\bssh [^`\n]*\bsudo\b[^`\n]*/g) ?? [];
  const withoutPassword =
    /NOPASSWD|sudoers|do_sudo_pass|password-?less `?sudo|`?sudo`? without (a|the|its) password|(remov|disabl|turn\w* off|switch\w* off)[^.\n]*(sudo\W+(s )?password|password (of|for) `?sudo)/gi;
  return [
    ...overSsh.filter((one) => !one.startsWith("ssh -t ") || /[<>|]/.test(one.replace(/'.*'/, ""))),
    ...(text.match(withoutPassword) ?? []),
  ];
}

test("the manual runs sudo over SSH only in a terminal, and never advises removing its password", () => {
  const checked = ["README.md", ...pages];
  const faults = checked.flatMap((page) => sudoFaults(read(page)));
  assert.equal(faults, []);
  for (const planted of [
    "ssh installer@oak-1.local sudo edso status",
    "ssh installer@oak-1.local \\\n  sudo edso status",
    "ssh -t installer@oak-1.local sudo cat key > key",
    "installer ALL=(ALL) NOPASSWD: ALL",
    "Turn on passwordless sudo in Imager.",
    "Remove the password for `sudo` first.",
  ])
    assert.is(sudoFaults(planted).length, 1, planted);
});

test.run();
