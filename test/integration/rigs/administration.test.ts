/** A short run of the administration test, and the faults that it must find. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_WAITING_PER_SIGNER } from "../../../agent/core/ledger/state/transaction.ts";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import type { Change, ChangeStore } from "../../../agent/ports/changeStore.ts";
import { OPERATIONS, signAgain, type User } from "../../rigs/administration/operations.ts";
import { runStreet } from "../../rigs/administration/runStreet.ts";
import { book, importMeters, whileStopped } from "../../rigs/administration/site.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";

const SEED = propertySeed("administration");
/** A new operation changes what every seed does, so a planted fault is sought in several streets. */
const MAX_STREETS = 20;
/** This seed draws a street of two, and a bank file that needs several blocks on protocol version 5. */
const TWO_FOUNDERS = 9;

/** Each fault alters a waiting change when a gateway starts. */
const PLANTED: readonly (readonly [fault: string, check: string, alter: (change: Change) => Change[]])[] = [
  ["forgets its waiting changes", "lost", () => []],
  [
    "refuses changes that it has sent",
    "refused-but-applied",
    (change) => [{ ...change, outcome: { height: null, code: "CHANGE_OVERTAKEN" } }],
  ],
];

const recover = ({ street }: User) => street.beginEpoch(["dep1"], []);

/** Orders of operations at a site that random runs reach too seldom. */
const SCRIPTS = {
  "an import after a recovery does not wait behind changes of the ended epoch": [
    book,
    whileStopped((user) => recover(user).then(() => importMeters(user, ["flat7"]))),
  ],
  "an import after a recovery leaves the list of the ended epoch to be refused": [
    whileStopped((user) => importMeters(user, [], "flat0")),
    whileStopped((user) => recover(user).then(() => importMeters(user, ["flat7"]))),
  ],
  "an import after a recovery does not replace one that the agent has never read": [
    whileStopped(async (user) => {
      const told = await importMeters(user, [], "flat0");
      await recover(user);
      assert.is((await importMeters(user, ["flat7"])).error, "SITE_REFUSED");
      return told;
    }),
  ],
  "an import does not drop a waiting retirement that was signed again": [
    whileStopped((user) => importMeters(user, [], "flat0").finally(() => recover(user))),
    book,
    (user: User) => signAgain(user, true),
    whileStopped((user) =>
      importMeters(user, ["flat7"]).then((told) => (told.error === "SITE_REFUSED" ? null : told)),
    ),
  ],
};

const test = suite("administration");

for (
  let protocolVersion: number = SINCE.tariffs;
  protocolVersion <= NEWEST_PROTOCOL_VERSION;
  protocolVersion += 1
)
  test(`every acknowledged change is applied once or refused on protocol version ${protocolVersion}`, async () => {
    assert.equal(await runStreet({ seed: SEED, operations: 100, protocolVersion }), []);
  });

test("every acknowledged change of a site is applied once or refused", async () => {
  const run = { kind: "site", seed: SEED, operations: 40, protocolVersion: NEWEST_PROTOCOL_VERSION } as const;
  assert.equal(await runStreet(run), []);
});

for (const [behaviour, script] of Object.entries(SCRIPTS))
  test(behaviour, async () =>
    assert.equal(await runStreet({ kind: "site", seed: 4, operations: 0, protocolVersion: 5, script }), []),
  );

for (const [seed, behaviour] of [
  [111, "a payment in a block that a recovery adopts is not signed again"],
  [136, "a gateway that is behind at a recovery offers no signature of the ended epoch"],
] as const)
  test(behaviour, async () =>
    assert.equal(await runStreet({ seed, operations: 100, protocolVersion: 5, rows: 24 }), []),
  );

test("an import that a power cut and a recovery interrupt is completed by importing the file again", async () => {
  const [importFile, importAgain] = ["bank import", "repeated bank import"].map(
    (name) => OPERATIONS.find((one) => one.name === name)!.run,
  );
  const interrupt = async ({ street, plan }: User) => {
    assert.is(plan.founders, 2);
    await street.pass(1);
    await street.recover(["dep2"]);
    await street.pass(3);
    return null;
  };
  for (const protocolVersion of [SINCE.tariffs, NEWEST_PROTOCOL_VERSION]) {
    const applied = new Set<string>();
    const onEvent = (name: string, detail: string) => name === "change: applied" && applied.add(detail);
    let rows = 0;
    const count = async (user: User) => {
      rows = user.papers.bankFiles[0]!.labels.length;
      return null;
    };
    const script = [importFile!, interrupt, importAgain!, count];
    assert.equal(
      await runStreet({ seed: TWO_FOUNDERS, operations: 0, protocolVersion, script, onEvent }),
      [],
    );
    assert.ok(rows > MAX_WAITING_PER_SIGNER);
    assert.is(applied.size, rows);
  }
});

for (const [fault, check, alter] of PLANTED)
  test(`the model finds a restart that ${fault}`, async () => {
    const wrapChanges = (store: ChangeStore): ChangeStore => ({
      ...store,
      load: async () => (await store.load()).flatMap((one) => (one.outcome === null ? alter(one) : one)),
    });
    for (let seed = 1; seed <= MAX_STREETS; seed += 1) {
      const findings = await runStreet({
        seed,
        operations: 30,
        protocolVersion: NEWEST_PROTOCOL_VERSION,
        wrapChanges,
      });
      if (findings.some((finding) => finding.check === check)) return;
    }
    assert.unreachable(`no street failed the check ${check}`);
  });

test.run();
