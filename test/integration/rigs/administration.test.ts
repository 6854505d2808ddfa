// time limit: 600 s
/** A short run of the administration test, and the faults that it must find. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION, SINCE } from "../../../agent/core/membership/contracts.ts";
import type { Change, ChangeStore } from "../../../agent/ports/changeStore.ts";
import { runStreet } from "../../rigs/administration/runStreet.ts";
import { propertySeed } from "../../support/propertySeed.ts";

const SEED = propertySeed("administration");
/** A new operation changes what every seed does, so a planted fault is sought in several streets. */
const MAX_STREETS = 20;

/** Each fault alters a waiting change when a gateway starts. */
const PLANTED: readonly (readonly [fault: string, check: string, alter: (change: Change) => Change[]])[] = [
  ["forgets its waiting changes", "lost", () => []],
  [
    "refuses changes that it has sent",
    "refused-but-applied",
    (change) => [{ ...change, outcome: { height: null, code: "CHANGE_OVERTAKEN" } }],
  ],
];

const test = suite("administration");

for (
  let protocolVersion: number = SINCE.tariffs;
  protocolVersion <= NEWEST_PROTOCOL_VERSION;
  protocolVersion += 1
)
  test(`every acknowledged change is applied once or refused on protocol version ${protocolVersion}`, async () => {
    assert.equal(await runStreet({ seed: SEED, operations: 100, protocolVersion }), []);
  });

/** A new operation changes what these seeds do. Replace them then with seeds that fail without the fix. */
for (const [seed, behaviour] of [
  [111, "a payment in a block that a recovery adopts is not signed again"],
  [136, "a gateway that is behind at a recovery offers no signature of the ended epoch"],
] as const)
  test(behaviour, async () =>
    assert.equal(await runStreet({ seed, operations: 100, protocolVersion: 5 }), []),
  );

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
