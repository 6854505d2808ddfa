/** The code that the rig mutates, and the quick tests that must catch the mutations of each area. */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix, resolve } from "node:path";
import { isQuick } from "../../support/runner/testPlan.ts";

/** Both patterns match paths from the root of the repository. */
export type Area = { readonly name: string; readonly sources: RegExp; readonly tests: RegExp };

export const REPO = resolve(import.meta.dirname, "../../..");

/** The market runs inside settlement, so the two share their tests. */
const MARKET_TESTS =
  /^test\/unit\/agent\/core\/((market|grid|site)\/|ledger\/settlement\/|ledger\/transactions\/(grid\/|applyGrid|applyPayment|bids)|ledger\/tables|releasedFormats)/;

export const AREAS: readonly Area[] = [
  { name: "market", sources: /^agent\/core\/(market|grid)\//, tests: MARKET_TESTS },
  { name: "settlement", sources: /^agent\/core\/ledger\/settlement\//, tests: MARKET_TESTS },
  {
    name: "council",
    sources: /^agent\/core\/(council\/|ledger\/transactions\/council\/)/,
    tests:
      /^test\/unit\/agent\/core\/(council\/|ledger\/transactions\/(council|applyCouncilAct|decideProposals|enactMotion)|releasedFormats)/,
  },
  {
    name: "dispatch",
    sources: /^agent\/services\/grid\//,
    tests: /^test\/unit\/agent\/services\/grid\//,
  },
];

/** Returns the area of a source file. @throws Error when the file belongs to none */
export function areaOf(source: string): Area {
  const area = AREAS.find(({ sources }) => sources.test(source));
  if (area === undefined) throw new Error(`${source} belongs to no area`);
  return area;
}

/** Returns the source files of all areas, sorted. */
export function sourceFiles(): readonly string[] {
  return filesBelow("agent").filter((path) => AREAS.some(({ sources }) => sources.test(path)));
}

/** Returns the test files of these areas that `npm test` runs, sorted. */
export function quickTestFiles(areas: readonly Area[]): readonly string[] {
  return filesBelow("test/unit")
    .filter((path) => path.endsWith(".test.ts") && areas.some(({ tests }) => tests.test(path)))
    .filter((path) => isQuick(posix.relative("test", path), readFileSync(join(REPO, path), "utf8")));
}

function filesBelow(folder: string): readonly string[] {
  return readdirSync(join(REPO, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => posix.join(folder, path))
    .sort();
}
