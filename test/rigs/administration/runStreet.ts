/** Administers one street at random, lets it settle, and returns what the model found. */

import { rm } from "node:fs/promises";
import type { ChangeView } from "../../../agent/api/changes.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import type { Database } from "../../../agent/region/database/database.ts";
import { cheapDirectory } from "../rig.ts";
import { delegationScenario } from "./delegation.ts";
import { type Draw, drawFrom } from "./draw.ts";
import type { AdminGateway } from "./gateway.ts";
import { INCIDENTS, outageUntilSnapshot, SITE_INCIDENTS } from "./incidents.ts";
import { type Finding, isUnderWay, Model, NO_ANSWER, type Told } from "./model.ts";
import { OPERATIONS, type Operation, type Setting, type User } from "./operations.ts";
import type { Steering } from "./region.ts";
import { restoreScenario } from "./restore.ts";
import type { Scenario } from "./scenario.ts";
import { SITE_OPERATIONS, SITE_SETUP } from "./site.ts";
import { Street, type StreetPlan } from "./street.ts";
import { treasurerScenario } from "./treasurer/treasurerScenario.ts";
import { withWebUis } from "./webUi.ts";

export type StreetRun = {
  /** The default is `street`. */
  readonly kind?: StreetPlan["kind"];
  /** The migrated database that the kinds `region` and `delegation` need. */
  readonly database?: Database | undefined;
  readonly seed: number;
  readonly operations: number;
  readonly protocolVersion: number;
  /** Operations that must succeed at the first gateway, within one interval, before the random ones. */
  readonly script?: readonly Operation["run"][];
  /** Steps to take next: `GATEWAY: OPERATION`, the name of an incident, or a number of intervals to wait. */
  readonly steps?: readonly (string | number)[];
  /** Limits the run to the first rows of its table of operations. */
  readonly rows?: number;
  /** Plants a fault in the stored changes. */
  readonly wrapChanges?: (store: ChangeStore) => ChangeStore;
  /** Receives each operation, incident and outcome, as a name that can be counted and its details. */
  readonly onEvent?: (name: string, detail: string) => void;
};

type Session = Setting & { readonly scenario: Scenario };

/** A repaired street that settles no waiting change for this many intervals never will. */
const PATIENCE_INTERVALS = 40;
/** After the last outcome, a refused change has this many intervals in which it could wrongly reach a block. */
const LAST_INTERVALS = 3;

/** Runs one street. */
export async function runStreet(run: StreetRun): Promise<readonly Finding[]> {
  const { seed, database, wrapChanges, onEvent } = run;
  const draw = drawFrom(seed);
  const model = new Model();
  const plan = drawPlan(draw, run);
  const street = new Street(await cheapDirectory("administration"), plan, wrapChanges);
  const { clock, gateways } = street.memory;
  const tell = (name: string, detail = "") =>
    onEvent?.(name, `${detail} (${clock.monotonicMs()} ms, block ${street.longestChain().blocks.length})`);
  try {
    tell("street", JSON.stringify(plan));
    const steering = database && (await (await import("./region.ts")).joinRegion(database, street, model));
    const papers = { payments: [], bankFiles: [], flats: [], signedFiles: [] };
    await street.start();
    await withWebUis(
      street.memory,
      street.admins.slice(0, plan.kind === "treasurer" ? 3 : 1),
      async (uis) => {
        const setting = { street, plan, uis, draw, model, tell, papers };
        const whole = await scenarioOf(setting, steering);
        const scenario = { ...whole, operations: whole.operations.slice(0, run.rows) };
        await administer({ ...setting, scenario }, run);
      },
    );
  } catch (error) {
    model.report("exception", error instanceof Error ? `${error.stack}` : String(error));
  } finally {
    await street.cutPower(street.running);
    await rm(street.root, { recursive: true, maxRetries: 3 });
  }
  for (const { name, faults } of gateways)
    for (const fault of faults) model.report("exception", `${name}: ${fault}`);
  return model.findings;
}

