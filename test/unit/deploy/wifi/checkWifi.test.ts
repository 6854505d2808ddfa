/** The regular check of the Wi-Fi, and changes from the web UI, with a stand-in for NetworkManager. */
import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type FakeWifi, PowerCut, STORED, withFakeWifi } from "../../../support/deploy/fakeWifi.ts";
import { propertySeed } from "../../../support/runner/propertySeed.ts";

const OWN = "own edso-oak-1";
const HOME = "Home: the old password";
const PORTAL = "etc/NetworkManager/dnsmasq-shared.d/edso.conf";

const test = suite("the gateway's Wi-Fi");

/** Runs `use` with a gateway that is connected to its router. */
function atHome(use: (gateway: FakeWifi) => Promise<void>): Promise<void> {
  return withFakeWifi(async (gateway) => {
    gateway.routers.set("Home", { password: "the old password" });
    gateway.know("Home", "the old password");
    assert.equal([await gateway.run(), gateway.network], [true, "Home"]);
    await use(gateway);
  });
}

test("a router that is off for ten minutes is joined again at the next check", () =>
  atHome(async (gateway) => {
    gateway.routers.clear();
    assert.equal([await gateway.run(2), gateway.network], [false, null]);
    assert.equal([await gateway.run(8), gateway.network], [false, OWN]);
    assert.match(gateway.problems, /Wi-Fi "Home"\nthe network was not found.*\n.*edso\.toml.*edso-oak-1/);
    assert.match(gateway.text(PORTAL), "address=/#/10.42.0.1");

    gateway.routers.set("Home", { password: "the old password" });
    assert.equal([await gateway.run(), gateway.network, gateway.problems], [true, "Home", ""]);
    assert.equal([gateway.stored, gateway.text(PORTAL)], [[HOME], null]);
  }));

test("a profile whose file has no extension is joined again after a night without its router", () =>
  atHome(async (gateway) => {
    const folder = join(gateway.system.root, STORED);
    renameSync(join(folder, "Home.nmconnection"), join(folder, "Home"));
    gateway.restart();
    gateway.routers.clear();
    await gateway.run(10);

    gateway.routers.set("Home", { password: "the old password" });
    await gateway.run();
    assert.is(gateway.network, "Home");
  }));

test("the screen lists 40 networks, and a known one is joined even if it is weaker than all of them", () =>
  atHome(async (gateway) => {
    gateway.routers.clear();
    await gateway.run(10);

    for (let flat = 1; flat <= 45; flat++) gateway.routers.set(`Flat ${flat}`, { password: null });
    gateway.routers.set("Home", { password: "the old password" });
    await gateway.run();
    assert.equal([gateway.network, gateway.state.networks.length], ["Home", 40]);
  }));

test("a phone keeps the gateway's own network open, but only for ten minutes", () =>
  atHome(async (gateway) => {
    gateway.routers.clear();
    await gateway.run(4);
    gateway.joinWithPhone();
    gateway.routers.set("Home", { password: "the old password" });
    await gateway.run(8);
    assert.is(gateway.network, OWN);
    await gateway.run(2);
    assert.is(gateway.network, "Home");
  }));

test("a new password of the router is named as the cause, and replaces the old one", () =>
  atHome(async (gateway) => {
    gateway.routers.set("Home", { password: "the new password" });
    await gateway.run(4);
    assert.match(gateway.problems, "the password is wrong");
    assert.equal(
      gateway.state.networks.map(({ name }) => name),
      ["Home"],
    );

    assert.equal([await gateway.join("Home", "a typing error"), gateway.network], ["refused", OWN]);
    assert.equal([await gateway.join("Home", "the new password"), gateway.network], ["joined", "Home"]);
    assert.equal(gateway.stored, ["Home: the new password"]);
  }));

const FAILURES = {
  refused: { password: "another password" },
  "no-address": { password: "the new password", lacksDhcp: true },
  unsupported: { password: null, security: "unsupported" },
  "not-found": null,
};
for (const [cause, router] of Object.entries(FAILURES))
  test(`a change that fails with ${cause} returns to the old network, and stores nothing`, () =>
    atHome(async (gateway) => {
      if (router !== null) gateway.routers.set("New", router);
      assert.is(await gateway.join("New", "the new password"), cause);
      assert.equal([gateway.network, gateway.stored, gateway.problems], ["Home", [HOME], ""]);
    }));

const NETWORKS = {
  "1;2;": { password: " a\\b\\s=c # " },
  "Café ☕ [wifi]": { password: "Übermäßig lang", security: "wpa3" },
  " hidden ": { password: "0123456789abcdef".repeat(4), isHidden: true },
  "--open": { password: null },
};
for (const [name, router] of Object.entries(NETWORKS))
  test(`the network "${name}" is joined, and preferred after a restart`, () =>
    atHome(async (gateway) => {
      gateway.routers.set(name, router);
      assert.is(await gateway.join(name, router.password), "joined");
      gateway.restart();
      await gateway.run();
      assert.equal([gateway.network, gateway.state.joined], [name, name]);
    }));

test("a request that the web UI should not have sent changes nothing", () =>
  atHome(async (gateway) => {
    const good = { kind: "join", name: "New", password: "the new password" };
    const faults = [
      { name: "" },
      { name: "é".repeat(17) },
      { name: "a\nb" },
      { name: 7 },
      { kind: "forget" },
    ];
    const passwords = ["short", "x".repeat(64), "one line\n[ipv4]", undefined].map((password) => ({
      password,
    }));
    for (const fault of [...faults, ...passwords])
      assert.is(await gateway.request({ ...good, ...fault }), "refused");
    assert.equal(
      [await gateway.request(null), gateway.state.change, gateway.network],
      ["refused", null, "Home"],
    );
  }));

