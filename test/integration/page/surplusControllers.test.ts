/** What controllers get from a gateway: printed settings, a key for one device, rates and MQTT sensors. */
import { Hono } from "hono";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { parse } from "yaml";
import { SurplusSensors } from "../../../agent/adapters/homeAssistant/surplusSensors.ts";
import { claimRequest, type SurplusView } from "../../../agent/api/surplus.ts";
import { accept } from "../../../agent/core/verdict.ts";
import { answerDevice } from "../../../agent/web/deviceKeyRoutes.ts";
import { ratesOf } from "../../../agent/web/live/rates.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso, SOUND_CONFIG, writeConfig } from "../../support/commands/cliWorld.ts";
import { SURPLUS_OFF, TARIFF } from "../../support/fakes/fakeAgentView.ts";
import { surplusAdvice } from "../../support/fakes/surplusAdvice.ts";
import { withServer } from "../../support/web/apiWorld.ts";
import { overTls } from "../../support/web/overNetwork.ts";
import { householdIn, type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const ADVICE = surplusAdvice({}, [
  { device: "flat-1", grantW: 2_000, importW: 2_100 },
  { device: "evcc", grantW: 1_380, importW: 3_780 },
  { device: "flat-3", reason: "queued" },
]);
const CLAIM = { device: "flat-1", minW: 2_000, maxW: 2_000, powerW: 0 };
const CONTROLLERS = "mqtt: { url: mqtt://127.0.0.1 }\nsurplus: { evcc: { url: http://127.0.0.1:7070 } }\n";
const HEATER = "--switch switch.tank --power-sensor sensor.tank_power --watts 2000";

type Answer = Awaited<ReturnType<PageWorld["ask"]>>;
type Gateway = {
  readonly run: (line: string) => ReturnType<typeof edso>;
  readonly ask: (key: string, url: string, body?: unknown) => Promise<Pick<Answer, "status" | "body">>;
  readonly url: string;
  readonly claimed: readonly string[];
};

function withGateway(act: (gateway: Gateway) => Promise<void>): Promise<void> {
  return withPage({}, ({ url, directory }) =>
    withServer(directory, { head: 3 }, async ({ view }) => {
      const claimed: string[] = [];
      const noted = (device: string) => claimed.push(device) && ADVICE;
      view.money.tariff = async () => ({ ...TARIFF, currency: "EUR" });
      view.surplus = {
        ...view.surplus,
        advice: (reader) => (reader === "evcc" ? noted("fetched") : ADVICE) as never,
        claim: ({ device }) => accept(noted(device) as never),
        withdraw: (device) => noted(device) as never,
      };
      await writeConfig(
        directory,
        `${SOUND_CONFIG}${CONTROLLERS}\npage: { origin: "https://energy.example.org" }\n`,
      );
      const ask: Gateway["ask"] = async (key, to, body) => {
        const sent = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
        const response = await fetch(new URL(to, url), {
          ...sent,
          headers: { authorization: `Bearer ${key}` },
        });
        return { status: response.status, body: await response.json() };
      };
      const run = (line: string) => edso([...line.split(" "), "--data", directory], { agentClient });
      await act({ run, ask, url, claimed });
    }),
  );
}

const test = suite("controllers of the surplus signal");

test("a device key claims for its own device, and sees no other", () =>
  withGateway(async ({ run, ask, claimed }) => {
    const key = (await run("owner key tenant --device flat-1")).out.trim();
    for (const [path, body] of [
      ["surplus"],
      ["surplus/claim", CLAIM],
      ["surplus/withdraw", { device: "flat-1" }],
    ]) {
      const { body: advice } = await ask(key, `/api/v1/${path}`, body);
      assert.equal(
        [advice.grantW, advice.importW, advice.devices],
        [2_000, 2_100, ADVICE.devices.slice(0, 1)],
      );
    }
    assert.equal(claimed, ["flat-1", "flat-1"]);
    const idle = (await run("owner key other --device flat-9")).out.trim();
    const { grantW, reason, devices } = (await ask(idle, "/api/v1/surplus")).body;
    assert.equal([grantW, reason, devices], [0, "no-claim", []]);
  }));

test("a device key can do nothing else, and its bad requests are refused", () =>
  withGateway(async ({ run, ask, claimed }) => {
    const key = (await run("owner key tenant --device flat-1")).out.trim();
    for (const [path, body, code = "PAGE_DEVICE_KEY"] of [
      ["/api/v1/surplus/claim", { ...CLAIM, device: "flat-3" }],
      ["/api/v1/surplus/withdraw", { device: "flat-3" }],
      ["/api/v1/surplus/consent", { sharesPower: true }],
      ["/api/v1/ballot", { candidate: null }],
      ["/api/v1/status"],
      ["/api/v1/household/events"],
      ["/metrics"],
      ["/api/v1/surplus/claim", { ...CLAIM, minW: -1 }, "API_BAD_CLAIM"],
      ["/api/v1/surplus/claim", null, "API_BAD_CLAIM"],
      ["/api/v1/surplus/claim", { ...CLAIM, more: "x".repeat(2_000) }, "PAGE_TOO_LONG"],
    ] as const)
      assert.is((await ask(key, path, body)).body.code, code, path);
    assert.equal(claimed, []);
    assert.is((await run("owner key tenant --device Flat:1")).exit, 64);
  }));

test("on a site, a device key shows the building's surplus only in steps, and no sum of the other grants", async () => {
  const advice = { ...ADVICE, streetSpareW: 4_873, unclaimedW: 1_493, ownSpareW: -137 };
  const shown = async (hasFlats: boolean) => {
    const household = { api: async () => Response.json(advice), hasFlats: async () => hasFlats };
    const app = new Hono().all("*", (context) => answerDevice(context, "flat-1", household));
    const { streetSpareW, unclaimedW, ownSpareW } = (await (
      await app.request("/api/v1/surplus")
    ).json()) as SurplusView;
    return [streetSpareW, unclaimedW, ownSpareW];
  };
  assert.equal(await shown(true), [4_500, undefined, -500]);
  assert.equal(await shown(false), [4_873, 1_493, -137]);
});

test("a claim's measured power is rounded into its range, and must be a number", () => {
  const read = [1_987.4, -1, 1e6, "5"].map(
    (powerW) => claimRequest.safeParse({ ...CLAIM, powerW }).data?.powerW,
  );
  assert.equal(read, [1_987, 0, 44_000, undefined]);
});

test("a site has a key for each flat besides the household's twenty", () =>
  withTemporaryDirectory(async (directory) => {
    const { files } = householdIn(directory);
    const keys = Array.from({ length: 20 }, (_, index) => ({
      name: `${index}`,
      hash: "00",
      right: "look" as const,
      allowsHttp: false,
    }));
    await files.choose({ keys });
    await files.newKey("flat", { device: "flat-1" });
    assert.is(await files.newKey("one more", "look").catch(({ code }) => code), "OWNER_TOO_MANY_KEYS");
  }));

test("evcc's printed meter reads evcc's own import, until the command is run again", () =>
  withGateway(async ({ run, ask, url, claimed }) => {
    const { out } = await run(`surplus evcc --gateway-url ${url}/`);
    const { meters, site, tariffs } = parse(out);
    const { uri, auth, jq } = meters[0].power;
    assert.equal(site, { meters: { aux: [meters[0].name] } });
    assert.is((await ask(auth.token, uri)).body[jq.slice(1)], 3_780);
    assert.equal(claimed, ["fetched"]);
    assert.equal([meters[0].power.cache, tariffs.grid.forecast.cache], [undefined, "1m"]);
    assert.equal(meters[0].energy, { source: "const", value: 1 });
    assert.is(tariffs.currency, "EUR");
    assert.is.not((await ask(auth.token, tariffs.grid.forecast.uri)).status, 403);
    await run("surplus evcc");
    assert.is((await ask(auth.token, uri)).status, 401);
  }));

test("Home Assistant's printed package claims with its key, and reads a sensor that the gateway announces", () =>
  withGateway(async ({ run, ask, url }) => {
    const { rest_command, template } = parse(
      (await run(`surplus home-assistant ${HEATER} --device flat-1 --gateway-url ${url}`)).out,
    );
    const { url: to, headers } = rest_command.edso_flat_1_claim;
    assert.is((await ask(headers.authorization.slice("Bearer ".length), to, CLAIM)).status, 202);
    assert.match(
      template[0].binary_sensor[0].state,
      "states('sensor.edso_dep1_available_for_flat_1') | float(0) >= 2000",
    );
    assert.ok(
      new SurplusSensors()
        .entities(ADVICE, false)
        .some(({ described }) => described.name === "Available for flat-1"),
    );
    for (const wrong of [
      "--switch switch.a'b",
      "--power-sensor switch.tank",
      "--device evcc",
      "--watts 2",
      "--gateway-url http://a/{{b}}",
    ])
      assert.is((await run(`surplus home-assistant ${HEATER} ${wrong}`)).exit, 64, wrong);
  }));

test("a controller on another computer gets an HTTPS address, and is told to accept the gateway's certificate", () =>
  withGateway(async ({ run, url }) => {
    const typed = url.replace("127.0.0.1", "edso.local");
    const { uri, auth, insecure } = parse((await run(`surplus evcc --gateway-url ${typed}`)).out).meters[0]
      .power;
    assert.equal([new URL(uri).origin, insecure], [typed.replace("http", "https"), true]);
    assert.is((await overTls(url, new URL(uri).pathname, { key: auth.token })).status, 200);

    const claimAt = async (address: string) =>
      parse((await run(`surplus home-assistant ${HEATER} --gateway-url ${address}`)).out).rest_command
        .edso_heater_claim;
    for (const [address, origin, verifies] of [
      ["http://oak-1.local/", "https://oak-1.local:80", false],
      ["https://oak-1.local:80", "https://oak-1.local:80", false],
      ["https://energy.example.org", "https://energy.example.org", undefined],
      [url, url, undefined],
    ]) {
      const { url: to, verify_ssl } = await claimAt(address);
      assert.equal([to, verify_ssl], [`${origin}/api/v1/surplus/claim`, verifies]);
    }
  }));

test("sensors appear with the signal, expire after 30 s, and fall to zero with a claim", () => {
  const sensors = new SurplusSensors();
  const states = (...args: Parameters<SurplusSensors["entities"]>) =>
    Object.fromEntries(sensors.entities(...args).map(({ id, state }) => [id, state]));
  assert.equal(states(SURPLUS_OFF, false), {});
  const home = { street_surplus: 5_000, own_surplus: -300, surplus_grant: 3_380, surplus_import: 5_880 };
  assert.equal(states(ADVICE, true), { ...home, surplus_state: "granted" }, "a site shows no flat");
  assert.is(states(ADVICE, false)["available_for_flat-1"], 2_000);
  assert.is(states(SURPLUS_OFF, false)["available_for_flat-1"], 0);
  assert.ok(sensors.entities(ADVICE, false).every(({ described }) => described.expire_after === 30));
  const turns = [
    [ADVICE, 0],
    [ADVICE, 9_000],
    [ADVICE, 10_000],
    [SURPLUS_OFF, 11_000],
  ] as const;
  assert.equal(
    turns.map(([advice, atMs]) => sensors.takeTurn(advice, atMs)),
    [true, false, true, true],
  );
});

test("rates are quarter hours, end with the published prices, and expect the neighbours' price only with a forecast surplus", () => {
  const noonMs = Date.UTC(2027, 5, 1, 12);
  const from = noonMs / 300_000;
  const intervalMs = 300_000;
  const step = {
    policyVersion: 1,
    trade: "180000",
    fee: "3000",
    supplierSells: "300000",
    supplierBuys: "-20000",
  };
  const steps = [
    { ...step, from, to: from + 6 },
    { ...step, from: from + 6, to: from + 9, trade: null },
  ];
  const hours = [{ fromMs: noonMs + 900_000, toMs: noonMs + 3_600_000, spareW: 1_380 }];
  const rates = (mode: "grid-tied" | "islanded", published = {}, minute = 1) => {
    const street = { id: "street", mode, intervalMs, firstInterval: 0, timeLapse: 1 };
    return ratesOf(
      { nowMs: noonMs + minute * 60_000, street },
      { currency: "EUR", steps, ...published },
      hours,
    ).rates.map(Object.values);
  };
  const at = (minute: string) => `2027-06-01T12:${minute}:00.000Z`;
  assert.equal(rates("grid-tied"), [
    [at("00"), at("15"), 0.3, -0.02, 0.3],
    [at("15"), at("30"), 0.3, -0.02, 0.183],
    [at("30"), at("45"), 0.3, -0.02, 0.3],
  ]);
  assert.equal(rates("grid-tied", { publishedUntil: from + 6 }), rates("grid-tied").slice(0, 2));
  assert.equal(rates("grid-tied", { publishedUntil: from }), rates("grid-tied").slice(0, 1));
  assert.equal(rates("grid-tied", { publishedUntil: from }, 9), rates("grid-tied").slice(0, 1));
  assert.equal(rates("grid-tied", { publishedUntil: from }, 10), rates("grid-tied").slice(0, 2));
  assert.equal(
    rates("islanded").map((rate) => rate.slice(2)),
    Array(2).fill([0.183, 0.18, 0.183]),
  );
});

test.run();