/** The regional service is loaded only for the kinds that need it. */
async function scenarioOf(setting: Setting, steering: Steering | undefined): Promise<Scenario> {
  const { kind } = setting.plan;
  if (steering && kind === "delegation") return delegationScenario(setting, steering);
  if (steering) return (await import("./region.ts")).regionScenario(setting, steering);
  if (kind === "site") return { operations: SITE_OPERATIONS, incidents: SITE_INCIDENTS, setup: SITE_SETUP };
  if (kind === "treasurer") return treasurerScenario(setting);
  if (kind === "restore") return restoreScenario(setting);
  return { operations: OPERATIONS, incidents: INCIDENTS };
}

function drawPlan(draw: Draw, { kind = "street", protocolVersion }: StreetRun): StreetPlan {
  const fixed = { kind, protocolVersion, hasMemberVoting: false, mayUpgrade: false };
  if (kind === "site") return { ...fixed, founders: 1, administrators: draw.whole(1, 2) };
  if (kind === "snapshot") return { ...fixed, founders: 4, administrators: 2 };
  if (kind === "treasurer") return { ...fixed, founders: 4, administrators: 2, members: 2 };
  if (kind === "restore") {
    const founders = draw.one([1, 1, 1, 2, 4]) ?? 1;
    return { ...fixed, founders, administrators: Math.min(founders, 2) };
  }
  const founders = draw.one([1, 2, 3, 4, 4, 4]) ?? 1;
  const administrators = founders > 1 && draw.chance(0.8) ? 2 : 1;
  return {
    kind,
    founders,
    administrators,
    protocolVersion,
    hasMemberVoting: draw.chance(0.3),
    mayUpgrade: draw.chance(0.3),
  };
}

async function administer(
  session: Session,
  { operations, script = [], steps = [] }: StreetRun,
): Promise<void> {
  const { street, plan, scenario } = session;
  const [gateway] = street.admins;
  const mustSucceed = async (run: Operation["run"], intervals: number) => {
    const told = await run(userAt(session, gateway));
    if (told?.error) throw new Error(`${told.labels} failed with ${told.error}`);
    if (told !== null) await note(session, gateway, told);
    await street.pass(intervals);
  };
  for (const run of scenario.setup ?? []) await mustSucceed(run, LAST_INTERVALS);
  for (const run of script) await mustSucceed(run, 0.001);
  for (const one of steps) await takeStep(session, one);
  for (let done = 0; done < operations; done += 1) {
    if (plan.kind === "snapshot" && done === Math.floor(operations / 3)) await missSnapshot(session);
    while (!(await step(session)));
  }
  await settle(session);
}

async function takeStep(session: Session, step: string | number): Promise<void> {
  const { street, draw, scenario } = session;
  const incident = scenario.incidents.find(({ name }) => name === step);
  if (typeof step === "number") await street.pass(step);
  else if (incident !== undefined) await incident.run(street, draw);
  else {
    const [place, wanted] = step.split(": ");
    const gateway = street.admins.find(({ name }) => name === place);
    const operation = scenario.operations.find(({ name }) => name === wanted);
    if (gateway === undefined || operation === undefined) throw new Error(`no step ${step}`);
    await perform(session, gateway, operation);
  }
  await scenario.observe?.();
}

/** Switches the second gateway off with changes waiting, until it needs a snapshot. */
async function missSnapshot(session: Session): Promise<void> {
  const { street } = session;
  await street.repair();
  for (const gateway of [...street.admins, ...street.admins]) while (!(await operate(session, gateway)));
  await outageUntilSnapshot(street, "dep2");
}

