/** The routes for the Wi-Fi, through the real socket to the service's own code. */
import { Hono } from "hono";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { leadToWifiScreen } from "../../../agent/web/wifi/wifiRoutes.ts";
import { withServedWifi } from "../../support/deploy/servedWifi.ts";
import { type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const ROUTE = "/page/v1/wifi";

async function joinNetwork({ ask }: PageWorld, name: string, password: string): Promise<string> {
  const { wordKey } = (await ask("/page/v1/owner")).body;
  const { status, body } = await ask(
    `${ROUTE}/join`,
    sealRequest(`${ROUTE}/join`, { name }, { password }, wordKey),
  );
  return `${status} ${body.code ?? ""}`.trim();
}

const test = suite("the web UI's Wi-Fi");

test("the setup code changes the network of a gateway that is in no street, and mistakes change nothing", () =>
  withServedWifi(({ gateway, wifi, finished }) =>
    withPage({ wifi }, async (page) => {
      gateway.routers.set("New", { password: "the new password" });
      assert.is(await joinNetwork(page, "New", "the new password"), "401 PAGE_NO_SESSION");
      await page.signIn();

      assert.is(await joinNetwork(page, "", "the new password"), "409 WIFI_NAME_INVALID");
      for (const password of ["", "short", "x".repeat(100)])
        assert.is(await joinNetwork(page, "New", password), "409 WIFI_PASSWORD_INVALID");
      assert.is((await page.ask(`${ROUTE}/scan`, {})).status, 200);
      const { state, hotspot } = (await page.ask(ROUTE)).body;
      assert.equal([state.change, state.networks[0].name, hotspot.name], [null, "New", "edso-oak-1"]);

      assert.is(await joinNetwork(page, "New", "the new password"), "200");
      await finished();
      const after = (await page.ask(ROUTE)).body;
      assert.equal(after.state.change, { name: "New", outcome: "joined" });
      assert.not.match(JSON.stringify(after), "the new password");
    }),
  ));

test("a computer without the service says so", () =>
  withPage({}, async (page) => {
    await page.signIn();
    assert.equal((await page.ask(ROUTE)).body, { state: null, hotspot: null, hostname: "edso" });
    assert.is(await joinNetwork(page, "New", "the new password"), "409 WIFI_UNAVAILABLE");
  }));

test("a change during another one is refused", () =>
  withServedWifi(({ wifi }) =>
    withPage({ wifi: { ...wifi, request: async () => "busy" } }, async (page) => {
      await page.signIn();
      assert.is(await joinNetwork(page, "New", "the new password"), "409 WIFI_BUSY");
    }),
  ));

test("the address on the label leads to the screen", () =>
  withPage({}, async ({ url }) => {
    assert.is((await fetch(`${url}/wifi`, { redirect: "manual" })).headers.get("location"), "/#/wifi");
  }));

test("only in the gateway's own network does another site lead to the screen", async () => {
  const app = new Hono().use(leadToWifiScreen("oak-1"));
  const targetOf = async (localAddress: string, host: string) =>
    (await app.request("/", { headers: { host } }, { incoming: { socket: { localAddress } } })).headers.get(
      "location",
    );

  assert.is(await targetOf("::ffff:10.42.0.1", "portal.test"), "http://10.42.0.1/#/wifi");
  assert.is(await targetOf("::ffff:10.42.0.1", "10.42.0.1"), null);
  assert.is(await targetOf("192.168.1.50", "portal.test"), null);
});

test.run();
