/** The claim that the gateway places for evcc. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { evccClient } from "../../../../../agent/adapters/evcc/evccClient.ts";
import { readEvccState } from "../../../../../agent/adapters/evcc/evccState.ts";
import { accept } from "../../../../../agent/core/verdict.ts";
import type { EvccAnswer } from "../../../../../agent/ports/evcc.ts";
import { Claims } from "../../../../../agent/services/surplus/claims.ts";
import { EvccClaims } from "../../../../../agent/services/surplus/evccClaims.ts";
import { withServer } from "../../../../support/base/loopbackServer.ts";
import { WAITING_CAR } from "../../../../support/fakes/evccLoadpoint.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { surplusAdvice } from "../../../../support/fakes/surplusAdvice.ts";

const THREE_PHASES = { phasesActive: 3, phasesConfigured: 3 };
const BAD = "EVCC_BAD_ANSWER";

/** The expected claim is `[minW, maxW, powerW]`. At 230 V, 6 A are 1,380 W and 16 A are 3,680 W. */
const LOADPOINTS: readonly (readonly [string, readonly object[], readonly number[] | string | null])[] = [
  ["a waiting car", [{}], [1_380, 3_680, 0]],
  ["the newer name of the solar mode", [{ mode: "smart", alwaysCharge: "off" }], [1_380, 3_680, 0]],
  ["three phases", [{ ...THREE_PHASES, charging: true, chargePower: 4_150.6 }], [4_140, 11_040, 4_151]],
  [
    "phase switching",
    [{ phasesActive: 3, phasesConfigured: 0, chargerPhases1p3p: true }],
    [1_380, 11_040, 0],
  ],
  ["a minimum that is always drawn", [{ mode: "minpv", chargePower: 1_840 }], [230, 2_300, 460]],
  ["its newer form", [{ mode: "smart", alwaysCharge: "once", chargePower: 1_300 }], [230, 2_300, 0]],
  ["a minimum that is also the maximum", [{ mode: "minpv", effectiveMaxCurrent: 6 }], null],
  ["two cars", [{ chargePower: 1_400 }, THREE_PHASES, { mode: "now" }], [1_380, 14_720, 1_400]],
  ["more than one claim can hold", Array(5).fill(THREE_PHASES), [4_140, 44_000, 0]],
  ["an enable threshold", [{ enabled: false, enableThreshold: -4_000 }], [4_000, 4_000, 0]],
  ["a threshold that has been passed", [{ enabled: true, enableThreshold: -4_000 }], [1_380, 3_680, 0]],
  ["a hot tank beside a car", [{ enabled: true }, { ...THREE_PHASES, enabled: false }], [4_140, 11_040, 0]],
  ["no car", [{ connected: false }], null],
  ["fast charging", [{ mode: "now" }], null],
  ["a deadline", [{ planActive: true }], null],
  ["an empty battery", [{ minSocNotReached: true }], null],
  ["a cheap hour", [{ smartCostActive: true }], null],
  ["a charge limit that is reached", [{ vehicleSoc: 80 }], null],
  ["the car's own limit", [{ vehicleLimitSoc: 40 }], null],
  ["an energy limit that is reached", [{ limitEnergy: 5, chargedEnergy: 5_000 }], null],
  ["an unknown mode", [{ mode: "eco" }], BAD],
  ["an absurd current", [{ effectiveMaxCurrent: 1e300 }], BAD],
  ["a power that is text", [{ chargePower: "1400" }], BAD],
];

function outcome(answer: EvccAnswer): readonly number[] | string | null {
  return answer.kind === "failed" ? answer.code : answer.demand && Object.values(answer.demand).slice(0, 3);
}

const test = suite("evcc");

for (const [what, changes, expected] of LOADPOINTS)
  test(`reads the loadpoints: ${what}`, () => {
    const text = JSON.stringify(changes.map((change) => ({ ...WAITING_CAR, ...change })));
    assert.equal(outcome(readEvccState(text)), expected);
  });

test("reads the whole state and the format of older releases, and refuses other JSON", () => {
  const state = { loadpoints: [WAITING_CAR] };
  for (const json of [state, { result: state }, { result: state.loadpoints }])
    assert.equal(outcome(readEvccState(JSON.stringify(json))), [1_380, 3_680, 0]);
  for (const text of ["", "null", "{}", "[null]", "<html>"])
    assert.is(outcome(readEvccState(text)), BAD, text);
});

test("reads the countdown, the loadpoints that follow the surplus, and the power that evcc keeps back", () => {
  const waiting = { ...WAITING_CAR, enabled: false, enableDelay: 900 };
  const loadpoints = [
    { ...waiting, connected: false },
    waiting,
    { ...waiting, pvAction: "enable", enableDelay: 600 },
  ];
  assert.equal(readEvccState(JSON.stringify({ loadpoints, residualPower: 300 })), {
    kind: "read",
    demand: { minW: 1_680, maxW: 7_660, powerW: 0, keptBackW: 300, parts: [1, 2], startDelaySeconds: 600 },
  });
});