/** Causes an incident or tries an operation, and returns true if it performed an operation. */
async function step(session: Session): Promise<boolean> {
  const { street, draw, scenario, tell } = session;
  const gateway = draw.one(street.admins.filter(({ name }) => street.running.has(name)));
  if (gateway !== undefined && draw.chance(scenario.operationShare ?? 0.75)) return operate(session, gateway);
  const { name, run } = draw.row(scenario.incidents);
  await run(street, draw);
  await street.pass(0);
  tell(`incident: ${name}`, `running: ${[...street.running]}`);
  await scenario.observe?.();
  if (draw.chance(0.2)) await readReports(session);
  return false;
}

async function operate(session: Session, gateway: AdminGateway): Promise<boolean> {
  const { draw, scenario } = session;
  const operation = draw.row(scenario.operations);
  if (draw.chance(0.03)) gateway.powerFailure = draw.chance(0.5) ? "before-write" : "after-write";
  return perform(session, gateway, operation);
}

/** Returns false if the operation does not apply now. */
async function perform(session: Session, gateway: AdminGateway, { name, run }: Operation): Promise<boolean> {
  const { street, tell } = session;
  const answer = await run(userAt(session, gateway));
  const isInterrupted = gateway.powerFailure === "happened";
  if (isInterrupted) await street.cutPower([gateway.name]);
  gateway.powerFailure = null;
  await street.switchOn([gateway.name]);
  if (answer === null) return false;
  const told = isInterrupted ? { ...answer, error: NO_ANSWER } : answer;
  await street.memory.clock.advance(1);
  tell(`operation: ${name}: ${told.error ?? "ok"}`, `${gateway.name}: ${told.labels.join(", ")}`);
  await note(session, gateway, told);
  return true;
}

function userAt(session: Session, gateway: AdminGateway): User {
  return { ...session, gateway, ui: session.uis.get(gateway.name) ?? null };
}

async function note({ model, scenario }: Session, gateway: AdminGateway, told: Told): Promise<void> {
  if (scenario.discardsChanges) model.checkError(told);
  else model.note(gateway.name, told, (await gateway.api.changes()).changes);
}

/** Reads `edso changes` and `edso status` on each running gateway, and the scenario's own reports. */
async function readReports({ street, model, scenario }: Session): Promise<void> {
  await scenario.readReports?.();
  if (scenario.discardsChanges) return;
  for (const gateway of street.admins.filter(({ name }) => street.running.has(name))) {
    const changes = (await gateway.edso("changes")).json().changes as ChangeView[];
    model.note(gateway.name, { labels: [], error: null }, changes);
    const { notices = [], ledger } = (await gateway.edso("status")).json() as StatusView;
    if (ledger.base > 0) model.withoutOldBlocks.add(gateway.name);
    model.checkNotices(
      gateway.name,
      notices.map(({ code }) => code),
    );
  }
}

async function settle(session: Session): Promise<void> {
  const { street, plan, model, scenario, tell } = session;
  const waiting = () =>
    model.listed.filter(({ view }) => view.state === "waiting").length +
    [...model.deployed.values()].filter(isUnderWay).length;
  await street.repair();
  for (let idle = 0; idle < PATIENCE_INTERVALS;) {
    const before = waiting();
    await street.pass(LAST_INTERVALS);
    await readReports(session);
    if (before === 0) break;
    idle = waiting() < before ? 0 : idle + LAST_INTERVALS;
  }
  await scenario.observe?.();
  await scenario.finish?.();
  if (scenario.discardsChanges) return;
  model.checkBlocks(
    street.wholeChain().blocks,
    plan.kind !== "site" && plan.protocolVersion >= SINCE.treasurer,
  );
  for (const [label, state] of model.deployed) tell(`deployment: ${state}`, label);
  for (const name of model.withoutOldBlocks) tell("snapshot", name);
  for (const { gateway, labels, view } of model.listed)
    tell(
      `change: ${view.code ?? view.state}`,
      `${gateway}: ${labels}, number ${view.sequence}, in block ${view.height}`,
    );
}
