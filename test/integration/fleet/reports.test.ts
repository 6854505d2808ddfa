/** Health reports travel through the guide's nginx into a real Prometheus, and `edso fleet` lists them. */

import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import https from "node:https";
import { createServer } from "node:net";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { setDefaultCACertificates } from "node:tls";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { remoteWrite } from "../../../agent/adapters/fleet/remoteWrite.ts";
import { reportsUrl } from "../../../agent/adapters/systemd/reportsUrl.ts";
import { queryPrometheus } from "../../../agent/app/fleet/queryPrometheus.ts";
import { sendRequest } from "../../../agent/base/httpRequest.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { withFleetServer } from "../../support/network/fleetServer.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";

const stopped = new AbortController().signal;
const WELL = {
  gateway: "oak-1",
  street: "oak",
  version: "0.6.0",
  faults: [],
  unsettledIntervals: 0,
  update: null,
};
const FULL = { code: "DISK_SPACE_LOW", severity: "error", part: "disk" };
const UNHEALTHY = { code: "UPDATE_UNHEALTHY", severity: "warning", part: "software" };

/** A server's time comes in whole seconds, so two reports of one gateway must be more than a second apart. */
async function nextSeconds() {
  const second = Math.floor(Date.now() / 1_000);
  await until("two seconds have begun", () => Date.now() >= (second + 2) * 1_000);
}

if (hasPrograms("health reports", "prometheus", "nginx", "openssl")) {
  test("the list has each gateway's newest report, with the worst first", () =>
    withFleetServer(async (server) => {
      const send = remoteWrite({ url: server.writeUrl, stopped });
      const listed = async () => (await edso(["fleet", server.readUrl])).out;
      assert.match(await listed(), "No gateway has reported in 14 days");

      const returned = { state: "returned", to: "0.6.1" };
      for (const report of [
        { ...WELL, faults: [FULL] },
        { ...WELL, gateway: "oak-2", faults: [UNHEALTHY], update: returned },
        { ...WELL, gateway: "oak-10", faults: [UNHEALTHY, FULL, FULL], unsettledIntervals: 7 },
        { ...WELL, street: "elm\u001b[2J" },
      ])
        assert.is(await send(report), null);
      await nextSeconds();
      assert.is(await send({ ...WELL, version: "0.6.1", update: { state: "updated", to: "0.6.1" } }), null);

      assert.equal(
        (await listed()).split("\n").map((line) => line.split(/ {2,}/)),
        [
          ["Gateways: 0 silent, 1 error, 1 warning, 2 ok"],
          ["gateway", "street", "state", "release", "last update", "unsettled", "faults"],
          ["oak-10", "oak", "error", "0.6.0", "-", "7", "DISK_SPACE_LOW UPDATE_UNHEALTHY"],
          ["oak-2", "oak", "warning", "0.6.0", "0.6.1 rolled back", "0", "UPDATE_UNHEALTHY"],
          ["oak-1", "elm\\u{1b}[2J", "ok", "0.6.0", "-", "0"],
          ["oak-1", "oak", "ok", "0.6.1", "0.6.1 installed", "0"],
          [""],
        ],
      );
      const { gateways } = JSON.parse(
        (await edso(["fleet", `${server.readUrl}/api/v1/write`, "--json"])).out,
      );
      assert.equal(gateways[1].update, returned);

      // The first request was the command's. After its first handshake, the gateway resumes its session.
      assert.equal(server.resumed().slice(1, 7), [false, true, true, true, true, true]);
    }));

  test("a report is dated by the server's clock, because the gateway's may be wrong, and an old one is silence", () =>
    withFleetServer(async ({ certificate, writeUrl, readUrl }) => {
      const serverMs = Math.floor(Date.now() / 1_000 - 13 * 60) * 1_000;
      const keys = {
        cert: readFileSync(certificate),
        key: readFileSync(join(certificate, "../privkey.pem")),
      };
      const dated = https.createServer(keys, async (request, response) => {
        const passedOn = await sendRequest(writeUrl, { body: await buffer(request) });
        response.writeHead(passedOn.resume().statusCode, { date: new Date(serverMs).toUTCString() }).end();
      });
      await once(dated.listen(0, "127.0.0.1"), "listening");
      const beganMs = performance.now();
      const failure = await remoteWrite({ url: `https://127.0.0.1:${dated.address().port}`, stopped })(WELL);
      const tookMs = performance.now() - beganMs;
      dated.close();

      const [{ value }] = await queryPrometheus(
        new URL(readUrl),
        "last_over_time(edso_report_timestamp_seconds[1h])",
      );
      assert.is(failure, null);
      assert.ok(value * 1_000 >= serverMs && value * 1_000 <= serverMs + tookMs + 1);
      assert.match((await edso(["fleet", readUrl])).out, /^oak-1 +oak +silent for \d+ min +0.6.0 +- +-$/m);
    }));

  test("the gateways' login can only write, and a wrong one is named without its password", () =>
    withFleetServer(async ({ writeUrl, readUrl }) => {
      for (const path of [
        "/",
        "/federate",
        "/api/v1/series",
        "/api/v1/read",
        "/api/v1/write/..%2Fquery?query=1",
      ])
        for (const body of [undefined, ""]) {
          const response = await sendRequest(writeUrl.replace("/api/v1/write", path), { body });
          assert.is(response.resume().statusCode, 401, path);
        }

      const { error } = await edso(["fleet", writeUrl]);
      assert.match(error, /HTTP status 401.*FLEET_REFUSED/s);
      assert.not.match(error, new URL(writeUrl).password);
      assert.equal(await remoteWrite({ url: `${readUrl}/api/v1/write`, stopped })(WELL), {
        code: "REPORTS_REFUSED",
        why: "the server answered with HTTP status 401",
      });

      setDefaultCACertificates([]);
      assert.match((await remoteWrite({ url: writeUrl, stopped })(WELL)).why, "SELF_SIGNED");
    }));
}

test("a package's address counts until its installer's keys are removed", () =>
  withTemporaryDirectory(async (root) => {
    const hosts = [];
    for (const file of [
      "usr/lib/edso/update-url",
      "usr/lib/edso/reports-url",
      "etc/edso/update-keys/removed.pub",
    ]) {
      mkdirSync(join(root, file, ".."), { recursive: true });
      writeFileSync(join(root, file), "https://gateways:secret@fleet.test/api/v1/write\n");
      hosts.push((await reportsUrl(root))?.host);
    }
    assert.equal(hosts, [undefined, "fleet.test", undefined]);
  }));

test("a server that is down or never answers ends a report, and the list names it", async () => {
  const silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const url = `https://127.0.0.1:${silent.address().port}/api/v1/write`;
  const late = await remoteWrite({ url, stopped, timeoutMs: 50 })(WELL);
  await once(silent.close(), "close");

  assert.equal(late, { code: "REPORTS_UNREACHABLE", why: "the server did not answer in time" });
  assert.match((await remoteWrite({ url, stopped })(WELL)).why, "ECONNREFUSED");
  assert.match((await edso(["fleet", url])).error, /ECONNREFUSED.*FLEET_UNREACHABLE/s);
  assert.match((await edso(["fleet", "localhost:9090"])).error, "CLI_USAGE");
});

test.run();
