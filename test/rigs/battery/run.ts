/**
 * `npm run rig -- battery`: a real gateway offers a battery on a tty. The rig kills it during a discharge, and checks
 * that it then continues down to the reserve.
 */
import { readFile, writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import type { DispatchableView } from "../../../agent/api/dispatchables.ts";
import { until } from "../../support/base/until.ts";
import { withCommandStreet } from "../../support/processes/commandStreet.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";

const BATTERY = {
  definition: "sunspec-model-124",
  unitId: 2,
  capacityWh: 4_000,
  ratedW: 3_000,
  reservePercent: 30,
  sellAt: 0.15,
};

const { intervalSeconds, hasKill } = optionsOrExit({
  name: "battery",
  usage: `npm run rig -- battery [--interval-seconds 10] [--no-kill]
--no-kill ends the run as soon as the battery discharges.`,
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { "interval-seconds": valueFlag(10), "no-kill": { type: "boolean", default: false } },
    });
    return {
      intervalSeconds: whole("interval-seconds", values["interval-seconds"], 2, 900),
      hasKill: !values["no-kill"],
    };
  },
});
await buildProgram();
await withCommandStreet(intervalSeconds, async (street) => {
  await street.enrol("haus1", { kind: "battery", capacityWh: 4_000, ratedW: 3_000, chargePercent: 55 });
  await street.enrol("haus2");
  const file = street.path("haus1", "edso.yaml");
  await writeFile(
    file,
    (await readFile(file, "utf8")).replace(/^( +)meters:/m, `$1batteries: [${JSON.stringify(BATTERY)}]\n$&`),
  );
  await street.found(["haus1", "haus2"]);
  await Promise.all(["haus1", "haus2"].map((name) => street.start(name)));
  const battery = (holds: (view: DispatchableView) => boolean) =>
    street.until("haus1", async (agent) => {
      const view = (await agent.status()).dispatchables?.[0];
      assert.ok((view?.chargePercent ?? 100) >= BATTERY.reservePercent);
      return view !== undefined && holds(view) && view;
    });
  const show = async () =>
    console.log((await street.run("status --data ~/haus1")).match(/^ *battery.*/m)?.[0]);
  const powerW = () => street.lines.get("haus1")!.stateOf(2).powerW;

  await battery(({ chargePercent }) => chargePercent !== null);
  await show();
  await battery((view) => (view.powerW ?? 0) > 0);
  await show();
  await until("it discharges", () => powerW() < 0);
  console.log("  the battery discharges");
  if (!hasKill) return;
  await street.end("haus1", "SIGKILL");
  const killedMs = Date.now();
  await until("it has stopped by itself", () => powerW() === 0);
  console.log(`  killed: the battery stopped by itself after ${Date.now() - killedMs} ms`);
  await street.start("haus1");
  await battery(({ chargePercent, doing }) => (chargePercent ?? 100) < 37 && doing === null);
  await show();
  console.log(await street.run("trades --last 100 --data ~/haus1"));
  await street.end("haus1");
  assert.equal(JSON.parse(await readFile(street.path("haus1", "actuators.json"), "utf8")), []);
});
