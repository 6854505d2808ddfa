/**
 * Four households from `edso init` found a street with only their setup codes. They then elect a DSO, agree on blocks
 * and settle.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { height } from "../../agent/core/units.ts";
import { type HouseholdPlan, planStreet } from "../../agent/demo/street/street.ts";
import { freePorts } from "../support/base/freePorts.ts";
import { liveClock } from "../support/base/liveClock.ts";
import { SteppedMeters, waitLongerForMeters } from "../support/devices/steppedMeters.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { type GatewayProcess, startGateway } from "../support/processes/edsoProcess.ts";
import { agentAt, nextBlock } from "../support/processes/nextBlock.ts";
import { withSteppedDirectory } from "../support/processes/steppedClock.ts";
import { Board, initGateway, startPage, type WaitingGateway } from "../support/web/foundingStreet.ts";

const test = suite("a street founded by codes");
const HOMES = 4;

test.before(buildProgram);

test("commits blocks on all four gateways, with the energy that their meters have counted", () =>
  withSteppedDirectory(async (clock, parent) => {
    const plans = planStreet(HOMES, "founded");
    const buses = await Promise.all(plans.map(startMeters));
    const pages: WaitingGateway[] = [];
    const agents: GatewayProcess[] = [];
    try {
      const board = new Board();
      const ports = await freePorts(HOMES);
      for (const [at, plan] of plans.entries()) {
        const directory = await initHome(parent, plan, ports[at]!, buses[at]!.line.path);
        pages.push(await startPage(board, directory, { clock: { ...liveClock, nowMs: clock.nowMs } }));
      }
      await foundStreet(pages);
      for (const { directory } of pages) agents.push(startGateway(directory));
      await nextBlock(clock, agents);
      for (const [at, { meters }] of plans.entries())
        buses[at]!.add(meters.find(({ role }) => role === "consumption")!.unitId, { importWh: usedWh(at) });
      assert.is(await nextBlock(clock, agents), 1);

      const blocks = await Promise.all(agents.map((agent) => agent.logged("block.committed")));
      assert.type(blocks[0]?.head, "string");
      assert.equal(
        blocks.map(({ head, missing }) => [head, missing]),
        Array(HOMES).fill([blocks[0]?.head, 0]),
      );
      const [interval] = (await agentAt(agents[0]!.directory).intervals(height(1))) ?? [];
      assert.equal(
        Object.fromEntries(interval?.members.map(({ name, consumedWh }) => [name, consumedWh]) ?? []),
        Object.fromEntries(plans.map(({ name }, at) => [name, usedWh(at)])),
      );
    } finally {
      await Promise.all(agents.map((agent) => agent.stop()));
      for (const page of pages) await page.stop();
      for (const { line } of buses) await line.stop();
    }
  }));

test.run();

function usedWh(home: number): number {
  return 125 * (home + 1);
}

function startMeters({ meters }: HouseholdPlan): Promise<SteppedMeters> {
  return SteppedMeters.start(
    meters.map(({ unitId, definition, serial }) => ({ unitId, definition, serial: Number(serial) })),
  );
}

async function initHome(parent: string, plan: HouseholdPlan, port: number, line: string): Promise<string> {
  const meters = plan.meters.map(({ role, definition, unitId, serial, fuel }) =>
    [role, definition, unitId, serial, ...(fuel === null ? [] : [fuel])].join(":"),
  );
  const directory = await initGateway(parent, plan.name, { port, line, meters, hasJournal: true });
  await waitLongerForMeters(directory);
  return directory;
}

async function foundStreet([founder, ...others]: readonly WaitingGateway[]): Promise<void> {
  const { founding } = founder!.running;
  for (const neighbour of others) await founding.confirm(neighbour.name, await neighbour.code(), "lindenweg");
  const terms = { microgridId: "lindenweg", mode: "islanded", intervalSeconds: 900 } as const;
  await founding.createStreet(terms, "kettle orbit velvet sandal");
}