test("a running heater still claims the power that evcc keeps back, and counts as running", () => {
  const heater = { ...WAITING_CAR, effectiveMinCurrent: 2, effectiveMaxCurrent: 2 };
  for (const enabled of [false, true]) {
    const chargePower = enabled ? 460 : 0;
    const loadpoints = [{ ...heater, enabled, charging: enabled, chargePower }];
    const answer = readEvccState(JSON.stringify({ loadpoints, residualPower: 600 }));
    assert.equal(outcome(answer), [1_060, 1_060, chargePower]);

    const claims = new Claims({} as never);
    claims.place({ device: "evcc", ...(answer as EvccAnswer & { kind: "read" }).demand! }, 0);
    assert.is(claims.standing(0)[0]?.isRunning, enabled);
  }
});

const response = (status: string, body: string, header = "x-none: 1") =>
  `HTTP/1.1 ${status}\r\n${header}\r\ncontent-length: ${body.length}\r\n\r\n${body}`;

for (const [what, sent, expected] of [
  ["a state", response("200 OK", JSON.stringify([WAITING_CAR])), [1_380, 3_680, 0]],
  ["a redirect", response("302 Found", "", "location: /elsewhere"), BAD],
  ["too much", response("200 OK", `[${" ".repeat(1_100_000)}]`), BAD],
  ["half a response", response("200 OK", "[]").slice(0, -1), "EVCC_UNREACHABLE"],
] as const)
  test(`sends one GET request to the configured address, which answers with ${what}`, async () => {
    const requests: string[] = [];
    await withServer(
      (socket) =>
        socket.on("data", (bytes) => {
          requests.push(String(bytes).split("\r\n")[0] ?? "");
          socket.write(sent);
        }),
      async (address) => {
        const timeoutMs = expected === "EVCC_UNREACHABLE" ? 100 : 60_000;
        assert.equal(outcome(await evccClient({ url: `http://${address}/`, timeoutMs }).read()), expected);
      },
    );
    if (expected !== "EVCC_UNREACHABLE")
      assert.equal(requests, [
        "GET /api/state?jq=%7Bloadpoints%2CresidualPower%2CgridConfigured%7D HTTP/1.1",
      ]);
  });

test("polls only with consent, renews no claim for a silent evcc, and reports it after a minute", async () => {
  const clock = new FakeClock();
  const calls: unknown[] = [];
  const demand = { minW: 1_380, maxW: 3_680, powerW: 0, parts: [0], startDelaySeconds: 0 };
  let claims: boolean = false;
  let answer: EvccAnswer = { kind: "read", demand };
  const advice = () => surplusAdvice({ consent: { claims, sharesPower: false } });
  const noted = (call: unknown) => calls.push(call) && advice();
  const service = new EvccClaims({
    evcc: { read: async () => answer },
    surplus: {
      advice,
      evccFetchedAtMs: () => null,
      claim: (claim) => accept(noted(claim) as never),
      withdraw: (name) => noted(name) as never,
    },
    clock,
    onFault: (error) => assert.unreachable(String(error)),
  });
  service.start();
  await clock.advance(30_000);
  claims = true;
  await clock.advance(10_000);
  answer = { kind: "read", demand: null };
  await clock.advance(10_000);
  answer = { kind: "failed", code: "EVCC_UNREACHABLE", why: "did not answer in time" };
  await clock.advance(50_000);
  assert.equal(service.notices(), []);
  await clock.advance(10_000);
  assert.is(service.notices()[0]?.code, "EVCC_UNREACHABLE");
  assert.equal(calls, [{ device: "evcc", ...demand, validSeconds: 45 }, "evcc"]);
  service.stop();
  assert.is(clock.pendingCount(), 0);
});

test("reports an evcc that answers for five minutes without fetching its grant", async () => {
  const clock = new FakeClock();
  const advice = () => surplusAdvice({ consent: { claims: true, sharesPower: false } });
  let fetchedAtMs: number | null = null;
  const service = new EvccClaims({
    evcc: { read: async () => ({ kind: "read", demand: null }) },
    surplus: { advice, claim: () => accept(advice()), withdraw: advice, evccFetchedAtMs: () => fetchedAtMs },
    clock,
    onFault: (error) => assert.unreachable(String(error)),
  });
  const codesAfter = (ms: number) => clock.advance(ms).then(() => service.notices().map(({ code }) => code));
  service.start();
  assert.equal([await codesAfter(280_000), await codesAfter(40_000)], [[], ["EVCC_NOT_FETCHING"]]);
  fetchedAtMs = clock.monotonicMs();
  assert.equal([await codesAfter(280_000), await codesAfter(40_000)], [[], ["EVCC_NOT_FETCHING"]]);
  service.stop();
});

test.run();
