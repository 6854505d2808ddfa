/** Changes to a Shelly with two channels, on a real gateway. */
import { readdir, writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { addMeter, withdrawRequest } from "../../../agent/app/meters/addMeter.ts";
import { readHome } from "../../../agent/app/meters/homeMeters.ts";
import { replaceMeter } from "../../../agent/app/meters/replaceMeter.ts";
import type { ConnectedMeter } from "../../../agent/app/meters/saveMeters.ts";
import { metersView } from "../../../agent/web/meters/meterViews.ts";
import { kindInfo } from "../../../drivers/commissioning/definitionSummary.ts";
import { HTTP_DEFINITIONS } from "../../../drivers/registry.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { startHttpMeter } from "../../support/devices/httpMeters.ts";
import { SETTINGS } from "../../support/devices/simulatedLine.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import { meterGatewayOf } from "../../support/processes/rewiredStreet.ts";
import { withSteppedStreet } from "../../support/processes/steppedStreet.ts";

const HOME = "oak-1";
const DEFINITION = "http-shelly-em";
const IDLE = { importWh: 5_000, exportWh: 2_000, powerW: 0 };

test("a device's meters share its new password and its new address, and a further channel joins them", async () => {
  await buildProgram();
  const shelly = await startHttpMeter("shelly-pro-em", { secret: "old", channels: () => [IDLE, IDLE, IDLE] });
  const { serial } = shelly;
  const byAddress = shelly.port;
  const byName = `http://localhost:${shelly.tcpPort}`;
  const found = (port: string, unitId: number): ConnectedMeter => ({
    ...IDLE,
    port,
    unitId,
    serial,
    settings: SETTINGS,
    definition: DEFINITION,
    invert: false,
    key: { user: null, secret: "new", certificate: null },
  });
  await withSteppedStreet(async (street) => {
    const access = meterGatewayOf(street, HOME, HTTP_DEFINITIONS.map(kindInfo));
    const stored = () => street.until(HOME, async () => (await readHome(access).catch(() => null))?.stored);
    const lines = async () => (await stored()).config.lines.map((one) => [one.port, one.meters.length]);
    const shows = (state: string) =>
      street.stepDuring(
        street.until(HOME, async () =>
          (await metersView(access, true).catch(() => null))?.meters.every((meter) => meter.state === state),
        ),
      );
    await writeFile(street.path("shelly.key"), "password: old\n");
    const listen = `/ip4/127.0.0.1/tcp/${await freePorts(1)}`;
    await street.run(
      `init --name ${HOME} --street street --data ~/${HOME} --listen ${listen} --address ${listen} --line ${byAddress} --key-file ~/shelly.key --meter grid:${DEFINITION}:1:${serial} --meter generation:${DEFINITION}:2:${serial}#2:solar`,
    );
    await street.found([HOME]);
    await street.start(HOME);
    await shows("measured");

    shelly.secret = "new";
    await shows("locked");
    const unchanged = { oldSerial: serial, oldEndWh: null, newStartWh: null };
    await replaceMeter(access, {
      ...unchanged,
      revision: (await stored()).revision,
      meter: found(byName, 1),
    });
    assert.equal(await lines(), [[byName, 2]]);
    await shows("measured");
    const logins = (await readdir(street.path(HOME, "keys"))).filter((name) => name.startsWith("meter-"));
    assert.equal(logins, ["meter-2.key"]);

    const meter = { ...found(byAddress, 3), role: "generation", fuel: "wind" } as const;
    await addMeter(access, { revision: (await stored()).revision, meter, feedIn: null });
    assert.equal(await lines(), [[byAddress, 3]]);
    await withdrawRequest(access, (await stored()).revision);
    assert.equal(await lines(), [[byAddress, 2]]);
  }).finally(shelly.close);
});

test.run();
