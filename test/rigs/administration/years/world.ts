/** Sets up one street, site or community with its people, its bank and its gateways, and runs commands on them. */

import { join } from "node:path";
import { PACKING } from "../../../../agent/adapters/records/packing.ts";
import { enrolledMember } from "../../../../agent/core/membership/enrolment.ts";
import type { ReaderTools } from "../../../../agent/ports/records.ts";
import type { CliRun, edso } from "../../../support/commands/cliWorld.ts";
import { memoryStore } from "../../../support/fakes/memoryStore.ts";
import { type Draw, drawFrom } from "../draw.ts";
import { Agents, type Gateway } from "./agents.ts";
import { Audit } from "./audit.ts";
import { Bank, type Payment } from "./bank.ts";
import { addDays, FIRST_DAY, INTERVAL_MS } from "./calendar.ts";
import type { Finding, Report } from "./findings.ts";
import { ADMIN, genesisOf, loadIdentity, sitePoints, writeGateway, writeKeys } from "./founding.ts";
import { Homes } from "./homes.ts";
import { Ledger, verify } from "./ledger.ts";
import type { Pending } from "./mistakes.ts";
import { Operator } from "./operator.ts";
import { MICRO_PER_CENT, Oracle, type Party } from "./oracle.ts";
import { drawPlan, type Feature, HOMES, type Kind, OFFICERS, type Plan } from "./plan.ts";

export type Options = {
  readonly kind: Kind;
  readonly months: number;
  readonly seed: number;
  readonly protocolVersion: number;
  readonly without: readonly Feature[];
  /** An empty directory for the gateways' files. */
  readonly directory: string;
  /** Runs a command. A test replaces it to plant a fault. */
  readonly edso: typeof edso;
  readonly onEvent: (name: string, detail: string) => void;
};

export type World = Options & {
  readonly draw: Draw;
  readonly mistakeDraw: Draw;
  readonly pending: Pending[];
  readonly plan: Plan;
  readonly parties: readonly Party[];
  readonly oracle: Oracle;
  readonly bank: Bank;
  readonly ledger: Ledger;
  /** Only a community has one. Its ledger and its agents stay idle. */
  readonly operator: Operator | null;
  readonly agents: Agents;
  readonly audit: Audit;
  readonly findings: Finding[];
  readonly report: Report;
  /** The first gateway is the one on which the accounts are kept. */
  gateways: readonly Gateway[];
  /** True from the restore of a street's accounts until their next bills. */
  isLastBillAsked?: boolean;
  today: string;
  /** The treasurer has imported the bank's entries before this day. */
  importedTo: string;
  /** The last day of the newest imported statement that has balances. */
  balancedUntil: string;
  /** A copy of a community's directory, and the payments that the bank knew of when it was made. */
  oldCopy: { readonly gateway: Gateway; readonly known: ReadonlySet<Payment> } | null;
  /** The periods of the billing runs so far. */
  readonly periods: { readonly from: string; readonly to: string }[];
  commands: number;
};

const TAX_STATUSES = ["private", "exempt", "taxable", "flat-rate", "reverse-charge"] as const;
const NAMES = "Abel Berg Cerny Dvorak Ernst Fiala Gruber Horak Imhof Janda Kral Lang Marek Novak".split(" ");

