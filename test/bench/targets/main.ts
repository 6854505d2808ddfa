/** `npm run bench` measures the performance targets. A missed target fails nothing; a measurement that breaks does. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism, cpus, loadavg } from "node:os";
import { join, resolve } from "node:path";
import { NODE_VERSION } from "../../../deploy/deb/architectures.ts";
import { buildProgram, PROGRAM, removeProgram } from "../../rigs/chaos/program.ts";
import { oneOf, parseFlags, runRig, UsageError } from "../../rigs/rig.ts";
import { withPart } from "../report.ts";
import { measureBills } from "./bills.ts";
import { measureComputed } from "./bundled.ts";
import { measureBus, measurePage } from "./busAndPage.ts";
import { measureCard } from "./card.ts";
import { measureEstimate } from "./estimate.ts";
import { type Figure, type Run, type Size, TARGETS, type Target } from "./figure.ts";
import { measureHomeApart } from "./homeProcess.ts";
import { measureIdleGateway } from "./idleGateway.ts";
import { measureIdleMinute } from "./idleMinute.ts";
import { measureBackup, measureNewCard, measureProof } from "./ledgerReads.ts";
import { measurePayments } from "./payments.ts";
import { measureQuestions, QUESTIONS } from "./questions.ts";
import { measureFirstVisit, measureTenant } from "./siteAccounts.ts";
import { measureRecalls } from "./slowBoards.ts";
import { measureStart } from "./start.ts";
import { measureStoppedSite } from "./stoppedSite.ts";
import { measureCrowd, measureTraffic } from "./street.ts";
import { MARKS, merged, moved, pageTable, targetTable, withEarlier } from "./table.ts";

const STORED = join(import.meta.dirname, "stored.json");
const PAGE = resolve(import.meta.dirname, "../../../BENCHMARKS.md");
/** These targets are bundled separately. */
const COMPUTED: readonly Target[] = ["round", "growth", "sizes"];

type Measure = readonly [
  ids: readonly Target[],
  measure: (run: Run, wanted: readonly Target[]) => Promise<readonly Figure[]>,
  /**
   * A measurement that `waits` for real quarter hours runs beside the others. One that `compares` runs the earlier
   * release itself, at the same time as the program.
   */
  kind?: "waits" | "compares",
];

const MEASURES: readonly Measure[] = [
  [["home-card", "home-memory"], measureHomeApart, "waits"],
  [["first-visit"], measureFirstVisit],
  [["tenant"], measureTenant],
  [["stopped-site"], measureStoppedSite],
  [["backup"], measureBackup],
  [["new-card"], measureNewCard],
  [["proof"], measureProof],
  [["estimate"], measureEstimate],
  [["bills"], measureBills],
  [["payments"], measurePayments],
  [["start"], measureStart],
  [QUESTIONS, measureQuestions],
  ...COMPUTED.map((id): Measure => [[id], (run) => measureComputed(id, run)]),
  [["memory", "wake-ups"], measureIdleGateway],
  [["idle", "idle-auto", "idle-crowd"], measureIdleMinute, "compares"],
  [["recalls"], measureRecalls],
  [["card"], measureCard],
  [["traffic"], measureTraffic],
  [["bus"], measureBus],
  [["crowd"], measureCrowd],
  [["page"], measurePage],
];

process.exitCode = await runRig({
  name: "bench",
  usage: `npm run bench -- [--quick | --smoke] [--only NAME,NAME] [--program CHECKOUT/dist/edso.js]
  [--against CHECKOUT/dist/edso.js] [--store]
--against also measures an earlier release, in the same run
--only takes ${TARGETS.join(", ")}
--store writes the figures to BENCHMARKS.md
--smoke runs each measurement at its smallest size, only to show that it works`,
  read,
  run,
});

function read(args: readonly string[]) {
  const flag = { type: "boolean", default: false } as const;
  const options = {
    quick: flag,
    smoke: flag,
    store: flag,
    only: { type: "string" },
    program: { type: "string" },
    against: { type: "string" },
  } as const;
  const { quick, smoke, store, only, program, against } = parseFlags({ args: [...args], options }).values;
  if (store && (quick || smoke || program !== undefined))
    throw new UsageError("the figures of --quick, --smoke and --program are not stored");
  if (store && Number.parseInt(process.versions.node, 10) !== Number.parseInt(NODE_VERSION, 10))
    throw new UsageError(
      `the stored figures are for Node ${NODE_VERSION}, and this is Node ${process.versions.node}`,
    );
  for (const path of [program, against])
    if (path !== undefined && !existsSync(path)) throw new UsageError(`there is no ${path}`);
  const size: Size = smoke ? "smoke" : quick ? "quick" : "whole";
  return {
    size,
    store,
    program,
    against,
    only: only?.split(",").map((id) => oneOf("only", id, TARGETS)) ?? TARGETS,
  };
}

async function run({ size, store, program, against, only }: ReturnType<typeof read>): Promise<number> {
  if (program === undefined && only.some((id) => !COMPUTED.includes(id) && id !== "recalls"))
    await buildProgram();
  const own = resolve(program ?? PROGRAM);
  const given = { size, program: own, oldestProgram: resolve(against ?? own), tell: console.error };
  const figures: Figure[] = [];
  const broken: string[] = [];
  const take = async ([ids, measure, kind]: Measure) => {
    console.error(`${ids.join(", ")} …`);
    const of = (measured: string) =>
      measure({ ...given, program: measured }, only).catch((error: unknown) => {
        broken.push(`${ids.join(", ")} could not be measured for ${measured}: ${error}`);
        return [];
      });
    const earlier = against === undefined || kind === "compares" ? null : of(given.oldestProgram);
    if (kind !== "waits") await earlier;
    const found = await of(own);
    figures.push(...(earlier === null ? found : withEarlier(found, await earlier)));
  };
  const wanted = MEASURES.filter(([some]) => some.some((id) => only.includes(id)));
  const waiting = wanted.filter(([, , kind]) => kind === "waits").map(take);
  for (const measure of wanted.filter(([, , kind]) => kind !== "waits")) await take(measure);
  await Promise.all(waiting);
  await removeProgram();
  const stored: readonly Figure[] = JSON.parse(readFileSync(STORED, "utf8"));
  const changes = moved(figures, stored);
  console.log(
    `${availableParallelism()} cores of ${cpus()[0]?.model}, Node ${process.version}, load ${loadavg()[1]}\n`,
  );
  console.log(`${targetTable(figures)}\n`);
  console.log(
    [`${changes.length} moved by more than a fifth from the stored table`, ...changes, ...broken].join("\n"),
  );
  if (store) keep(merged(stored, figures));
  return broken.length === 0 ? 0 : 1;
}

function keep(rows: readonly Figure[]): void {
  writeFileSync(STORED, `${JSON.stringify(rows, null, 2)}\n`);
  writeFileSync(PAGE, withPart(readFileSync(PAGE, "utf8"), pageTable(rows), MARKS));
}
