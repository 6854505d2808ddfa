/** A meter that counts a tenth leads to a warning on the treasurer's gateway, in a street of real gateways. */
import { writeFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../agent/api/printed/bills.ts";
import { mismatchReportsFile } from "../../agent/config/stored/mismatchReportsFile.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { modbusServer, withServer } from "../support/base/loopbackServer.ts";
import { withCommandStreet } from "../support/processes/commandStreet.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";

const HOMES = ["oak-1", "oak-2"];
const INTERVAL_S = 3;
const POWER_W = 3_000;
/** The street's meters run this many times as fast as the clock. */
const TIME_LAPSE = 900 / INTERVAL_S;
const DEFINITION = `id: acme-m1
maker: Acme
model: M1
wordOrder: most-significant-first
serial: { baudRate: 9600, parity: none, unitId: 1, source: test }
timing: { thinkTimeMs: 0, gapMs: 0, source: test }
defaults: { table: input, type: u32, source: test }
registers:
  - { quantity: activePower, address: 0 }
  - { quantity: activeEnergyImport, address: 2, toUnit: 1 }
  - { quantity: activeEnergyExport, address: 4, toUnit: 1 }
`;

test.before(buildProgram);

test("the treasurer's restarted gateway warns of another home's meter while that home's gateway is off", () =>
  withServer(meterThatCountsATenth(), (meter) =>
    withCommandStreet(INTERVAL_S, async (street) => {
      await street.enrol("oak-1");
      await writeFile(street.path("acme.yaml"), DEFINITION);
      const address = `/ip4/127.0.0.1/tcp/${await freePorts(1)}`;
      await street.run(
        `init --name oak-2 --street street --data ~/oak-2 --line tcp://${meter} --meter grid:~/acme.yaml:1:7 --listen ${address} --address ${address}`,
      );
      await street.found(HOMES);
      await Promise.all(HOMES.map((name) => street.start(name)));
      const kept = mismatchReportsFile(street.path("oak-1"));
      const last = await street.until("oak-1", async (agent) => {
        const from = kept.read()?.reports[0]?.periods[0]?.from;
        const { lastInterval } = (await agent.status()).ledger;
        return from !== undefined && (lastInterval ?? 0) > from && lastInterval;
      });
      await Promise.all(HOMES.map((name) => street.end(name, "SIGKILL")));

      await street.start("oak-1");
      await writeFile(street.path("oak-1", "bill.yaml"), "issuer: Oak Road\ncurrency: EUR\ntimeZone: UTC\n");
      const to = new Date((last + 1) * INTERVAL_S * 1_000).toISOString().replace(".000", "");
      const printed = await street.run(
        `bill --all --from 2020-01-01 --to ${to} --draft --json --data ~/oak-1`,
      );
      const { doubts = [], bills } = JSON.parse(printed) as BillsView;
      const decided = bills.flatMap(({ bill }) => bill.doubts ?? []);
      const [doubt, ...others] = [...doubts, ...decided].filter(({ cause }) => cause === "scale");
      assert.equal(others, []);
      assert.ok(Math.abs((doubt?.factor ?? 0) - 0.1) < 0.03, `${doubt?.factor}`);
    }),
  ));

test.run();

function meterThatCountsATenth(): ReturnType<typeof modbusServer> {
  const startMs = Date.now();
  return modbusServer(({ address, count }) => {
    const importWh = 1_000 + Math.floor((POWER_W * TIME_LAPSE * (Date.now() - startMs)) / 3_600_000 / 10);
    const words = [POWER_W, importWh, 1_000].flatMap((value) => [value >>> 16, value & 0xffff]);
    return words.slice(address, address + count);
  });
}