export async function createWorld(options: Options): Promise<World> {
  const { kind, seed, directory } = options;
  // Each part has its own random numbers, so that a change to edso's output alters as little of a seed as possible.
  const drawOf = (part: number) => drawFrom(4 * seed + part);
  const plan = drawPlan(drawOf(0), kind, options.months, options.without);
  const draw = drawOf(1);
  const findings = [] as Finding[];
  const parties = drawParties(draw, plan);
  const report: Report = (check, detail) => {
    findings.push({ date: world.today, check, detail });
    options.onEvent("finding", `${check}: ${detail}`);
  };
  const oracle = new Oracle(plan, parties);
  const bank = new Bank(drawOf(2), plan, parties, report);
  const genesis = await genesisOf(plan, seed, options.protocolVersion);
  const ledger = new Ledger(genesis, new Homes(drawOf(3), plan, oracle));
  const gateways: Gateway[] = [];
  for (const { body } of genesis.body.members.slice(0, OFFICERS)) {
    if (kind !== "community") await writeGateway(join(directory, body.name), body.name, genesis);
    gateways.push({ directory: join(directory, body.name), member: enrolledMember(body) });
  }
  await writeKeys(join(directory, ADMIN), ADMIN);
  for (const { member: gateway } of kind === "site" ? gateways : [])
    ledger.submit({ kind: "roster", change: { kind: "points", gateway, listed: sitePoints(), retired: [] } });
  const world: World = {
    ...options,
    draw,
    mistakeDraw: drawFrom(2 ** 31 - seed),
    pending: [],
    plan,
    parties,
    oracle,
    bank,
    ledger,
    findings,
    report,
    gateways,
    agents: new Agents(ledger, () => nowMsOf(world)),
    audit: new Audit(oracle, bank, report, { parties, firstNumber: plan.firstNumber }),
    today: FIRST_DAY,
    importedTo: FIRST_DAY,
    balancedUntil: "",
    oldCopy: null,
    periods: [],
    commands: 0,
    operator: kind === "community" ? new Operator() : null,
  };
  if (kind === "community") await command(world, ["community", "init", "--scheme", "cz"]);
  return world;
}

export function treasurerOf({ gateways }: World): Gateway {
  return gateways[0] as Gateway;
}

/** Returns the time of the commands. Each takes a second, because a SEPA file's message id contains the time. */
function nowMsOf({ operator, today, ledger, commands }: World): number {
  const morningMs = operator ? Date.parse(today) + INTERVAL_MS : ledger.nowMs;
  return morningMs + 1_000 * (commands % 10_000);
}

/** Runs a command on a gateway. */
export async function attempt(
  world: World,
  args: readonly string[],
  gateway = treasurerOf(world),
): Promise<CliRun> {
  world.commands += 1;
  const run = await world.edso(
    args.toSpliced(args.includes("--") ? args.indexOf("--") : args.length, 0, "--data", gateway.directory),
    {
      verify,
      loadIdentity,
      nowMs: () => nowMsOf(world),
      answers: "y",
      agentClient: () => world.agents.of(gateway),
      readerTools: async () => ({ packing: PACKING }) as ReaderTools,
      openStore: async () => memoryStore(),
    },
  );
  world.onEvent("command", `${world.today} edso ${args.join(" ")}\n${run.out}${run.error}`);
  return run;
}

/** Runs a command that must succeed. Returns null after reporting a failure. */
export async function command(
  world: World,
  args: readonly string[],
  gateway?: Gateway,
): Promise<CliRun | null> {
  const run = await attempt(world, args, gateway);
  if (run.exit === 0) return run;
  world.report("command", `edso ${args.join(" ")}: ${run.error.replace(/\s+/g, " ")}`);
  return null;
}

/** Returns the options with which a command signs as the GridAdmin. */
export function signing({ kind, directory }: World): readonly string[] {
  return [...(kind === "community" ? [] : ["--admin-keys", join(directory, ADMIN)]), "--yes"];
}

/** Returns everybody who will ever have an account, in the order of their numbers. */
function drawParties(draw: Draw, { events, kind, has, terms }: Plan): readonly Party[] {
  const hasTariffs = kind === "community" && has("tariffs");
  const hasStart = kind === "community" && has("start");
  const moves = events.filter((event) => event.kind === "move");
  const arrivals = [
    ...Array.from({ length: HOMES }, (_, home) => ({ home, from: FIRST_DAY })),
    ...moves.map(({ home, first, vacantDays }) => ({ home, from: addDays(first, vacantDays) })),
  ];
  return arrivals.map(({ home, from }, index) => ({
    account: `${index + 1}`.padStart(4, "0"),
    name: `${NAMES[Math.floor(index / NAMES.length) % NAMES.length]}a ${NAMES[index % NAMES.length]}`,
    home,
    from,
    to: moves.find((move) => move.home === home && move.first > from)?.first ?? null,
    hasMandate: draw.chance(0.6),
    taxStatus: hasTariffs ? (draw.one(TAX_STATUSES) ?? "private") : draw.chance(0.4) ? "taxable" : "private",
    isReduced: hasTariffs && draw.chance(0.5),
    opening: {
      currency: `${terms[0]?.currency}`,
      micro: hasStart && from === FIRST_DAY ? MICRO_PER_CENT * draw.whole(-5_000, 5_000) : 0,
    },
  }));
}
