/** Administers one street at random, lets it settle, and returns what the model found. */
import { rm } from "node:fs/promises";
import type { ChangeView } from "../../../agent/api/changes.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import type { ChangeStore } from "../../../agent/ports/changeStore.ts";
import { cheapDirectory } from "../rig.ts";
import { type Draw, drawFrom } from "./draw.ts";
import type { AdminGateway } from "./gateway.ts";
import { INCIDENTS } from "./incidents.ts";
import { type Finding, Model, NO_ANSWER } from "./model.ts";
import { OPERATIONS, type User } from "./operations.ts";
import { Street, type StreetPlan } from "./street.ts";
import { withWebUi } from "./webUi.ts";

export type StreetRun = {
  readonly seed: number;
  readonly operations: number;
  readonly protocolVersion: number;
  /** Plants a fault in the stored changes. */
  readonly wrapChanges?: (store: ChangeStore) => ChangeStore;
  /** Receives each operation, incident and outcome, as a name that can be counted and its details. */
  readonly onEvent?: (name: string, detail: string) => void;
};

type Session = Omit<User, "gateway"> & { readonly tell: (name: string, detail?: string) => void };

/** A repaired street that settles no waiting change for this many intervals never will. */
const PATIENCE_INTERVALS = 40;
/** After the last outcome, a refused change has this many intervals in which it could wrongly reach a block. */
const LAST_INTERVALS = 3;

/** Runs one street. It replaces `Date.now` meanwhile, because commands take the date from there. */
export async function runStreet(run: StreetRun): Promise<readonly Finding[]> {
  const { seed, operations, protocolVersion, wrapChanges, onEvent } = run;
  const [draw, model, realNow] = [drawFrom(seed), new Model(), Date.now];
  const plan = drawPlan(draw, protocolVersion);
  const street = new Street(await cheapDirectory("administration"), plan, wrapChanges);
  const { clock, gateways } = street.memory;
  const tell = (name: string, detail = "") =>
    onEvent?.(name, `${detail} (${clock.monotonicMs()} ms, block ${street.longestChain().blocks.length})`);
  Date.now = () => clock.nowMs();
  try {
    tell("street", JSON.stringify(plan));
    await street.start();
    await withWebUi(street.memory, street.admins[0], async (ui) => {
      const session = {
        street,
        plan,
        ui,
        draw,
        model,
        tell,
        papers: { payments: [], bankFiles: [], signedFiles: [] },
      };
      for (let done = 0; done < operations; ) if (await step(session)) done += 1;
      await settle(session);
    });
  } catch (error) {
    model.report("exception", error instanceof Error ? `${error.stack}` : String(error));
  } finally {
    Date.now = realNow;
    await street.cutPower(street.running);
    await rm(street.root, { recursive: true, maxRetries: 3 });
  }
  for (const { name, faults } of gateways)
    for (const fault of faults) model.report("exception", `${name}: ${fault}`);
  return model.findings;
}

function drawPlan(draw: Draw, protocolVersion: number): StreetPlan {
  const founders = draw.one([1, 2, 3, 4, 4, 4]) ?? 1;
  const administrators = founders > 1 && draw.chance(0.8) ? 2 : 1;
  return {
    founders,
    administrators,
    protocolVersion,
    hasMemberVoting: draw.chance(0.3),
    mayUpgrade: draw.chance(0.3),
  };
}

/** Causes an incident or tries an operation, and returns true if it performed an operation. */
async function step(session: Session): Promise<boolean> {
  const { street, draw, tell } = session;
  const gateway = draw.one(street.admins.filter(({ name }) => street.running.has(name)));
  if (gateway !== undefined && draw.chance(0.75)) return operate(session, gateway);
  const { name, run } = draw.row(INCIDENTS);
  await run(street, draw);
  await street.pass(0);
  tell(`incident: ${name}`, `running: ${[...street.running]}`);
  if (draw.chance(0.2)) await readReports(session);
  return false;
}

async function operate(session: Session, gateway: AdminGateway): Promise<boolean> {
  const { street, draw, model, tell } = session;
  const { name, run } = draw.row(OPERATIONS);
  if (draw.chance(0.03)) gateway.powerFailure = draw.chance(0.5) ? "before-write" : "after-write";
  const answer = await run({ ...session, gateway, ui: gateway === street.admins[0] ? session.ui : null });
  const isInterrupted = gateway.powerFailure === "happened";
  if (isInterrupted) await street.cutPower([gateway.name]);
  gateway.powerFailure = null;
  await street.switchOn([gateway.name]);
  if (answer === null) return false;
  const told = isInterrupted ? { ...answer, error: NO_ANSWER } : answer;
  await street.memory.clock.advance(1);
  tell(`operation: ${name}: ${told.error ?? "ok"}`, `${gateway.name}: ${told.labels.join(", ")}`);
  model.note(gateway.name, told, (await gateway.api.changes()).changes);
  return true;
}

/** Reads `edso changes` and `edso status` on each running gateway. */
async function readReports({ street, model }: Session): Promise<void> {
  for (const gateway of street.admins.filter(({ name }) => street.running.has(name))) {
    const changes = (await gateway.edso("changes")).json().changes as ChangeView[];
    model.note(gateway.name, { labels: [], error: null }, changes);
    const { notices = [] } = (await gateway.edso("status")).json() as StatusView;
    model.checkNotices(
      gateway.name,
      notices.map(({ code }) => code),
    );
  }
}

async function settle(session: Session): Promise<void> {
  const { street, model, tell } = session;
  const waiting = () => model.listed.filter(({ view }) => view.state === "waiting").length;
  await street.repair();
  for (let idle = 0; idle < PATIENCE_INTERVALS; ) {
    const before = waiting();
    await street.pass(LAST_INTERVALS);
    await readReports(session);
    if (before === 0) break;
    idle = waiting() < before ? 0 : idle + LAST_INTERVALS;
  }
  model.checkBlocks(street.longestChain().blocks);
  for (const { gateway, label, view } of model.listed)
    tell(
      `change: ${view.code ?? view.state}`,
      `${gateway}: ${label}, number ${view.sequence}, in block ${view.height}`,
    );
}
