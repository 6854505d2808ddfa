/**
 * `npm run rig -- spin [PART…]` model-checks the voting rules. It prints one line for each search, and then
 * `N passed, N failed`. Without Spin or a C compiler it reports that and runs nothing, which is a failure if CI=true.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { leftOut, runRig, type Totals } from "../rig.ts";
import { CONFIGURATIONS, type Configuration, type Expected } from "./configurations.ts";
import { type Outcome, readPanReport } from "./panReport.ts";

/**
 * The result that each violated claim stands for. The claims of agreement.pml and rejoin.pml are unnamed and mean a
 * fork.
 */
const BROKEN_CLAIMS: ReadonlyMap<string, Expected> = new Map<string, Expected>([
  ["canBuild", "stall"],
  ["isIncluded", "omission"],
  ["staysInOffice", "recall"],
  ["canJudge", "refusal"],
  ["isOneChain", "fork"],
]);
/** The memory limit of a search. A search that needs more is incomplete and fails. */
const MEMORY_MB = 6_000;
/** The time limit of a search, which is more than ten times the slowest one observed. */
const TIME_LIMIT_MS = 600_000;
/** The depth limit. A longer path makes the search incomplete. */
const MAX_DEPTH = 1_000_000;
/** Every state is stored in full, and no option that could skip a state is used. */
const EXHAUSTIVE = ["-DSAFETY", "-DNOREDUCE", `-DMEMLIM=${MEMORY_MB}`] as const;
/** Most searches finish in less time than stronger optimisation of pan would take. */
const THOROUGH = "-O1";
/** Breadth-first search finds the shortest path to an expected violation. */
const SHORTEST = "-DBFS";

process.exitCode = await runRig({
  name: "spin",
  usage: "npm run rig -- spin [PART…]   searches whose name has one of the words",
  read: (parts) => parts,
  run,
});

function run(parts: readonly string[]): Totals | number {
  const missing = ["spin", "gcc"].filter((tool) => spawnSync(tool, ["--version"]).error !== undefined);
  if (missing.length > 0)
    return leftOut("Spin model", `${missing.join(" and ")} not installed (apt-get install spin gcc)`);
  const chosen = CONFIGURATIONS.filter(
    ({ name }) => parts.length === 0 || parts.some((part) => name.includes(part)),
  );
  const models = new Set(chosen.map(({ model }) => model));
  console.log(`${chosen.length} searches of ${[...models].join(", ")}`);
  console.log(row(["search", "states", "depth", "time", "found", "expected", ""]));
  const passed = chosen.filter((configuration) => isAsExpected(configuration)).length;
  return { passed, failed: chosen.length === 0 ? 1 : chosen.length - passed };
}

function isAsExpected(configuration: Configuration): boolean {
  const begunMs = performance.now();
  const outcome = search(configuration);
  const seconds = ((performance.now() - begunMs) / 1_000).toFixed(1);
  const found = foundBy(outcome, configuration.expected);
  const isExpected = found === configuration.expected;
  const size = outcome.kind === "incomplete" ? ["–", "–"] : [`${outcome.states}`, `${outcome.depth}`];
  const verdict = isExpected ? "ok" : "FAILED";
  console.log(row([configuration.name, ...size, `${seconds} s`, found, configuration.expected, verdict]));
  return isExpected;
}

function foundBy(outcome: Outcome, expected: Expected): string {
  switch (outcome.kind) {
    case "exhausted":
      return "holds";
    case "violated":
      return BROKEN_CLAIMS.get(outcome.claim) ?? (expected === "reached" ? "reached" : "fork");
    case "incomplete":
      return `incomplete (${outcome.reason})`;
    default:
      return outcome satisfies never;
  }
}

function search({ model, switches, expected }: Configuration): Outcome {
  const source = fileURLToPath(new URL(model, import.meta.url));
  const folder = mkdtempSync(join(tmpdir(), "edso-spin-"));
  const run = (command: string, args: readonly string[]) =>
    spawnSync(command, args, { cwd: folder, encoding: "utf8", timeout: TIME_LIMIT_MS });
  try {
    const generated = run("spin", [...switches.map((name) => `-D${name}`), "-a", source]);
    if (generated.status !== 0) return { kind: "incomplete", reason: `spin: ${generated.stdout}` };
    const options = [...EXHAUSTIVE, expected === "holds" ? THOROUGH : SHORTEST];
    const compiled = run("gcc", [...options, "-o", "pan", "pan.c"]);
    if (compiled.status !== 0) return { kind: "incomplete", reason: `gcc: ${compiled.stderr}` };
    const searched = run("./pan", [`-m${MAX_DEPTH}`, "-n"]);
    if (searched.status === null) return { kind: "incomplete", reason: `ended by ${searched.signal}` };
    return readPanReport(searched.stdout);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function row([name = "", states = "", depth = "", time = "", ...rest]: readonly string[]): string {
  return [name.padEnd(60), states.padStart(10), depth.padStart(7), time.padStart(9), "", ...rest].join("  ");
}
