/** The code that the rig mutates, and the tests that must catch the mutations of each area. */
import { readdirSync } from "node:fs";
import { join, posix, resolve } from "node:path";
import { recordedCosts } from "../../support/runner/fileCosts.ts";
import { tierOf } from "../../support/runner/tiers.ts";

/** Both patterns match paths from the root of the repository. */
export type Area = { readonly name: string; readonly sources: RegExp; readonly tests: RegExp };

export const REPO = resolve(import.meta.dirname, "../../..");

/** The market runs inside settlement, so the two share their tests. */
const MARKET_TESTS =
  /^test\/unit\/agent\/core\/((market|grid|site)\/|ledger\/settlement\/|ledger\/transactions\/(grid\/|applyGrid|applyPayment|bids)|ledger\/tables|releasedFormats)/;

/** The bills' texts and the layout of their pages. Tests do not compare every word and every margin. */
const TEXTS_AND_LAYOUT =
  /\w+Messages\.ts|mailTexts|reasonText|document\/(pdf\/|billPdf|billHtml|billContent|billTables|chargeTables)/;
const ACCOUNTS_TESTS = [
  /^test\/unit\/agent\/(app\/(accounts|community)\/|cli\/(bankImport|site\/))/,
  /^test\/integration\/(accounts\/|community\/|services\/newCard\.|rigs\/accountsMonths)/,
];
const ADMINISTRATION_TESTS = [
  /^test\/unit\/agent\/(app\/admin|services\/changes|cli\/(admin|site))\//,
  /^test\/integration\/(services\/changes|page\/(admin|changes)|rigs\/administration)/,
];
const METERING_TESTS = [
  /^test\/unit\/agent\/core\/(metering\/|ledger\/settlement\/|releasedFormats)/,
  /^test\/unit\/agent\/services\/(metering\/|pools\/|health\/faults|network\/mismatchSharing)/,
  /^test\/unit\/drivers\/(reading\/|published|registry)/,
  /^test\/integration\/services\/(meter\w+|\w+Clock|late|httpReadings|firstInterval|peerTime|lostDisk|badInput|street)\./,
];
/** These files run very many cases of rules that other tests also cover. */
const MANY_CASES = /\.(property|street)\.test\.ts$/;

/** The areas of a run that names none. A seed draws other mutations if this list changes. */
export const DEFAULT_AREAS = "market,settlement,council,dispatch";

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
  {
    name: "accounts",
    sources: RegExp(`^agent/app/(accounts|community)/(?!.*(${TEXTS_AND_LAYOUT.source}))`),
    tests: anyOf(ACCOUNTS_TESTS),
  },
  {
    name: "administration",
    sources: /^agent\/(app\/admin|services\/changes)\//,
    tests: anyOf(ADMINISTRATION_TESTS),
  },
  {
    name: "metering",
    sources: /^(agent\/(core|services)\/metering|drivers\/reading)\//,
    tests: anyOf(METERING_TESTS),
  },
];

/** Returns the area of a source file. @throws Error when the file belongs to none */
export function areaOf(source: string): Area {
  const area = AREAS.find(({ sources }) => sources.test(source));
  if (area === undefined) throw new Error(`${source} belongs to no area`);
  return area;
}

/** Returns the source files of these areas, sorted. */
export function sourceFiles(areas: readonly Area[]): readonly string[] {
  return ["agent", "drivers"]
    .flatMap(filesBelow)
    .filter((path) => areas.some(({ sources }) => sources.test(path)));
}

/** Returns the test files of these areas that `.ci/run` runs, with the unit tests first. */
export function testFilesOf(areas: readonly Area[]): readonly string[] {
  const costOf = recordedCosts();
  const isInCommit = (path: string) => tierOf(path, costOf(path)) === "commit";
  return ["test/unit", "test/integration"]
    .flatMap(filesBelow)
    .filter((path) => path.endsWith(".test.ts") && !MANY_CASES.test(path))
    .filter((path) => isInCommit(posix.relative("test", path)))
    .filter((path) => areas.some(({ tests }) => tests.test(path)));
}

function anyOf(patterns: readonly RegExp[]): RegExp {
  return RegExp(patterns.map(({ source }) => source).join("|"));
}

function filesBelow(folder: string): readonly string[] {
  return readdirSync(join(REPO, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => posix.join(folder, path))
    .sort();
}
