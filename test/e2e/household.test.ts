/** Tests the household dashboard in Chromium, against the built program. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type DemoWithPage, householdTour, printedPage } from "../support/browser/householdTour.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { withSteppedDemo } from "../support/processes/steppedDemo.ts";
import { askAllDescribed } from "../support/web/describedApi.ts";

const HOMES = ["solar-house", "hill-farm", "water-mill", "cottage"];
const FIRST_SCREEN_BYTES = 50_000;
const EVERYTHING_BYTES = 180_000;
const LOADED_BYTES = `performance.getEntries().filter(({ name, encodedBodySize }) => encodedBodySize > 0 && !name.includes("/v1/"))
  .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0)`;
/**
 * Calls for data that a new street lacks, and calls that would change the street. Their refusals are still checked
 * against the API document.
 */
const NOT_IN_A_DEMO =
  /\/(states|trail|volumes)\/|\/(profile|bid|offer|condition|swap|votes?|proposal|access|claim)$|\/(transactions|records)|v1\/(prices|changes\/(batch|seen))$/;

const test = suite("the dashboard");
test.before(buildProgram);

test("works in the demo: first run, live figures, the API, a verified line, a killed gateway, a lockout and its reset", () =>
  withSteppedDemo(HOMES, ["--showcase"], async ({ demo, dataDir, nextLine }) => {
    const street = await printedPage(demo, dataDir);
    do await nextLine();
    while (!demo.lines.at(-1)?.trades.some(({ from }) => from === street.name));
    await householdTour(street, {
      intervals: 2,
      step: nextLine,
      at: async (screen, tab) => {
        const bytes = await tab.evaluate(LOADED_BYTES);
        assert.ok(
          bytes > 0 && bytes <= (screen === "now" ? FIRST_SCREEN_BYTES : EVERYTHING_BYTES),
          `${bytes} bytes at ${screen}`,
        );
        assert.equal(await pageFlaws(tab), [], screen);
        if (screen === "why") await askApi(street);
      },
    });
  }));

test.run();

async function askApi({ url, data, demo, name }: DemoWithPage): Promise<void> {
  const key = (await edso("owner", "key", "test", "--change", "--data", data)).stdout.trim();
  const ask = async (call: string) =>
    (await fetch(`${url}/api/v1/household/${call}`, { headers: { authorization: `Bearer ${key}` } })).json();
  const { interval, height, trades } = demo.lines.find((line) =>
    line.trades.some(({ from }) => from === name),
  )!;
  const from = String(interval);
  const to = String(interval + 1);
  const { reference } = (await ask(`lines?from=${from}&to=${to}`)).lines[0];
  const { readings } = JSON.parse((await edso("explain", reference, "--json", "--data", data)).stdout);
  const hash = readings.find(({ member }: { member: string }) => member === name).framesHash;
  const examples = {
    height: String(height),
    from,
    to,
    edges: `${from},${to}`,
    reference,
    hash,
    "/api/v1/ballot": '{"candidate":"hill-farm"}',
    "/api/v1/region/consent": '{"agrees":false}',
    "/api/v1/surplus/consent": '{"sharesPower":true}',
    "/api/v1/surplus/withdraw": '{"device":"car"}',
  };
  const statuses = await askAllDescribed(url, key, examples);
  const refused = Object.keys(statuses).filter((path) => statuses[path]! >= 300 && !NOT_IN_A_DEMO.test(path));
  assert.equal(refused, []);
  assert.is(statuses["/api/v1/changes/seen"], 400);
  const sorted = (list: readonly unknown[]) => list.map((one) => JSON.stringify(one)).sort();
  assert.equal(sorted((await ask(`street?from=${from}&to=${to}`)).pairs), sorted(trades));
  const wrong = {
    "sums?edges=2,1": "API_BAD_PERIOD",
    "proofs/x": "API_BAD_REFERENCE",
    "proofs/1-1-t0": "API_NO_SUCH_REFERENCE",
  };
  for (const [call, code] of Object.entries(wrong)) assert.is((await ask(call)).code, code);
}
