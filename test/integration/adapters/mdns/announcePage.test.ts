/** Tests how a DNS-SD browser finds the web UI, on loopback only. */
import { once } from "node:events";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { announcePage } from "../../../../agent/adapters/mdns/announcePage.ts";
import { joinNetwork, leaveNetwork } from "../../../../agent/adapters/mdns/mdnsSocket.ts";
import { isOwnHost } from "../../../../agent/web/hosts.ts";

const test = suite("the page by mDNS");

test("is found as _http._tcp, under a name that it answers to, until it says goodbye", async () => {
  const { bonjour } = joinNetwork("127.0.0.1", () => {});
  const browser = bonjour.find({ type: "http" });
  const withdraw = announcePage({
    label: "edso-haus5",
    port: 8081,
    addresses: () => ["127.0.0.1"],
    onFault: () => {},
  });
  try {
    const [{ fqdn, port, txt, host }] = await once(browser, "up");
    assert.equal(
      [fqdn, port, txt.path, isOwnHost(host, "other")],
      ["edso-haus5._http._tcp.local", 8081, "/", true],
    );
    await Promise.all([once(browser, "down"), withdraw()]);
  } finally {
    await Promise.all([withdraw(), leaveNetwork(bonjour)]);
  }
});

test.run();
