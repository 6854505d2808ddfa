/**
 * Four households from `edso init` found a street with only their setup codes. They then elect a DSO, agree on blocks
 * and settle.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../agent/core/units.ts";
import { type HouseholdPlan, planStreet } from "../../agent/demo/street/street.ts";
import { FIRST_HOUR } from "../../agent/input/timeLapse.ts";
import { startPlannedLine } from "../../drivers/simulator/plannedLine.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { type EdsoProcess, startGateway } from "../support/processes/edsoProcess.ts";
import { Board, initGateway, startPage, type WaitingGateway } from "../support/web/foundingStreet.ts";

const test = suite("a street founded by codes");
const HOMES = 4;

test.before(buildProgram);

test("commits blocks on all four gateways", () =>
  withTemporaryDirectory(async (parent) => {
    const ports = await freePorts(HOMES);
    const plans = planStreet(HOMES, "founded");
    const lines = await Promise.all(plans.map(startLine));
    const board = new Board();
    const pages: WaitingGateway[] = [];
    const agents: EdsoProcess[] = [];
    try {
      for (const [index, { name, meters }] of plans.entries()) {
        const specs = meters.map(({ role, definition, unitId, serial, fuel }) =>
          [role, definition, unitId, serial, ...(fuel === null ? [] : [fuel])].join(":"),
        );
        const { path: line = "" } = lines[index] ?? {};
        const household = { port: ports[index] ?? 0, line, meters: specs, hasJournal: true };
        pages.push(await startPage(board, await initGateway(parent, name, household)));
      }
      const [founder, ...others] = pages;
      if (founder === undefined) throw new Error("no gateway");
      const { founding } = founder.running;
      for (const neighbour of others)
        await founding.confirm(neighbour.name, await neighbour.code(), "lindenweg");
      const terms = { microgridId: "lindenweg", mode: "islanded", intervalSeconds: 5 } as const;
      await founding.createStreet(terms, "kettle orbit velvet sandal");
      for (const { directory } of pages) agents.push(startGateway(directory));
      await Promise.all(agents.map((agent) => agent.logged("block.committed", 1)));
      const heads = agents.map((agent) => agent.named("block.committed")[0]?.head);
      assert.type(heads[0], "string");
      assert.equal(heads, Array(HOMES).fill(heads[0]));
      const blocks = () => agents[0]?.named("block.committed") ?? [];
      await until("every household's energy is in a block", () =>
        blocks().some(({ missing }) => missing === 0),
      );
    } finally {
      for (const agent of agents) await agent.stop();
      for (const page of pages) await page.stop();
      for (const line of lines) await line.stop();
    }
  }));

function startLine({ meters }: HouseholdPlan) {
  const startedAtMs = unixMs(Date.now());
  const plan = { baudRate: 9600, meters, timeLapse: 1, startedAtMs, startMinute: FIRST_HOUR * 60 };
  return startPlannedLine(plan, () => unixMs(Date.now()));
}

test.run();
