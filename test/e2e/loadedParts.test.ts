/** Which sources the built program loads for a command. Start-up time follows from this, so no time is measured. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { basename, dirname, join } from "node:path";
import type { Metafile } from "esbuild";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { COMMANDS } from "../../agent/cli/commands.ts";
import type { Index } from "../../deploy/launch/indexedFile.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, PROGRAM } from "../support/processes/demoProcess.ts";

const TRACE = join(import.meta.dirname, "../support/processes/traceParts.cjs");
/** Code that only the agent, the web UI or a meter bus needs. A command may load it only by calling a dependency. */
const HEAVY =
  /^node_modules\/.*(libp2p|modbus|serialport|hono|pino|bonjour|mqtt|prom-client)|^(drivers|agent\/web|agent\/services)\//;
const COMMAND_FILE = /^agent\/cli\/(?!shared\/)\w+\//;

let outputs: Metafile["outputs"];
let pieces: Index["pieces"];

function sourcesOf(parts: Iterable<string>): readonly string[] {
  const inputs = [...parts].flatMap((part) => Object.entries(outputs[part]?.inputs ?? {}));
  return inputs.filter(([, { bytesInOutput }]) => bytesInOutput > 0).map(([path]) => path);
}

function librariesOf(sources: readonly string[]): readonly string[] {
  const names = sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []);
  return [...new Set(names)].sort();
}

/** Returns the part with all the parts that it imports statically. */
function withImports(part: string): ReadonlySet<string> {
  const parts = new Set([part]);
  for (const one of parts)
    for (const { path, kind } of outputs[one]?.imports ?? []) if (kind !== "dynamic-import") parts.add(path);
  return parts;
}

async function traced(...args: readonly string[]) {
  const child = execFile(process.execPath, ["--require", TRACE, PROGRAM, ...args], { env: {} });
  const [stderr] = await Promise.all([child.stderr?.toArray(), once(child, "close")]);
  const lineOffsets: number[] = JSON.parse(stderr?.join("").split("\n").at(-1) ?? "");
  const loaded = Object.entries(pieces).filter(([, [, , line]]) => lineOffsets.includes(line));
  const parts = loaded.map(([name]) => `dist/${basename(name)}`);
  const entries = parts.flatMap((part) => outputs[part]?.entryPoint ?? []);
  const commands = entries.filter((path) => COMMAND_FILE.test(path)).map((path) => basename(path, ".ts"));
  return { exit: child.exitCode, sources: sourcesOf(parts), commands };
}

test.before(async () => {
  await buildProgram();
  ({ outputs } = JSON.parse(readFileSync(join(dirname(PROGRAM), "metafile.json"), "utf8")));
  ({ pieces } = JSON.parse(readFileSync(`${PROGRAM}.parts`, "latin1").split("\n", 1)[0] ?? ""));
});

test("the help and the version load no command, and no library but commander", async () => {
  for (const word of ["--help", "--version"]) {
    const { exit, sources, commands } = await traced(word);
    assert.equal([exit, commands, librariesOf(sources)], [0, [], ["commander"]], word);
  }
});

test("the agent loads the sender only on demand", () => {
  const [agent = ""] = Object.keys(outputs).filter((part) =>
    outputs[part]?.entryPoint?.endsWith("/runGateway.ts"),
  );
  assert.equal(
    sourcesOf(withImports(agent))
      .filter((path) => /^agent\/\w+\/region\//.test(path))
      .toSorted(),
    ["agent/services/region/onDemand.ts", "agent/services/region/senderSwitch.ts"],
  );
});

test("the agent does not load the schemas of the bill settings, the policy file or its own status", () => {
  const parts = Object.keys(outputs).filter((part) =>
    /\/(runGateway|http\/api)\.ts$/.test(outputs[part]?.entryPoint ?? ""),
  );
  const sources = parts.flatMap((part) => sourcesOf(withImports(part)));
  assert.ok(
    sources.includes("agent/config/stored/accountsFiles.ts") && sources.includes("agent/api/endpoints.ts"),
  );
  assert.equal(
    sources.filter((path) => /\/(billSettings|policySchema|api\/status)\.ts$/.test(path)),
    [],
  );
});

test("the surplus signal's code is one part, which only turning the signal on imports", () => {
  const source =
    /^agent\/(services\/surplus\/(signal|advisor|claims|meterPower)|core\/surplus\/(grants|sending))\.ts$/;
  const parts = Object.values(outputs).filter(({ inputs }) =>
    Object.keys(inputs).some((path) => source.test(path)),
  );
  assert.equal(
    parts.map(({ entryPoint }) => entryPoint),
    ["agent/services/surplus/signal.ts"],
  );
});

test("status asks a running agent without loading a schema or any cryptography", () =>
  withTemporaryDirectory(async (directory) => {
    writeFileSync(join(directory, "edso.yaml"), "dataDirectory: .\n");
    const agent = createServer((_, response) => response.end('{"schema":"edso.status/1"}'));
    await once(agent.listen(join(directory, "agent.sock")), "listening");
    const { exit, sources, commands } = await traced("status", "--json", "--data", directory);
    agent.close();
    assert.equal([exit, commands, librariesOf(sources)], [0, ["status"], ["commander", "yaml"]]);
  }));

test("the commands that read the ledger load no other command and no meter definition", async () => {
  for (const name of ["dues", "statement", "explain"]) {
    const { exit, sources, commands } = await traced(name, "--help");
    assert.equal([exit, commands, sources.filter((path) => HEAVY.test(path))], [0, [name], []]);
  }
});

test("a command does not load the code that it imports but has not called", async () => {
  const isMarket = (path: string) => path.startsWith("agent/core/market/");
  const dues = Object.keys(outputs).filter((part) => outputs[part]?.entryPoint?.endsWith("/dues.ts"));
  const imported = dues.flatMap((part) => sourcesOf(withImports(part))).filter(isMarket);
  const { sources } = await traced("dues", "--help");
  assert.ok(sources.filter(isMarket).length < imported.length);
});

test("no command's module imports a driver, a server or the network stack", () => {
  const modules = Object.entries(outputs).filter(([, { entryPoint = "" }]) => COMMAND_FILE.test(entryPoint));
  assert.ok(modules.length > COMMANDS.length - 5, "nearly every command has a part of its own");
  for (const [part, { entryPoint }] of modules)
    assert.equal(
      sourcesOf(withImports(part)).filter((path) => HEAVY.test(path)),
      [],
      entryPoint,
    );
});

test("the program contains none of the modules that its libraries load but a gateway never calls", () => {
  const unused =
    /\/(@opentelemetry|tdigest|ws\/|socks\/|worker-timers\/|readable-stream\/|modbus-serial\/(servers|ports|worker)|@serialport\/(parser-|binding-mock))/;
  assert.equal(
    sourcesOf(Object.keys(outputs)).filter((path) => unused.test(path)),
    [],
  );
});

test.run();
