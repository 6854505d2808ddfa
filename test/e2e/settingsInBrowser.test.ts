/** Follows the guides to the settings in Chromium at phone size, on a gateway whose agent runs. */

import { readFileSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { parse } from "yaml";
import { freePorts } from "../support/base/freePorts.ts";
import { withServer } from "../support/base/loopbackServer.ts";
import { until } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { guideReader } from "../support/guides/guideReader.ts";
import { LOGIN, MOSQUITTO, Mosquitto } from "../support/network/mosquitto.ts";
import { edso } from "../support/processes/demoProcess.ts";
import { withMeteredSolo } from "../support/processes/meteredSolo.ts";
import { untilAnswering } from "../support/processes/nextBlock.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { Browser, PASSWORD } from "../support/web/accessWorld.ts";
import { keptBackupCode } from "../support/web/keptBackupCode.ts";

const does = guideReader(
  ...["maintenance", "troubleshooting", "add-a-home", "home-assistant", "surplus"].map(
    (name) => `guides/${name}.md`,
  ),
);
/** It stands for ntfy, and for an evcc without a car. */
const accepting = (socket: Socket) =>
  socket.once("data", () => socket.end("HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n[{}]"));

async function save(tab: Tab): Promise<void> {
  await does(tab, "Save");
  await tab.sees("The settings are saved.");
  assert.equal(await pageFlaws(tab), []);
}

if (hasPrograms("settings in the browser", "chromium", MOSQUITTO, "mosquitto_sub", "openssl"))
  test("a household sets up its connections, and sees a change that was undone", () =>
    withMeteredSolo(({ directory, data, start }) =>
      withServer(accepting, async (host) => {
        const [port = 0, closed] = await freePorts(2);
        const agent = start();
        const broker = new Mosquitto(directory, port);
        const browser = await Chromium.start();
        try {
          await broker.start();
          const heard = broker.subscribe();
          const url = String((await agent.logged("page.offered")).url);
          await untilAnswering([agent]);
          const code = /\w{4}-\w{4}/.exec((await edso("owner", "code", "--data", data)).stdout)?.[0] ?? "";
          await new Browser().send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
          await keptBackupCode(data);
          const tab = await browser.open(`${url}/#/settings`, PHONE);
          const other = await browser.open(`${url}/#/settings/evcc`, PHONE);
          for (const one of [tab, other]) await one.does(["Password", PASSWORD], "Sign in");
          await other.fill("Address of evcc", "127.0.0.1:1");

          await does(tab, "Notifications", ["Address", `http://127.0.0.1:${closed}/topic7`], "Test");
          await tab.sees("refuses the connection");
          await does(tab, ["Address", `http://${host}/topic7`], "Test");
          await tab.sees("accepted a test message");
          await save(tab);
          await agent.logged("notification.sent");
          assert.is(await tab.evaluate("document.getElementById('address').value"), "");

          await does(tab, "Connections", "Home Assistant", [
            "Address of the broker",
            `mqtts://127.0.0.1:${port}`,
          ]);
          await does(tab, ["User name", LOGIN.user], ["Password", "wrong"], "More settings");
          await does(tab, ["Certificate authority", { file: join(directory, "ca.pem") }], "Test");
          await tab.sees("refused the login");
          await does(tab, ["Password", LOGIN.password]);
          await save(tab);
          await agent.logged("mqtt.connected");

          await other.press("Save");
          await other.sees("changed on another device");
          await does(other, ["Address of evcc", host], "Test");
          await other.sees("evcc answers.");
          await save(other);
          await does(other, "Allow claims", "Create evcc’s settings");
          const { uri, auth } = parse(`${await other.page.locator("pre").first().textContent()}`).power;
          assert.is((await fetch(uri, { headers: { authorization: `Bearer ${auth.token}` } })).status, 200);
          await other.close();

          await does(
            tab,
            "Connections",
            "Other devices",
            ["Power of the device", "2.000"],
            "Create automations",
          );
          await tab.sees("whole number of watts");
          await does(tab, ["Power of the device", "2000"], ["Entity id of the switch", "switch.tank"]);
          await does(tab, ["Entity id of its power sensor", "sensor.tank"], "Create automations", "Download");
          const { rest_command, template } = parse(readFileSync(await tab.saveDownload(directory), "utf8"));
          const { url: to, headers } = rest_command.edso_heater_claim;
          const body = JSON.stringify({ device: "heater", minW: 2_000, maxW: 2_000, powerW: 1_987.4 });
          assert.match(await (await fetch(to, { method: "POST", headers, body })).text(), '"powerW":1987,');
          const announced = `"default_entity_id":"${/sensor\.\w+/.exec(template[0].binary_sensor[0].state)}"`;
          await until("the package's sensor is announced", () =>
            heard.some(({ payload }) => payload?.includes(announced)),
          );

          await does(
            tab,
            "Connections",
            "Water heater or heat pump",
            ["Power of the device", "2000"],
            ["Modbus unit id", "6"],
          );
          await save(tab);
          await tab.sees("The board does not respond");
          await does(tab, "Turn off");
          await tab.sees("It is turned off.");

          await does(tab, "Connections", "Relay server", ["Address of relay 1", "relay.example.org"], "Save");
          await tab.sees("Paste the relay’s whole address");
          const relay = `/ip4/127.0.0.1/tcp/${closed}/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA`;
          await does(tab, ["Address of relay 1", `  - ${relay}`]);
          await save(tab);

          await does(tab, "Connections", "Automatic connections", "Use automatic connections");
          await save(tab);
          await edso(
            "config",
            "set",
            "--append",
            "neighbours",
            "{ name: oak-2, address: /ip4/127.0.0.1/tcp/9 }",
            "--data",
            data,
          );
          await does(tab, "Connections", "Address of a neighbour", ["Address", "http://oak-2"], "Save");
          await tab.sees("Enter an IP address or a name");
          await does(tab, ["Address", `127.0.0.1:${closed}`]);
          await save(tab);
          const { autoConnect, neighbours } = parse(readFileSync(join(data, "edso.yaml"), "utf8"));
          assert.equal(
            [autoConnect, neighbours],
            [true, [{ name: "oak-2", address: `/ip4/127.0.0.1/tcp/${closed}` }]],
          );

          await edso("config", "set", "listen", `/ip4/127.0.0.1/tcp/${port}`, "--data", data);
          await tab.sees("could not open its network port");
          await does(tab, "Connections", "Support report", "Create report", "Download");
          assert.match(readFileSync(await tab.saveDownload(directory), "utf8"), '"voters.total": 1');
          assert.match((await edso("owner", "log", "--data", data)).stdout, /settings.changed.*mqtt/i);
          assert.not.match(agent.output, new RegExp(`topic7|${LOGIN.password}`));
        } finally {
          await Promise.all([browser.close(), broker.stop()]);
        }
      }),
    ));

test.run();
