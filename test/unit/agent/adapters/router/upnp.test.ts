/** Finding the router among the devices that answer a UPnP search, and which parts of an answer are trusted. */
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { controlPointIn, findControlPoint, locationIn } from "../../../../../agent/adapters/router/upnp.ts";

const test = suite("UPnP");
const ROUTER = new URL("http://192.168.1.1:5000/root.xml");

/** In the form of UPnP Device Architecture 1.1, section 2.3. */
function description(service: string, controlUrl: string): string {
  return `<?xml version="1.0"?><root xmlns="urn:schemas-upnp-org:device-1-0"><device><serviceList>
    <service><serviceType>urn:schemas-upnp-org:service:Layer3Forwarding:1</serviceType>
      <controlURL>/ctl/L3F</controlURL></service>
    <service><serviceType>urn:schemas-upnp-org:service:${service}</serviceType>
      <controlURL>${controlUrl}</controlURL></service>
  </serviceList></device></root>`;
}

/** In the form of UPnP Device Architecture 1.1, section 1.3.3. */
function answer(location: string, target = "urn:schemas-upnp-org:service:WANIPConnection:1"): string {
  return `HTTP/1.1 200 OK\r\nHOST: x\r\nLOCATION: ${location}\r\nST: ${target}\r\n\r\n`;
}

/** Searches among devices on loopback that answer in the given order. Only the path /router is a router. */
async function searchAmong(devices: readonly (readonly [path: string, target?: string])[], searchMs: number) {
  const fetched: string[] = [];
  const server = createServer(({ url = "" }, response) => {
    fetched.push(url);
    if (url !== "/hangs")
      response.end(description(url === "/router" ? "WANIPConnection:1" : "Dimming:1", "/c"));
  }).listen(0, "127.0.0.1");
  const responder = createSocket("udp4").bind(0, "127.0.0.1");
  await Promise.all([once(server, "listening"), once(responder, "listening")]);
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  responder.on("message", (_, from) => {
    for (const [path, target] of devices)
      responder.send(answer(origin + path, target), from.port, from.address);
  });
  try {
    const found = await findControlPoint({ host: "127.0.0.1", port: responder.address().port }, searchMs);
    return { found: found?.url.pathname ?? null, fetched };
  } finally {
    responder.close();
    server.close().closeAllConnections();
  }
}

test("devices that answer every search sooner do not hide the router", async () => {
  const { found, fetched } = await searchAmong(
    [["/bridge", "upnp:rootdevice"], ["/lamp"], ["/hangs"], ["/router"]],
    60_000,
  );
  assert.is(found, "/c");
  assert.not.ok(fetched.includes("/bridge"));
});

test("without a router the search ends, and one device gets at most four attempts", async () => {
  const lamps = Array.from({ length: 20 }, (_, index) => [`/lamp${index}`] as const);
  const { found, fetched } = await searchAmong(lamps, 300);
  assert.is(found, null);
  assert.ok(fetched.length <= 4, fetched.join());
});

test("finds the router's port mapping service among its other services", () => {
  const found = controlPointIn(description("WANIPConnection:1", "/ctl/IPConn"), ROUTER);
  assert.is(found?.url.href, "http://192.168.1.1:5000/ctl/IPConn");
  assert.is(found?.service, "urn:schemas-upnp-org:service:WANIPConnection:1");
  assert.is(controlPointIn(description("SwitchPower:1", "/light"), ROUTER), null);
  assert.is(controlPointIn("", ROUTER), null);
});

test("sends requests only to the host that answered", () => {
  const elsewhere = description("WANIPConnection:1", "http://192.168.1.20/ctl");
  assert.is(controlPointIn(elsewhere, ROUTER), null);
  assert.is(locationIn(answer(ROUTER.href), "192.168.1.1")?.href, ROUTER.href);
  assert.is(locationIn(answer(ROUTER.href), "192.168.1.66"), null);
  assert.is(locationIn(answer("https://192.168.1.1/"), "192.168.1.1"), null);
  assert.is(locationIn(answer("nonsense"), "192.168.1.1"), null);
});

test.run();
