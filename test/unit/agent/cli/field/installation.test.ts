/** What `edso status` and `edso doctor` say about an update on trial, the web UI and an unfinished setup. */
import { chmod, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { doctorView } from "../../../../../agent/api/diagnostics.ts";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import { freshInstallation } from "../../../../../agent/app/failures/freshInstallation.ts";
import { AgentError } from "../../../../../agent/core/errors.ts";
import type { Machine } from "../../../../../agent/ports/machine.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { unprivileged } from "../../../../support/base/unprivileged.ts";
import { edso, SOUND_CONFIG, SOUND_MACHINE, writeConfig } from "../../../../support/commands/cliWorld.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";

type Case = { machine?: Partial<Machine>; hasCrashed?: boolean; hasStreet?: boolean; yaml?: string };

const YAML = SOUND_CONFIG.replace("/dev/ttyUSB0", "/dev/null");
const ON_TRIAL = { updateTrial: async () => ({ version: "0.4.1" }) };

for (const command of ["status", "status --verbose", "doctor"])
  test(`${command} names a trial while the agent runs and after it has crashed`, async () => {
    const running = await runOn({ machine: ON_TRIAL }, command);
    assert.match(running.out, /update +edso 0.4.1 is on trial/);
    assert.is(running.exit, 0);
    const crashed = await runOn({ machine: ON_TRIAL, hasCrashed: true }, command);
    assert.match(crashed.out + crashed.error, /edso 0.4.1 is on trial.*edso logs service/s);
    assert.is(crashed.exit, 69);
    assert.not.match((await runOn({}, command)).out, "trial");
  });

test("doctor names a trial and a silent web UI even if the configuration is invalid", async () => {
  const machine = { ...ON_TRIAL, webUi: async () => "silent" as const };
  const { findings } = doctorView.parse(
    (await runOn({ machine, yaml: "name: dep1" }, "doctor --json")).json(),
  );
  assert.equal(
    findings.map(({ check, code }) => code ?? check),
    ["update", "CONFIG_INVALID", "power", "PAGE_SILENT"],
  );
});

test("doctor fails for a web UI that is enabled and silent, and not for one that is turned off", async () => {
  const verdicts = [];
  for (const state of ["answers", "off", "silent", null] as const) {
    const { out, exit } = await runOn({ machine: { webUi: async () => state } }, "doctor");
    verdicts.push(`${state} ${exit} ${out.includes("This gateway is working")}`);
  }
  assert.equal(verdicts, ["answers 0 true", "off 0 true", "silent 69 false", "null 0 true"]);
});

test("doctor warns of a name that does not lead to the gateway, with or without a configuration", async () => {
  const sound = { host: "oak-1", label: "oak-1", wanted: "oak-1", used: "oak-1", holder: null };
  const codesFor = async (changed, yaml = YAML) => {
    const machine = { names: async () => ({ ...sound, ...changed }) };
    const { findings } = doctorView.parse((await runOn({ machine, yaml }, "doctor --json")).json());
    return findings.filter(({ check }) => check === "name").map(({ state, code }) => `${state} ${code}`);
  };
  assert.equal(await codesFor({}), []);
  assert.equal(await codesFor({ label: "12" }), ["warn HOST_NAME_DIFFERS"]);
  assert.equal(await codesFor({ used: "oak-2" }, "name: dep1"), ["warn LOCAL_NAME_LOST"]);
  assert.equal(await codesFor({ used: null }), ["warn LOCAL_NAME_LOST"]);
  assert.equal(await codesFor({ used: null, label: null }), []);
});

test("status names the service's log after a crash, and the wizard before there is a street", async () => {
  assert.match((await runOn({ hasCrashed: true }, "status")).error, /edso logs service.*API_UNREACHABLE/s);
  const early = { hasCrashed: true, hasStreet: false };
  assert.match((await runOn(early, "status")).error, /setup wizard.*API_UNREACHABLE/s);
  assert.match((await runOn(early, "doctor")).out, /setup wizard.*FOUNDING_NO_STREET/);
});

for (const command of ["status", "doctor"])
  test(`${command} does not name the wizard to a user who may not see the genesis`, () =>
    withTemporaryDirectory(async (directory) => {
      await chmod(directory, 0o755);
      await mkdir(join(directory, "closed"), { mode: 0 });
      await writeFile(join(directory, "edso.yaml"), `${YAML}genesisFile: closed/genesis.cbor\n`);
      const status = () => Promise.reject(new AgentError("API_UNREACHABLE"));
      const run = () =>
        edso([command, "--data", directory], {
          agentClient: () => ({ status }) as unknown as LocalApi,
          machine: SOUND_MACHINE,
        });
      // The first run loads the command's modules, which another user may be unable to read.
      await run();
      const { out, error } = await unprivileged(run);
      await chmod(join(directory, "closed"), 0o700);
      assert.match(out + error, /API_UNREACHABLE|AGENT_SILENT/);
      assert.not.match(out + error, "does not belong to a street");
    }));

test("a missing configuration means a fresh installation only for the service, and only if it is installed", () => {
  const next = (path: string, ...there: readonly string[]) =>
    freshInstallation("CONFIG_MISSING", { path }, (one) => there.includes(one))?.next;
  assert.match(next("/etc/edso/edso.yaml", "/var/lib/edso") ?? "", "setup wizard");
  assert.is(next("/etc/edso/edso.yaml"), undefined);
  assert.is(next("/etc/edso/edso.yaml", "/var/lib/edso", "/var/lib/edso/edso.yaml"), undefined);
  assert.is(next("/home/pat/edso.yaml", "/var/lib/edso"), undefined);
});

test("doctor names no group for an adapter that is missing", async () => {
  const ran = await runOn({ yaml: YAML.replace("null", "no-such-adapter") }, "doctor --json");
  const next = doctorView.parse(ran.json()).findings.find(({ check }) => check === "port")?.next ?? "";
  assert.match(next, "plug in the adapter");
  assert.not.match(next, "group");
});

test.run();

function runOn({ machine, hasCrashed = false, hasStreet = true, yaml = YAML }: Case, command: string) {
  const meters = statusAt(3).meters.map(
    (meter) =>
      ({ ...meter, serial: `dep1-${meter.unitId}`, state: "measured", sampleAgeSeconds: 2 }) as const,
  );
  const status = async () =>
    hasCrashed ? Promise.reject(new AgentError("API_UNREACHABLE")) : { ...statusAt(3), meters };
  return withTemporaryDirectory(async (directory) => {
    await writeConfig(directory, yaml);
    if (hasStreet) await writeFile(join(directory, "genesis.cbor"), "");
    return edso([...command.split(" "), "--data", directory], {
      agentClient: () => ({ status }) as unknown as LocalApi,
      machine: { ...SOUND_MACHINE, ...machine },
    });
  });
}
