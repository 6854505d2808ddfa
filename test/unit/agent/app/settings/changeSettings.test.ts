/** `edso config set` on real files, and what the agent's next start does with the change. */
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { AgentSettings } from "../../../../../agent/app/settings/agentSettings.ts";
import { changeSettings, type SettingsAccess } from "../../../../../agent/app/settings/changeSettings.ts";
import { readSettings } from "../../../../../agent/app/settings/readSettings.ts";
import { restartDelayMs } from "../../../../../agent/app/settings/restartDelay.ts";
import { withSettingsLock } from "../../../../../agent/app/settings/settingsLock.ts";
import type { Config } from "../../../../../agent/config/settings/schema.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { until } from "../../../../support/base/until.ts";
import {
  type CliOverrides,
  definitionsWithSml,
  edso,
  SOUND_CONFIG,
  writeConfig,
} from "../../../../support/commands/cliWorld.ts";

const NOBODY = 65_534;
const OLD = `# Our gateway.\n${SOUND_CONFIG}`;
const accessWith = (status: () => Promise<unknown>) =>
  ({
    env: {},
    meterDefinitions: definitionsWithSml,
    agentClient: () => ({ status }),
  }) as unknown as SettingsAccess;
const STOPPED = accessWith(() => Promise.reject(new Error("no agent")));
const RUNNING = accessWith(async () => ({}));
const QUIET = { debug() {}, info() {}, warn() {}, error() {} };
const TRIAL = { logger: QUIET, isUnrelated: () => false };
const DEBUG = [{ kind: "set", path: ["log", "level"], value: "debug" }] as const;

const codeOf = (error: AgentError) => error.code;
const textOf = (path: string) => readFileSync(path, "utf8");

/** Stands for an agent that cannot start with the log level `debug`. */
async function failsOnDebug(config: Config): Promise<string> {
  if (config.log.level === "debug") throw new AgentError("TRANSPORT_LISTEN", { why: "the port is in use" });
  return config.log.level;
}

type Gateway = {
  readonly directory: string;
  readonly file: string;
  readonly config: (line: string, overrides?: CliOverrides) => ReturnType<typeof edso>;
  readonly start: <Result>(begin: (config: Config) => Promise<Result>) => Promise<Result>;
};

function withGateway(use: (gateway: Gateway) => Promise<void>): () => Promise<void> {
  return () =>
    withTemporaryDirectory(async (directory) => {
      const file = await writeConfig(directory, OLD);
      await use({
        directory,
        file,
        config: (line, overrides) => edso(["config", ...line.split(" "), "--config", file], overrides),
        start: (begin) => new AgentSettings(file, STOPPED).start(begin, TRIAL),
      });
    });
}

test(
  "sets, appends and removes values, and keeps the previous file",
  withGateway(async ({ file, config }) => {
    const [first, second] = [1, 2].map((port) => `/ip4/127.0.0.1/tcp/400${port}`);
    assert.match((await config(`set listen ${first} openPort yes lines[0].baudRate 2400`)).out, "next start");
    await config(`set --append listen ${second}`);
    const { listen, openPort, lines } = readSettings(file, STOPPED).config;
    assert.equal([listen, openPort, lines[0]?.baudRate], [[first, second], true, 2_400]);
    assert.is(textOf(`${file}.previous`), OLD);
    assert.match((await config("set openPort true")).out, "nothing to change");
    await config("unset listen[0] listen[1] listen openPort lines[0].baudRate");
    assert.is(textOf(file), OLD);
  }),
);

test(
  "refuses bad input, and writes nothing",
  withGateway(async ({ directory, file, config }) => {
    for (const [line, said] of [
      ["set log.level loud", "CONFIG_INVALID"],
      ["set notify.format ntfy", "notify.url"],
      ["set lines[0].meters[1].unitId 1", "CONFIG_DUPLICATE_UNIT"],
      ["set log.levl debug", "did you mean log.level?"],
      ["set log.level debug openPort", "openPort has no value"],
      ["set --append log.level debug", "is not a list"],
      ["set mqtt.url mqtt://a mqtt.password hunter2", "the shell and sudo record"],
      ["set mqtt.url mqtt://a mqtt.password -", "mqtt.password is empty"],
      ["set lines[4].baudRate 2400", "SETTINGS_UNEDITABLE"],
      ["set dataDirectory /elsewhere", "SETTINGS_FIXED"],
      ["unset name", "CONFIG_MISSING_KEY"],
    ] as const) {
      const { exit, error } = await config(line);
      assert.ok(exit !== 0 && error.includes(said) && !error.includes("hunter2"), `${line}: ${error}`);
    }
    assert.equal([readdirSync(directory), textOf(file)], [["edso.yaml"], OLD]);
  }),
);

