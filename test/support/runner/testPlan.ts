/** Decides from a test file's path and first lines whether it is quick, and beside which other files it may run. */
import { relative } from "node:path";
import { needsRegistry } from "./isolation.ts";
import type { TestPlan } from "./runTests.ts";
import { declaresTimeLimit, firstLines } from "./timeLimit.ts";

/** Folders below test/ whose files test a rule, a service, a command or the repository, and start no process. */
const QUICK_FOLDERS =
  /^(unit\/(agent|drivers|firmware-config|released|support|rigs\/image)\/|integration\/services\/|(unit\/)?[^/]+$)/;
/** Matches files such as `balance.property.test.ts`, which run very many cases of rules that also have quick tests. */
const MANY_CASES = /\.(property|street)\.test\.ts$/;
/** Folders whose files start processes or open ports, and spend most of their time waiting. */
const WAITING_FOLDERS = /^(e2e|contract|integration(?!\/services\/))\//;

type Group = "computing" | "waiting" | "alone";

/** What the plan depends on besides the files' paths. */
export type PlanFacts = {
  readonly sourceOf: (file: string) => string;
  /** Returns how many seconds the file took when it was last recorded, or 0. */
  readonly secondsOf: (file: string) => number;
  /** True when each file can have a network namespace of its own. */
  readonly canIsolate: boolean;
};

/** Returns true when `npm test` runs the file by default. `path` is relative to test/. */
export function isQuick(path: string, source: string): boolean {
  if (groupOf(path, source) === "alone") return false;
  return QUICK_FOLDERS.test(path) && !MANY_CASES.test(path) && !declaresTimeLimit(source);
}

/** Returns the group of files with which a file runs. `path` is relative to test/. */
export function groupOf(path: string, source: string): Group {
  if (firstLines(source).includes("// needs an idle machine")) return "alone";
  return WAITING_FOLDERS.test(path) ? "waiting" : "computing";
}

/**
 * Sorts files into lanes, the longest first. Without network namespaces the waiting files would take each other's
 * ports, so they run in two serial lanes: the end-to-end tests, and the others.
 */
export function planOf(testDir: string, files: readonly string[], facts: PlanFacts): TestPlan {
  const longestFirst = files.toSorted((left, right) => facts.secondsOf(right) - facts.secondsOf(left));
  const filesOf = (group: Group): readonly string[] =>
    longestFirst.filter((file) => groupOf(relative(testDir, file), facts.sourceOf(file)) === group);
  const parallel = filesOf("computing");
  const waiting = filesOf("waiting");
  const alone = filesOf("alone");
  const isApart = (file: string): boolean =>
    facts.canIsolate ? needsRegistry(facts.sourceOf(file)) : relative(testDir, file).startsWith("e2e/");
  const apart = waiting.filter(isApart);
  const others = waiting.filter((file) => !isApart(file));
  return facts.canIsolate
    ? { parallel, serial: [apart], isolated: others, alone }
    : { parallel, serial: [apart, others], alone };
}
