/** Runs `edso selftest` in a guest, with sound hardware and with a port that the service may not open. */
import * as assert from "uvu/assert";
import { type SelftestView, selftestReport, selftestView } from "../../../agent/api/selftest.ts";
import type { Home } from "./home.ts";
import { householdMeter } from "./meterLine.ts";
import type { Notes } from "./notes.ts";

const LIMIT_MS = 600_000;
const DROP_IN = "/run/systemd/system/edso.service.d";

/** Checks a home whose agent is running. It restarts the agent without the right to open any device. */
export async function checkSelftest({ shell, parts }: Home, notes: Notes): Promise<void> {
  await notes.test("selftest passes what the emulator has, and names what it lacks", async () => {
    const { code, stdout, stderr } = await shell.try("sudo edso selftest --out sound.json", LIMIT_MS);
    notes.say(`edso selftest:\n${stdout}${stderr}`);
    assert.is(code, 0);
    const text = await shell.run("cat sound.json");
    const { findings, measured } = selftestReport.parse(JSON.parse(text));
    notes.say(JSON.stringify(measured));
    const passed = findings.flatMap(({ state, check }) => (state === "ok" ? [check] : []));
    for (const check of ["board", "agent", "port", "disk", "clock"]) assert.ok(passed.includes(check), check);
    assert.is(passed.filter((check) => check === "watchdog").length, 2);
    assert.is(measured["meters.0.reads"], 10);
    assert.match(stdout, /Not checked: power/);
    for (const secret of [parts.name, householdMeter(1).serial, "/dev/"]) assert.not.match(text, secret);
  });
  await notes.test("selftest finds a port that a shell may open but the service may not", async () => {
    const deny = `printf '[Service]\\nDeviceAllow=\\n' | sudo tee ${DROP_IN}/deny.conf`;
    await shell.run(`sudo mkdir -p ${DROP_IN} && ${deny} && sudo systemctl daemon-reload`, LIMIT_MS);
    await shell.run("sudo systemctl restart edso && sudo -u edso sh -c ': <>/dev/ttyUSB0'", LIMIT_MS);
    const { code, stdout } = await shell.try("sudo edso selftest --json --out denied.json", LIMIT_MS);
    const failed = failuresIn(selftestView.parse(JSON.parse(stdout)));
    notes.say(failed);
    assert.is(code, 69);
    assert.match(failed, /^port .* is blocked by the service's sandbox\nmeter /);
  });
}

function failuresIn({ findings }: SelftestView): string {
  return findings
    .flatMap(({ state, check, says }) => (state === "fail" ? [`${check} ${says}`] : []))
    .join("\n");
}