test("a trial whose process was killed is ended by the next check", () =>
  atHome(async (gateway) => {
    gateway.routers.set("New", { password: "the new password" });
    gateway.callsUntilCut = 7;
    await gateway.join("New", "the new password").catch((error) => assert.instance(error, PowerCut));
    gateway.callsUntilCut = Number.POSITIVE_INFINITY;
    await gateway.run();
    assert.equal([gateway.network, gateway.state.change?.outcome], ["Home", "interrupted"]);
  }));

test("a gateway on a cable keeps its radio off, except while the cable is gone", () =>
  withFakeWifi(async (gateway) => {
    Object.assign(gateway, { cable: "router", isRadioOn: false });
    assert.equal([await gateway.run(20), gateway.isRadioOn], [true, false]);
    gateway.cable = "none";
    await gateway.run(4);
    assert.is(gateway.network, OWN);
    gateway.cable = "router";
    assert.equal([await gateway.run(), gateway.network, gateway.isRadioOn], [true, null, false]);
  }));

test("a cable to a meter does not count as the network of a gateway with Wi-Fi", () =>
  atHome(async (gateway) => {
    gateway.routers.clear();
    gateway.cable = "router";
    await gateway.run(10);
    assert.is(gateway.network, null);
    gateway.cable = "meter";
    await gateway.run(4);
    assert.is(gateway.network, OWN);
  }));

test("a gateway that never has a network keeps its own one open without a break", () =>
  withFakeWifi(async (gateway) => {
    await gateway.run(4);
    gateway.joinWithPhone();
    await gateway.run(60);
    assert.equal([gateway.network, gateway.text("proc/net/arp") === null], [OWN, false]);

    // The manual's command for turning the network off removes this socket.
    rmSync(join(gateway.system.root, "run/edso-wifi-request.sock"));
    await gateway.run();
    assert.is(gateway.network, null);
  }));

const OWNERS_CHOICES = {
  "turned the radio off": (gateway) => Object.assign(gateway, { isRadioOn: false }),
  "disconnected the adapter": (gateway) => Object.assign(gateway, { isAutomatic: false }),
  "masked the socket": (gateway) => rmSync(join(gateway.system.root, "run/edso-wifi-request.sock")),
};
for (const [choice, choose] of Object.entries(OWNERS_CHOICES))
  test(`no network opens if the owner has ${choice}`, () =>
    atHome(async (gateway) => {
      gateway.routers.clear();
      choose(gateway);
      await gateway.run(20);
      assert.is(gateway.network, null);
    }));

test("a gateway whose card had no password chooses one, keeps it, and does not write it to status.txt", () =>
  atHome(async (gateway) => {
    const stored = gateway.text("var/lib/edso-wifi/hotspot");
    const [, password] = /^edso-oak-1 ([a-z-]{14})\n$/.exec(stored);
    gateway.routers.clear();
    gateway.restart();
    await gateway.run(4);
    assert.match(
      gateway.text("run/NetworkManager/system-connections/edso-hotspot.nmconnection"),
      `psk=${password}\n`,
    );
    assert.not.match(gateway.problems, password);
  }));

test("after any routers, mistakes and power cuts, the gateway is in a known network or offers its own", async () => {
  const name = fc.constantFrom("Home", "New");
  const password = fc.constantFrom("the old password", "the new password");
  const kind = fc.constantFrom("router on", "router off", "join", "card", "wait");
  const step = fc.record({ kind, name, password, calls: fc.integer({ min: 1, max: 25 }) });

  const holds = (steps) =>
    atHome(async (gateway) => {
      // The newest password of each network that has been reported to work must never be lost without a better one.
      const proved = new Map([["Home", "the old password"]]);
      for (const one of steps) {
        const worksNow = gateway.routers.get(one.name)?.password === one.password;
        if (worksNow && ["join", "card"].includes(one.kind)) proved.delete(one.name);
        await take(gateway, one);
        if (
          worksNow &&
          gateway.state.change?.outcome === "joined" &&
          gateway.state.change.name === one.name &&
          one.kind === "join"
        )
          proved.set(one.name, one.password);
      }

      await gateway.run(6);
      const usable = [...gateway.routers].filter(([ssid, router]) =>
        gateway.stored.includes(`${ssid}: ${router.password}`),
      );
      assert.ok(
        usable.length === 0 ? gateway.network === OWN : usable.some(([ssid]) => ssid === gateway.network),
      );
      assert.not.match(gateway.text("boot/firmware/edso.toml"), "the old password");
      if (steps.every((one) => one.kind !== "card"))
        for (const [ssid, key] of proved) assert.ok(gateway.stored.includes(`${ssid}: ${key}`), ssid);
    });
  await fc.assert(fc.property(fc.array(step, { maxLength: 6 }), holds), {
    seed: propertySeed("checkWifi"),
    numRuns: 40,
  });
});

async function take(gateway: FakeWifi, { kind, name, password, calls }): Promise<void> {
  if (kind === "router on") gateway.routers.set(name, { password });
  if (kind === "router off") gateway.routers.delete(name);
  if (kind === "card") {
    gateway.restart();
    gateway.put("boot/firmware/edso.toml", `ssid = "${name}"\npassword = "${password}"`);
  }

  gateway.callsUntilCut = calls;
  try {
    await (kind === "join" ? gateway.join(name, password) : gateway.run(kind === "wait" ? 4 : 0));
    gateway.callsUntilCut = Number.POSITIVE_INFINITY;
  } catch (error) {
    if (!(error instanceof PowerCut)) throw error;
    gateway.restart();
  }
}

test.run();