test(
  "names a variable that overrides the setting, and still validates the value",
  withGateway(async ({ config }) => {
    const env = { EDSO_LOG_LEVEL: "warn" };
    assert.match((await config("set log.level loud", { env })).error, "CONFIG_INVALID");
    assert.match((await config("set log.level debug", { env })).error, "EDSO_LOG_LEVEL overrides the file");
  }),
);

test(
  "keeps a secret in a private file for as long as an undo can need it",
  withGateway(async (gateway) => {
    const { directory, file, config, start } = gateway;
    const secrets = () =>
      readdirSync(directory)
        .filter((name) => name.endsWith(".secret"))
        .map((name) => join(directory, name));
    for (const password of ["first", "second", "third"]) {
      await config("set mqtt.url mqtt://a mqtt.password -", { answers: [password] });
      await start(failsOnDebug);
    }
    assert.equal(
      secrets()
        .map((path) => [textOf(path), statSync(path).mode & 0o777])
        .sort(),
      [
        ["second\n", 0o600],
        ["third\n", 0o600],
      ],
    );
    await config("set log.level debug mqtt.password -", { answers: ["fourth"] });
    await start(failsOnDebug);
    assert.is(
      textOf(join(directory, readSettings(file, STOPPED).config.mqtt?.passwordFile ?? "")),
      "third\n",
    );
  }),
);

test(
  "shows the address of the notifications only on request",
  withGateway(async ({ config }) => {
    assert.match(
      (await config("set notify.url https://a.example/topic7 notify.format ntfy")).error,
      "is a secret",
    );
    for (const line of ["show", "show --json --origin"]) assert.not.match((await config(line)).out, "topic7");
    assert.match((await config("show --json")).out, '{"key":"notify.url","value":"(hidden)"');
    assert.match((await config("show --reveal")).out, "topic7");
  }),
);

test(
  "accepts one of two changes that are based on the same revision",
  withGateway(async ({ file }) => {
    const { revision } = readSettings(file, STOPPED);
    const change = (value: string) =>
      changeSettings({ file, revision, edits: [{ ...DEBUG[0], value }] }, STOPPED).then(
        ({ state }) => state,
        codeOf,
      );
    assert.equal((await Promise.all([change("warn"), change("error")])).sort(), [
      "SETTINGS_OUTDATED",
      "saved",
    ]);
    const waiting = () => withSettingsLock(file, async () => "", 0).catch(codeOf);
    assert.is(await withSettingsLock(file, waiting), "SETTINGS_BUSY");
  }),
);

test(
  "the next start undoes all changes that no agent has run with",
  withGateway(async ({ file, config, start }) => {
    await config("set log.level debug");
    await config("set openPort true");
    assert.is(await start(failsOnDebug), "info");
    const { lastChange } = readSettings(file, STOPPED);
    assert.equal(
      [textOf(file), lastChange?.state, lastChange?.failure?.code],
      [OLD, "undone", "TRANSPORT_LISTEN"],
    );
  }),
);

test(
  "a change stays if the agent cannot start without it either, or has once run with it",
  withGateway(async (gateway) => {
    const { file, config, start } = gateway;
    await config("set log.level debug");
    for (let count = 0; count < 4; count++)
      assert.is(
        await start(() => Promise.reject(new AgentError("KEY_FILE_IO"))).catch(codeOf),
        "KEY_FILE_IO",
      );
    assert.is(await start(async ({ log }) => log.level), "debug");
    assert.is(await start(failsOnDebug).catch(codeOf), "TRANSPORT_LISTEN");
    assert.match(textOf(file), "debug");
  }),
);

