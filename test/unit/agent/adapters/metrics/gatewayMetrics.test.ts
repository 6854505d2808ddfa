/** The output of a scrape, and that the dashboard, the alerts and the manual use the same metrics. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatewayMetrics } from "../../../../../agent/adapters/metrics/gatewayMetrics.ts";
import { REPORT_SERIES } from "../../../../../agent/core/healthReport.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";

const metrics = suite("metrics");
const textOf = (path: string) => readFileSync(resolve(import.meta.dirname, "../../../../..", path), "utf8");
const namesIn = (text: string) =>
  [...new Set(text.replace(/_(bucket|sum|count)\b/g, "").match(/\b(edso|process)_\w+/g))].sort();

metrics("a value that became unknown has no sample, and no household is named", async () => {
  const { expose } = gatewayMetrics();
  assert.match(
    (await expose({ ...statusAt(3), clockAheadMs: -250 }, "")).text,
    "\nedso_clock_offset_seconds -0.25\n",
  );
  const { text } = await expose(statusAt(4), "");
  assert.equal(text.match(/^edso_(clock_offset|disk|meter_power|ledger|consensus_round).*/gm), [
    'edso_meter_power_watts{meter="1",role="generation"} -1200',
    "edso_ledger_height 4",
    "edso_consensus_round 0",
  ]);
  assert.not.match(text, /dep\d|meter1/);
});

metrics("a register is a new time series after a swap or a reset", async () => {
  const { expose } = gatewayMetrics();
  const linesAt = async (series: number) => {
    const meters = [{ ...statusAt(3).meters[0]!, importWh: null, exportWh: 7, series }];
    return (await expose({ ...statusAt(3), meters }, "")).text.match(/(?<=^edso_meter_energy_).*/gm);
  };
  assert.equal(await linesAt(0), ['export_watthours_total{meter="1",role="generation"} 7']);
  assert.equal(await linesAt(2), ['export_watthours_total{meter="1",role="generation",series="2"} 7']);
});

metrics("both formats count alike, in whatever order they are asked for", async () => {
  const { expose, noteCommit, noteRequest } = gatewayMetrics();
  noteCommit(1_500, true);
  noteCommit(500, false);
  noteRequest("crc", 40);
  for (const accept of ["application/openmetrics-text", "text/plain", "application/openmetrics-text"]) {
    const { text, contentType } = await expose(statusAt(3), accept);
    assert.match(contentType, accept);
    assert.is(text.endsWith("# EOF\n"), accept !== "text/plain");
    for (const line of [
      "recalls_total 1",
      "latency_seconds_sum 2",
      '_total{result="crc"} 1',
      'verdict="accept"} 7',
    ])
      assert.match(text, `${line}\n`);
  }
});

metrics("the manual lists every metric, and the dashboard and alerts use no others", async () => {
  const served = namesIn(
    (await gatewayMetrics().expose(statusAt(3), "")).text + Object.values(REPORT_SERIES).join(),
  );
  assert.equal(namesIn(textOf("docs/reference/metrics.md")), served);
  const used = namesIn(
    ["alerts.yml", "dashboard.json", "fleet.json"].map((name) => textOf(`deploy/monitoring/${name}`)).join(),
  );
  assert.equal(
    used.filter((name) => !served.includes(name)),
    [],
  );
});

metrics.run();
