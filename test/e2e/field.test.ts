/** Tests what a field engineer and Prometheus see of a running gateway. */

import { spawnSync } from "node:child_process";
import { chown, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { bidsView } from "../../agent/api/bids.ts";
import { doctorView, peersView } from "../../agent/api/diagnostics.ts";
import { dsoView, transactionView } from "../../agent/api/governance.ts";
import { accountsView, policiesView } from "../../agent/api/money.ts";
import { selftestReport, selftestView } from "../../agent/api/selftest.ts";
import { statusView } from "../../agent/api/status.ts";
import { streetInfoView } from "../../agent/api/streetInfo.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { edso, PROGRAM } from "../support/processes/demoProcess.ts";
import type { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { type MeteredSolo, withMeteredSolo } from "../support/processes/meteredSolo.ts";
import { Tmux } from "../support/processes/tmux.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";
import { fetchBare } from "../support/web/apiWorld.ts";

const MONITORING = resolve(import.meta.dirname, "../../deploy/monitoring");
const SCHEMAS = {
  status: statusView,
  doctor: doctorView,
  peers: peersView,
  dso: dsoView,
  "dso vote solo": transactionView,
  "street-info": streetInfoView,
  accounts: accountsView,
  "policy show": policiesView,
  "bid list": bidsView,
};
/** The conditions that fire each alert, all on one gateway. */
const TROUBLE = {
  'up{job="edso"}': "0x60",
  'edso_modbus_requests_total{result="crc"}': "0+1x60",
  'edso_modbus_requests_total{result="ok"}': "0+9x60",
  edso_hindrance: "1x60",
  edso_neighbour_faults: "1x60",
  ...Object.fromEntries(
    "METER_UNREADABLE PEERS_TOO_FEW LEDGER_STANDS CLOCK_NOT_SET CLOCK_APART DISK_FILLING PRICES_NOT_SET PEER_OFFLINE"
      .split(" ")
      .map((code) => [`edso_faults{code="${code}",severity="warning"}`, "1x60"]),
  ),
};

if (hasPrograms("the field engineer's commands", "promtool", "tmux")) {
  const field = suite("in the field");

  field(
    "--json matches its schemas, /metrics passes promtool, and top and doctor notice when the agent stops",
    () =>
      withMeteredSolo(async (solo) => {
        const agent = solo.start();
        while ((await solo.nextBlock()) < 2);
        for (const [words, schema] of Object.entries(SCHEMAS)) {
          const { stdout, stderr } = await edso(...words.split(" "), "--data", solo.data, "--json");
          assert.ok(stdout, stderr);
          // Parsing drops what the schema does not know.
          assert.equal(schema.parse(JSON.parse(stdout)), JSON.parse(stdout), words);
        }
        const { body } = await fetchBare(join(solo.data, "agent.sock"), "GET", "/metrics");
        assert.equal(promtool(["check", "metrics"], body), "");
        assert.match(promtool(["check", "metrics"], body.replaceAll("recalls_total", "recalls")), "_total");
        for (const name of [
          "import_watthours_total{.*}",
          'result="ok"}',
          "duration_seconds_count",
          "latency_seconds_count",
          "free_bytes",
        ])
          assert.match(body, new RegExp(`${name} [1-9]`));
        await testsHardware(solo);
        await watches(solo, agent);
        await examinesStopped(solo);
      }),
  );

  field("every alert for scraped gateways fires, and every query of the dashboard is PromQL", () =>
    withTemporaryDirectory(async (directory) => {
      const { panels } = JSON.parse(await readFile(join(MONITORING, "dashboard.json"), "utf8"));
      const queries = (panels as { targets: { expr: string }[] }[]).flatMap(({ targets }) =>
        targets.map(({ expr }) => ({ expr })),
      );
      const alerts = join(MONITORING, "alerts.yml");
      const [forScrapes] = (await readFile(alerts, "utf8")).split("- name: edso-reports");
      const value = forScrapes.match(/- alert:/g)?.length;
      const firing = {
        expr: 'count(ALERTS{alertstate="firing"})',
        eval_time: "1h",
        exp_samples: [{ labels: "{}", value }],
      };
      const input_series = Object.entries(TROUBLE).map(([series, values]) => ({ series, values }));
      const tests = [{ interval: "1m", input_series, promql_expr_test: [firing, ...queries] }];
      await writeFile(join(directory, "test.yml"), JSON.stringify({ rule_files: [alerts], tests }));
      assert.is(promtool(["test", "rules", join(directory, "test.yml")]), "");
    }),
  );

  field.run();
}

/** The exit status is not checked, because it depends on this computer's watchdog. */
async function testsHardware({ directory, data }: MeteredSolo): Promise<void> {
  const out = join(directory, "selftest.json");
  const { stdout, stderr } = await edso("selftest", "--data", data, "--out", out, "--json");
  const { findings } = selftestView.parse(JSON.parse(stdout));
  assert.is(findings.find(({ check }) => check === "agent")?.code, "SELFTEST_NOT_SERVICE", stderr);
  const { measured } = selftestReport.parse(JSON.parse(await readFile(out, "utf8")));
  assert.is(measured["ports.0.errno"], null);
  assert.ok(Number(measured["meters.0.reads"]) > 0, JSON.stringify(measured));
}

async function watches({ directory, data, nextBlock }: MeteredSolo, agent: EdsoProcess): Promise<void> {
  const terminal = new Tmux(directory);
  try {
    await terminal.start([
      "sh",
      "-c",
      '"$@"; echo "ended with $?"; cat',
      "sh",
      process.execPath,
      PROGRAM,
      "top",
      "--data",
      data,
    ]);
    const [height] = /height \d+,/.exec(await terminal.shows(/height \d+,.*q quit/s)) ?? [];
    await nextBlock();
    await terminal.shows(new RegExp(`^(?!${height})height`, "m"));
    await terminal.type("w?");
    const [file = ""] = /edso-top-\S+/.exec(await terminal.shows(/this help.*wrote \S+txt/s)) ?? [];
    assert.match(await readFile(join(directory, file), "utf8"), /consumption +eastron-sdm630/);
    await agent.stop();
    await terminal.type("?");
    assert.not.match(await terminal.shows(/API_UNREACHABLE/), "height");
    await terminal.type("q");
    await terminal.shows(/^ended with 0$/);
  } finally {
    await terminal.stop();
  }
}

async function examinesStopped({ data }: MeteredSolo): Promise<void> {
  if (process.getuid?.() !== 0) return leaveOut("files of another user", "only root can make one");
  await chown(join(data, "ledger/CURRENT"), 1, 1);
  const { code, stdout } = await edso("doctor", "--data", data);
  assert.is(code, 69);
  assert.match(stdout, /ledger\/CURRENT.*DATA_OTHER_OWNER.*✔ keys.*AGENT_SILENT.*✔ meter.*- ledger/s);
}

/** Runs promtool and returns its error output, which is empty on success. */
function promtool(args: readonly string[], input = ""): string {
  const { status, stdout, stderr } = spawnSync("promtool", args, { input, encoding: "utf8" });
  return status === 0 ? "" : `${status}: ${stdout}${stderr}`;
}