test(
  "a change is undone after three starts that never ended",
  withGateway(async ({ file, config, start }) => {
    await config("set log.level debug");
    for (let count = 0; count < 3; count++)
      await new Promise((begun) => void start((started) => new Promise(() => begun(started))));
    assert.is(await start(async ({ log }) => log.level), "info");
    assert.is(readSettings(file, STOPPED).lastChange?.failure?.code, "SETTINGS_START_INTERRUPTED");
  }),
);

test(
  "a change is undone if it is invalid for the agent",
  withGateway(async ({ file, config }) => {
    await config("set notify.format ntfy", { env: { EDSO_NOTIFY_URL: "https://a.example/b" } });
    await new AgentSettings(file, STOPPED).start(failsOnDebug, TRIAL);
    assert.equal(
      [textOf(file), readSettings(file, STOPPED).lastChange?.failure?.code],
      [OLD, "CONFIG_INVALID"],
    );
  }),
);

test(
  "after a power cut between any two writes, the agent starts with the previous file",
  withGateway(async (gateway) => {
    const { directory, file, config, start } = gateway;
    const record = join(directory, "settings-change.json");
    await config("set log.level debug");
    const changed = textOf(file);
    const waiting = textOf(record);
    await start(failsOnDebug);
    const undone = textOf(record);
    for (const [text, stored] of [
      [OLD, null],
      [OLD, waiting],
      [changed, waiting],
      [changed, undone],
    ] as const) {
      writeFileSync(file, text);
      if (stored === null) rmSync(record);
      else writeFileSync(record, stored);
      assert.equal([await start(failsOnDebug), textOf(file)], ["info", OLD]);
    }
  }),
);

test(
  "a failed write leaves the file as it was",
  withGateway(async ({ directory, file }) => {
    mkdirSync(join(directory, "settings-change.json"));
    assert.is(await changeSettings({ file, edits: DEBUG }, STOPPED).catch(codeOf), "SETTINGS_UNWRITABLE");
    assert.is(textOf(file), OLD);
  }),
);

test(
  "says so if a running agent has not tried the change in time",
  withGateway(async ({ file }) => {
    assert.is((await changeSettings({ file, edits: DEBUG, waitMs: 1 }, RUNNING)).state, "starting");
  }),
);

if (process.geteuid?.() === 0)
  test(
    "only root changes root's file, keeps its owner and mode, and undoes the change",
    withGateway(async ({ directory, file }) => {
      const asAgent = async <Result>(act: () => Promise<Result>) => {
        process.seteuid?.(NOBODY);
        return act().finally(() => process.seteuid?.(0));
      };
      chownSync(directory, NOBODY, NOBODY);
      chownSync(file, 0, NOBODY);
      chmodSync(file, 0o664);
      assert.is(
        await asAgent(() => changeSettings({ file, edits: DEBUG }, RUNNING).catch(codeOf)),
        "SETTINGS_READ_ONLY",
      );
      await changeSettings({ file, edits: DEBUG }, STOPPED);
      const settings = new AgentSettings(file, STOPPED);
      assert.is(await asAgent(() => settings.start(failsOnDebug, TRIAL)), "info");
      assert.match(textOf(file), "debug");

      const changing = changeSettings(
        { file, edits: [{ kind: "set", path: ["openPort"], value: true }] },
        RUNNING,
      );
      await until("the change is saved", () => settings.isChanged);
      await withSettingsLock(file, async () => {});
      // One process cannot be root and the agent at once, so the test records the failed start.
      const record = join(directory, "settings-change.json");
      writeFileSync(record, textOf(record).replace('"waiting"', '"undone"'));
      assert.is(await changing.catch(codeOf), "SETTINGS_UNDONE");
      const { uid, gid, mode } = statSync(file);
      assert.equal(
        [textOf(file), uid, gid, mode & 0o777, statSync(record).uid],
        [OLD, 0, NOBODY, 0o664, NOBODY],
      );
    }),
  );

test("a restart waits from 30 s before an interval boundary until 15 s after it", () => {
  const delays = [869, 870, 899, 900, 914, 915].map(
    (seconds) => restartDelayMs(seconds * 1_000, 900_000) / 1_000,
  );
  assert.equal(delays, [0, 45, 16, 15, 1, 0]);
});

test.run();
