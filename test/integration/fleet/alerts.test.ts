/** Each event in a fleet raises one alert within 20 minutes. Prometheus's own tool evaluates the shipped rules. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { reportSamples } from "../../../agent/core/healthReport.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { ALERTS } from "../../support/network/fleetServer.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const MINUTES = 90;
/** Every event lasts from the first of these minutes to the second. */
const BEGIN = 21;
const END = 60;
/** Each gateway reports at these minutes of five. */
const GATEWAYS = { "oak-1": 0, "oak-2": 1, "oak-3": 4, "elm-1": 0, "elm-2": 2, "elm-3": 4 };
const fault = (code, part, severity = "error") => ({ code, severity, part });
const OFFLINE = fault("PEER_OFFLINE", "neighbours", "warning");
/** One gateway has this error all the time. Its alert must hide no other. */
const STANDING = fault("METER_DOUBTED", "meters");

/** `during` returns a gateway's faults while the event lasts, or null if it sends nothing. */
const EVENTS = {
  "a dead gateway": {
    during: (name) => (name === "oak-1" ? null : name.startsWith("oak") ? [OFFLINE] : []),
    alert: 'alertname="EdsoGatewaySilent", instance="oak-1", street="oak"',
  },
  "a street without power": {
    during: (name) => (name.startsWith("elm") ? null : []),
    alert: 'alertname="EdsoStreetSilent", street="elm"',
  },
  "a server that is cut off": { during: () => null, alert: 'alertname="EdsoFleetSilent"' },
  "a full disk": {
    during: (name) =>
      name === "oak-1" ? [fault("DISK_SPACE_LOW", "disk"), fault("STORE_WRITE", "disk")] : [],
    alert: 'alertname="EdsoGatewayError", instance="oak-1", street="oak"',
  },
  "a failed update": {
    during: (name) => (name === "oak-1" ? [fault("UPDATE_UNHEALTHY", "software", "warning")] : []),
    alert: 'alertname="EdsoWarning", street="oak"',
  },
  "a dead neighbour that never reported": {
    during: (name) => (name.startsWith("elm") ? [OFFLINE] : []),
    alert: 'alertname="EdsoWarning", street="elm"',
  },
  "a standstill": {
    during: (name) => (name.startsWith("oak") ? [fault("LEDGER_STANDS", "books"), OFFLINE] : []),
    alert: 'alertname="EdsoNotSettling", street="oak"',
  },
  "missing prices": {
    during: (name) => (name.startsWith("elm") ? [fault("PRICES_NOT_SET", "prices")] : []),
    alert: 'alertname="EdsoWarning", street="elm"',
  },
  "one lost report": {
    during: (name, minute) => (name === "oak-1" && minute === 25 ? null : []),
    alert: null,
  },
};

function seriesOf(during) {
  const series = new Map();
  for (const [gateway, first] of Object.entries(GATEWAYS))
    for (let minute = first; minute < MINUTES; minute += 5) {
      const faults = minute >= BEGIN && minute < END ? during(gateway, minute) : [];
      if (gateway === "oak-1") faults?.push(STANDING);
      const report = { gateway, street: gateway.slice(0, 3), version: "1", faults, unsettledIntervals: 0 };
      for (const { labels, value } of faults ? reportSamples(report, minute * 60_000) : []) {
        const name = `{${Object.entries(labels).map(([label, text]) => `${label}="${text}"`)}}`;
        series.set(name, (series.get(name) ?? Array(MINUTES).fill("_")).with(minute, value));
      }
    }
  return [...series].map(([name, values]) => ({ series: name, values: values.join(" ") }));
}

function firing(range, minute, alert) {
  return {
    expr: `group by (alertname, instance, street) (last_over_time(ALERTS{alertstate="firing", part!="meters"}[${range}]))`,
    eval_time: `${minute}m`,
    exp_samples: alert ? [{ labels: `{${alert}}`, value: 1 }] : [],
  };
}

function promtool(tests) {
  return withTemporaryDirectory(async (directory) => {
    const file = join(directory, "test.yml");
    writeFileSync(
      file,
      JSON.stringify({
        rule_files: [ALERTS],
        evaluation_interval: "15s",
        tests: [{ interval: "1m", ...tests }],
      }),
    );
    const { status, stdout, stderr } = spawnSync("promtool", ["test", "rules", file], { encoding: "utf8" });
    assert.is(status, 0, stdout + stderr);
  });
}

if (hasPrograms("the alerts for health reports", "promtool")) {
  for (const [event, { during, alert }] of Object.entries(EVENTS))
    test(`${event} raises ${alert ? "one alert, which ends with it" : "no alert"}`, () =>
      promtool({
        input_series: seriesOf(during),
        promql_expr_test: [
          firing("30s", BEGIN + 19, alert),
          firing("30s", END + 6, null),
          firing("2h", MINUTES, alert),
        ],
      }));

  test("a gateway's alert names its faults, and the dashboard's queries show them", () => {
    const { panels } = JSON.parse(readFileSync(join(ALERTS, "../fleet.json"), "utf8"));
    const rows = [1, 1, 1, 0, 3, 1, 2];
    const runbook = "edso fleet; edso codes CODE";
    const exp_alerts = [
      {
        exp_labels: { instance: "oak-1", street: "oak", part: "meters", severity: "critical" },
        exp_annotations: { summary: "oak-1 in oak reports METER_DOUBTED", runbook },
      },
      {
        exp_labels: { instance: "oak-1", street: "oak", part: "disk", severity: "critical" },
        exp_annotations: {
          summary: "oak-1 in oak reports DISK_SPACE_LOW STORE_WRITE",
          runbook,
        },
      },
    ];
    return promtool({
      input_series: seriesOf(EVENTS["a full disk"].during),
      alert_rule_test: [{ eval_time: "50m", alertname: "EdsoGatewayError", exp_alerts }],
      promql_expr_test: panels.map(({ targets: [{ expr }] }, at) => ({
        expr: `count(${expr}) or vector(0)`,
        eval_time: "50m",
        exp_samples: [{ labels: "{}", value: rows[at] }],
      })),
    });
  });
}

test.run();
