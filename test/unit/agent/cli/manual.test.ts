import { readFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { COMMAND_GROUPS, COMMANDS } from "../../../../agent/cli/commands.ts";
import { commandTree } from "../../../../agent/cli/shared/manual/commandTree.ts";
import { EXAMPLES } from "../../../../agent/cli/shared/manual/examples.ts";
import { isShared, SHARED_OPTIONS } from "../../../../agent/cli/shared/options/sharedOptions.ts";
import { MISSING_REASONS } from "../../../../agent/core/metering/reading.ts";
import { edso } from "../../../support/commands/cliWorld.ts";
import { edsoArguments, inertProgram, usageFault } from "../../../support/commands/commandLines.ts";

const tooWide = (text: string) => text.split("\n").filter((line) => line.length > 80);

test("`edso --help` fits a screen of 24 lines with the prompt, and lists the main commands", async () => {
  const { out } = await edso(["--help"]);
  assert.ok(out.split("\n").length <= 24);
  assert.equal(tooWide(out), []);
  assert.is(
    [...out.matchAll(/^ {2}(\S+)/gm)].map(([, name]) => name).join(" "),
    "demo meter street site status doctor logs update backup tariff estimate bill community",
  );
});

test("a command's help only names the shared options, and its full help explains them", async () => {
  const explained = (text: string) => [...text.matchAll(/^ {2}(--[\w-]+) +[<a-z]/gm)].length;
  const { out } = await edso(["admin", "issue", "--help"]);
  const full = (await edso(["admin", "issue", "--help", "--all"])).out;
  assert.equal([explained(out), explained(full)], [3, 15]);
  for (const [flag] of full.matchAll(/--[a-z-]+/g)) assert.match(out, flag);
  assert.is((await edso(["help", "admin", "issue", "--all"])).out, full);
});

test("each shared option belongs to at least twenty commands, and the full help explains it", async () => {
  const options = commandTree(await inertProgram()).flatMap((one) => one.options.filter(isShared));
  const { out } = await edso(["help", "--all"]);
  for (const { flag } of SHARED_OPTIONS) {
    assert.ok(options.filter((one) => flag.split(" ")[0] === one.long).length >= 20, flag);
    assert.match(out, `\n  ${flag}`);
  }
});

test("`edso help --all` describes every command on one line", async () => {
  const { out, exit } = await edso(["help", "--all"], { columns: 80 });
  assert.is(exit, 0);
  for (const { name, summary } of COMMANDS) assert.match(out.replace(/ +/g, " "), `\n ${name} ${summary}\n`);
  assert.is((await edso(["--help", "--all"])).out, out);
});

test("the help of every command fits 80 columns", async () => {
  for (const { path, command } of commandTree(await inertProgram()))
    assert.equal(tooWide(command.helpInformation()), [], path);
});

test("the help of every command for set-up, diagnosis, maintenance and money has an example", async () => {
  for (const { name } of COMMAND_GROUPS.slice(0, 4).flatMap(({ commands }) => commands))
    assert.match(
      (await edso([name, "--help"])).out,
      new RegExp(`Examples:\\n(  #.*\\n)+  edso ${name}`),
      name,
    );
});

test("every example is a valid command line", async () => {
  for (const [line] of EXAMPLES) assert.is(await usageFault(edsoArguments(line)[0] ?? []), null, line);
  assert.match(String(await usageFault(["status", "--nothing"])), "unknown option");
  assert.match(String(await usageFault(["explain"])), "missing required argument");
});

test("an error code is found in lower case and with hyphens", async () => {
  assert.match((await edso(["codes", "driver-crc"])).out, /^DRIVER_CRC: /);
});

test("every reason for a missing reading is explained", async () => {
  for (const reason of MISSING_REASONS)
    assert.match((await edso(["codes", reason])).out, new RegExp(`^${reason.replaceAll("-", ".")}: `, "i"));
});

for (const page of ["cli", "configuration"])
  test(`docs/reference/${page}.md is up to date`, async () => {
    const stored = await readFile(new URL(`../../../../docs/reference/${page}.md`, import.meta.url), "utf8");
    assert.ok(stored === (await edso(["manual", "--markdown", page])).out, "run `npm run docs`");
  });

test.run();
