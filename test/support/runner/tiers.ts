/**
 * Says to which group each test file belongs, and when each group runs. Paths are relative to test/.
 *
 * @source docs/contributing/testing.md, "Tiers"
 */

/** `.ci/run` runs the tier `commit`. `.ci/run --full` runs both tiers. */
export type Tier = "commit" | "full";

export type Group = {
  readonly name: string;
  /** The tier of the files, except for the long ones that {@link tierOf} moves to `full`. */
  readonly tier: Tier;
  /**
   * `nothing`: the files only compute. `loopback`: they start processes or open ports. `registry`: they also install
   * packages, so they keep the machine's network.
   */
  readonly needs: "nothing" | "loopback" | "registry";
  /** True if the files mostly compute, so that several gain from sharing a process. */
  readonly isShared?: true;
  readonly files: RegExp;
};

/** The end-to-end files of every commit. Each shows something that only real processes can show. */
export const COMMIT_JOURNEYS: readonly string[] = [
  "e2e/foundedStreet.test.ts",
  "e2e/killedDso.test.ts",
  "e2e/durableFirst.test.ts",
  "e2e/libmodbusAgent.test.ts",
  "e2e/fullBackup.test.ts",
  "e2e/releasedStreet.test.ts",
  "e2e/chromiumDriver.test.ts",
  "e2e/page.test.ts",
  "e2e/billsInBrowser.test.ts",
];

/** The first group that matches a file is its group. */
export const GROUPS: readonly Group[] = [
  {
    // A commit runs the simulator's seeds in a step of their own, and every test that plants a bug in them.
    name: "long simulations",
    tier: "full",
    needs: "nothing",
    files: /^unit\/(rigs\/sim\/(seeds|sharedWork|sizes|suspension)|deploy\/update\/turns\.property)\.test/,
  },
  {
    name: "computing",
    tier: "commit",
    needs: "nothing",
    isShared: true,
    files: /^(unit\/|integration\/services\/|[^/]+$)/,
  },
  { name: "npm package", tier: "commit", needs: "registry", files: /^integration\/package\// },
  {
    name: "Debian packages",
    tier: "full",
    needs: "registry",
    files: /^integration\/deploy\/(deb|installed|installer|regionDeb)\.test/,
  },
  {
    // HyperDHT and the event stream have timers of their own, so these files wait although they compute little.
    name: "real timers",
    tier: "full",
    needs: "loopback",
    files:
      /^integration\/(adapters\/transport\/autoConnect|founding\/automaticInvitations|page\/liveEvents)\.test/,
  },
  { name: "short runs of rigs", tier: "full", needs: "loopback", files: /^integration\/rigs\/short\// },
  {
    name: "commands and routes",
    tier: "commit",
    needs: "loopback",
    isShared: true,
    files: /^integration\/(accounts|cli|community|founding|page|records|totals)\//,
  },
  { name: "other integration", tier: "commit", needs: "loopback", files: /^(integration|contract)\// },
  { name: "journeys", tier: "commit", needs: "loopback", files: RegExp(`^(${COMMIT_JOURNEYS.join("|")})$`) },
  { name: "other journeys and guides", tier: "full", needs: "loopback", files: /^e2e\// },
];

/** A commit leaves out an integration test that takes this much CPU time, so that `.ci/run` keeps its budget. */
const COMMIT_SECONDS = 2.5;
/** A commit runs these integration tests whatever they cost. */
export const ALWAYS_COMMIT: readonly string[] = [
  // They compare edso with an oracle, and plant the faults that the oracle must find.
  "integration/rigs/administration.test.ts",
  "integration/rigs/accountsMonths.test.ts",
  "integration/market/secondMarket.test.ts",
  // A commit must not break the installation, the region's SQL, stored accounts or the web UI's access control.
  "integration/package/install.test.ts",
  "integration/region/postgresql.test.ts",
  "integration/released/accounts.test.ts",
  "integration/released/storedData.test.ts",
  "integration/page/access.test.ts",
  "integration/page/roles.test.ts",
  "integration/page/backup.test.ts",
  // Nor may it break a gateway's restart, its catching up, its checks of a peer's input, or the answers of a release.
  "integration/services/restart.test.ts",
  "integration/services/sync.test.ts",
  "integration/released/answers.test.ts",
];

/** `npm test` leaves out a file that takes this much CPU time. */
const QUICK_SECONDS = 1;
/** `npm test` runs these whatever they cost, because almost any change can break them. */
const ALWAYS_QUICK = /^(architecture|unit\/released\/surface|unit\/agent\/core\/releasedFormats)\.test/;
/** The tests of the rigs and of packaging, which `npm test` leaves out because some of them need Debian's programs. */
const NEVER_QUICK = /^unit\/(bench|case-study|deploy|rigs)\//;

/** @throws RangeError if no group has the file, because no tier would run it */
export function groupOf(path: string): Group {
  const group = GROUPS.find(({ files }) => files.test(path));
  if (group === undefined) throw new RangeError(`test/${path} belongs to no group in tiers.ts`);
  return group;
}

/** Returns the tier of a file. `cpuSeconds` is its recorded cost. */
export function tierOf(path: string, cpuSeconds: number): Tier {
  const isLong = path.startsWith("integration/") && cpuSeconds >= COMMIT_SECONDS;
  return isLong && !ALWAYS_COMMIT.includes(path) ? "full" : groupOf(path).tier;
}

/** Returns true if `npm test` runs the file. `cpuSeconds` is its recorded cost. */
export function isQuick(path: string, cpuSeconds: number): boolean {
  if (groupOf(path).needs !== "nothing" || NEVER_QUICK.test(path)) return false;
  return cpuSeconds < QUICK_SECONDS || ALWAYS_QUICK.test(path);
}
