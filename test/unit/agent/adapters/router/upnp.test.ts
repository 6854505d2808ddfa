/** Parsing of a UPnP device description, and which parts of it are trusted. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { controlPointIn, locationIn } from "../../../../../agent/adapters/router/upnp.ts";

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
  const answer = (location: string) => `HTTP/1.1 200 OK\r\nLOCATION: ${location}\r\nST: x\r\n\r\n`;
  assert.is(locationIn(answer(ROUTER.href), "192.168.1.1")?.href, ROUTER.href);
  assert.is(locationIn(answer(ROUTER.href), "192.168.1.66"), null);
  assert.is(locationIn(answer("https://192.168.1.1/"), "192.168.1.1"), null);
  assert.is(locationIn(answer("nonsense"), "192.168.1.1"), null);
});

test.run();
