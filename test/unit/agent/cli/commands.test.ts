import { test } from "uvu";
import * as assert from "uvu/assert";
import { COMMANDS } from "../../../../agent/cli/commands.ts";
import { createProgram } from "../../../../agent/cli/program.ts";
import type { BaseDependencies } from "../../../../agent/cli/shared/dependencies.ts";
import { edso } from "../../../support/commands/cliWorld.ts";

const base = {
  version: "0.0.0",
  terminal: {},
  loadVerify: async () => null,
  loadMeterCatalog: async () => ({}),
} as unknown as BaseDependencies;

test("the help that is made from the table equals the help of the loaded commands", async () => {
  const whole = (await createProgram(base)).helpInformation();
  for (const form of ["--help", "-h", "help"]) assert.is((await edso([form])).out, whole);
  const bare = await edso([]);
  assert.equal([bare.exit, bare.out, bare.error], [64, "", whole]);
});

test("no command repeats the name or the summary that the table gives it", async () => {
  for (const { name, load } of COMMANDS) {
    const command = await load(base);
    assert.equal([command.name(), command.description()], ["", ""], name);
  }
});

test("a line that does not begin with a command is matched against every command and subcommand", async () => {
  assert.match((await edso(["rewind"])).error, "Did you mean clock rewind?");
  assert.match((await edso(["help", "stat"])).error, "Did you mean status or statement?");
  assert.match((await edso(["--", "codes", "CLI_USAGE"])).out, "CLI_USAGE");
});

test.run();
