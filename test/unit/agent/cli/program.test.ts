/** The program as a whole: usage, help, version, and the messages and codes of failures. */
import type { Command } from "commander";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MODE_RULES, pathOf } from "../../../../agent/cli/shared/options/ignoredOptions.ts";
import { AgentError } from "../../../../agent/core/errors.ts";
import { onPlatform } from "../../../support/base/onPlatform.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { edso, writeConfig } from "../../../support/commands/cliWorld.ts";
import { inertProgram } from "../../../support/commands/commandLines.ts";

const test = suite("edso");

test("prints its version and its help on stdout", async () => {
  const version = await edso(["--version"]);
  assert.equal([version.exit, version.out, version.error], [0, "1.2.3\n", ""]);
  const help = await edso(["--help", "--all"]);
  assert.is(help.exit, 0);
  for (const command of ["init", "start", "demo", "status", "trades", "meter", "config"]) {
    assert.match(help.out, new RegExp(`^  ${command} `, "m"), command);
  }
  const inner = await edso(["ledger", "verify", "--help", "--all"]);
  assert.equal([inner.exit, inner.error], [0, ""]);
  assert.match(inner.out, "--config <file>");
});

test("on another system, a command that needs Linux says so, and still has its help", async () => {
  const on = (platform: NodeJS.Platform, line: string) => onPlatform(platform, () => edso(line.split(" ")));
  for (const [platform, line, exit, text] of [
    ["win32", "start --data missing", 69, /needs Linux.*`edso start`.*CLI_NEEDS_LINUX/s],
    ["darwin", "logs", 69, /needs Linux/],
    ["darwin", "start --data missing", 66, /a gateway needs Linux/],
    ["win32", "books items --data missing", 66, /community's directory with --data/],
    ["linux", "books items --data missing", 66, /edso init/],
    ["win32", "community members --data missing", 66, /COMMUNITY_MISSING/],
    ["win32", "start --help", 0, /^$/],
  ] as const) {
    const run = await on(platform, line);
    assert.equal([run.exit, text.test(run.error)], [exit, true], `${platform} ${line}: ${run.error}`);
  }
});

test("warns about each option that has no effect, and about no other", async () => {
  for (const [line, expected] of Object.entries({
    "status --data a --data b": ["--data a is ignored, because --data b follows it"],
    "status --data a --data a --json --json": [],
    "dso vote x --config a --data b": ["--data is ignored with --config"],
    "status --socket s --data a": ["--data is ignored with --socket"],
    "admin revoke x --socket s --data a": [],
    "meter read --data a --unit 2 --every 5": [
      "--unit is ignored without --port",
      "--every is ignored without --repeat",
    ],
    "meter read --port tcp://127.0.0.1:1 --definition mbus --baud 300 --unit x": [],
    "meter scan --port tcp://127.0.0.1:1 --mbus --baud 300 --units x": [],
    "meter scan --port tcp://127.0.0.1:1 --baud 300 --units x": [
      "--baud is ignored for a network address, because the device there has its own serial settings",
    ],
    "meter read --port /x --definition dlms-8n1 --key-file k --unit x": [],
    "meter read --port /x --definition sml --key-file k --unit x": [
      "--key-file is ignored for this definition, because its meters do not use keys",
    ],
    "trades --data a --last 3 --height 1": ["--last is ignored with --height"],
    "restriction set --data a --fuel x --fuel y": [],
    "init --name a --data a --meter x --line a --baud 1 --line b --baud 2": [],
    "init --name a --data a --meter x --baud 1 --line a --baud 2 --open-port --no-open-port": [
      "--baud 1 is ignored, because --baud 2 follows it",
      "--open-port is ignored, because --no-open-port follows it",
    ],
  })) {
    const { error } = await edso(line.split(" "));
    assert.equal(error.match(/(?<=^edso: warning: ).*/gm) ?? [], expected, line);
  }
});

test("no command accepts surplus arguments, and every rule about ignored options names options that exist", async () => {
  const below = (command: Command): Command[] => command.commands.flatMap((one) => [one, ...below(one)]);
  const commands = below(await inertProgram());
  // `edso region` ignores nothing. Whatever follows it, it fails and says that the service is installed separately.
  for (const one of commands.filter((command) => pathOf(command) !== "region"))
    assert.not.ok(
      Reflect.get(one, "_allowExcessArguments") || Reflect.get(one, "_allowUnknownOption"),
      pathOf(one),
    );
  for (const { commands: form, ignored, with: present = [], without: absent = [] } of MODE_RULES) {
    const matching = commands.filter((one) => form.test(pathOf(one)));
    for (const name of ignored) {
      const hasAll = (one: Command) =>
        [name, ...present, ...absent].every((wanted) =>
          one.options.some((option) => option.name() === wanted),
        );
      assert.ok(matching.some(hasAll), `${form} --${name}`);
    }
  }
});

test("a command takes both forms of the GridAdmin's key, unless it creates the key", async () => {
  const below = (command: Command): Command[] => command.commands.flatMap((one) => [one, ...below(one)]);
  const withOneForm = below(await inertProgram()).filter(
    ({ options }) => options.filter((option) => /^admin-keys?$/.test(option.name())).length === 1,
  );
  assert.equal(withOneForm.map(pathOf).sort(), ["admin genesis", "site init", "street create"]);
});

test("exits with 64 on an invalid command line", async () => {
  for (const args of [
    ["sttus"],
    ["status", "--jsn"],
    ["status", "extra"],
    ["init"],
    ["trades", "--last", "0"],
    ["trades", "--last"],
    ["ledger", "export", "--format", "xml"],
    ["meter", "read", "--port", "/dev/null", "--definition", "sdm12"],
    ["meter", "read", "--port", "/dev/null"],
  ]) {
    const run = await edso(args);
    assert.is(run.exit, 64, args.join(" "));
    assert.is(run.out, "", args.join(" "));
    assert.match(
      run.error,
      /^edso: .*\n {2}why: {2}.*\n {2}next: .*\n {2}code: CLI_USAGE\n$/,
      args.join(" "),
    );
  }
});

test("suggests the command that was meant", async () => {
  assert.match((await edso(["sttus"])).error, "Did you mean status?");
  assert.match((await edso(["stat"])).error, "Did you mean status or statement?");
  assert.match((await edso(["help", "genesis"])).error, "Did you mean admin genesis?");
  assert.match((await edso(["status", "\u2013json"])).error, "typographic dash");
});

test("shows a mistyped command its own usage", async () => {
  assert.match(
    (await edso(["meter", "scan", "/dev/ttyUSB9"])).error,
    /next: use `edso meter scan .*--port </,
  );
  assert.match((await edso(["statement", "--month", "12"])).error, /next: use `edso statement .*\[--from </);
  assert.match((await edso(["logs", "--data", "."])).error, /next: use `edso logs .*\[--since </);
  assert.match((await edso(["meter", "scna"])).error, /next: use `edso meter \S*scan\|/);

  const { error, exit } = await edso(["restart"]);
  assert.equal(
    [exit, error.includes("`sudo systemctl restart edso`"), error.includes("restore")],
    [64, true, false],
  );
});

test("takes `help` before any command, and -v", async () => {
  for (const words of ["help", "help statement", "help ledger verify", "ledger help verify"]) {
    const run = await edso(words.split(" "));
    const usual = await edso([...words.split(" ").filter((word) => word !== "help"), "--help"]);
    assert.equal([run.exit, run.out], [0, usual.out], words);
  }
  assert.is((await edso(["-v"])).out, "1.2.3\n");
});

test("reports a permission problem when the agent's socket cannot be opened", async () => {
  const agentClient = () => {
    const cause = Object.assign(new Error("connect EACCES"), { code: "EACCES" });
    throw new AgentError("API_UNREACHABLE", { fix: "start the agent" }, cause);
  };
  const run = await edso(["status", "--socket", "agent.sock"], { agentClient });
  assert.match(run.error, /^edso: permission denied\n.*\n.*sudo -u edso/);
});

test("prints the help of a group on stderr and exits with 64 when its command is missing", async () => {
  for (const args of [[], ["ledger"], ["meter"], ["admin"], ["config"]]) {
    const run = await edso(args);
    assert.equal([run.exit, run.out], [64, ""], args.join(" "));
    assert.match(run.error, "Usage: edso");
  }
});

test("reports every failure with what happened, why, what to do and its code, and exits with the status of its kind", async () => {
  for (const [code, detail, exit] of [
    ["STORE_LOCKED", {}, 75],
    ["STORE_WRITE", {}, 74],
    ["STORE_DAMAGED", { height: 3 }, 65],
    ["JOURNAL_FULL", {}, 74],
    ["JOURNAL_DAMAGED", {}, 65],
    ["KEY_FILE_MODE", {}, 77],
    ["KEY_FILE_MISSING", {}, 66],
    ["KEY_FILE_EXISTS", {}, 73],
    ["API_SOCKET_BUSY", {}, 75],
    ["GENESIS_REFUSED", {}, 65],
    ["MEMBER_NOT_ENROLLED", {}, 78],
    ["KEY_NOT_ENROLLED", {}, 78],
    ["TRANSPORT_LISTEN", {}, 69],
    ["DRIVER_PORT_OPEN", {}, 69],
    ["DRIVER_PORT_OPEN", { errno: "EACCES" }, 77],
    ["NEVER_HEARD_OF", {}, 70],
  ] as const) {
    const run = await starting(new AgentError(code, { ...detail, fix: "do this" }));
    assert.is(run.exit, exit, code);
    assert.match(run.error, `  next: do this\n  code: ${code}\n`);
  }
});

test("tells failures of the operating system and bugs apart", async () => {
  for (const [error, exit, code] of [
    [Object.assign(new Error("denied"), { code: "EACCES" }), 77, "EACCES"],
    [Object.assign(new Error("full"), { code: "ENOSPC" }), 74, "ENOSPC"],
    [new TypeError("x is undefined"), 70, "UNEXPECTED"],
    ["a text", 70, "UNEXPECTED"],
  ] as const) {
    const run = await starting(error);
    assert.is(run.exit, exit);
    assert.match(run.error, `code: ${code}\n`);
  }
});

test("prints a failure as one JSON object with --json", async () => {
  const run = await edso(["status", "--socket", "/run/x.sock", "--json"]);
  assert.equal([run.exit, run.out], [69, ""]);
  const told = run.errorJson();
  assert.is(told.schema, "edso.error/1");
  assert.is(told.code, "API_UNREACHABLE");
  assert.is(told.exit, 69);
  assert.equal(told.detail, { socketPath: "/run/x.sock" });
  assert.match(String(told.next), "edso start");
});

test("prints integers of any size in a failure's detail", async () => {
  const error = new AgentError("STORE_WRITE", { energyWh: 2n ** 60n });
  const run = await edso(["status", "--socket", "/x", "--json"], {
    agentClient: () => {
      throw error;
    },
  });
  assert.equal(run.errorJson().detail, { energyWh: String(2n ** 60n) });
});

test.run();

function starting(error: unknown) {
  return withTemporaryDirectory(async (directory) => {
    const config = await writeConfig(directory);
    return edso(["start", "--config", config], { startAgent: () => Promise.reject(error) });
  });
}
