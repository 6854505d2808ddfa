/**
 * `npm run rig -- releases PROGRAM` runs current gateways beside those of an earlier release. If their protocol
 * versions differ, the street also upgrades.
 */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import * as assert from "uvu/assert";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { buildProgram, PROGRAM } from "../../support/processes/demoProcess.ts";
import { closingLine, EXIT_USAGE, optionsOrExit, parseFlags, UsageError, valueFlag, whole } from "../rig.ts";
import { billCommunity, FIRST_WITH_COMMUNITIES } from "./billedCommunity.ts";
import { billSite, billStreet, FIRST_WITH_SITES } from "./billedUpdate.ts";
import { type MixedStreet, withMixedStreet } from "./mixedStreet.ts";
import { RELEASED_VERSION, runSameVersion } from "./sameVersion.ts";
import {
  agree,
  begins,
  changeRules,
  LAST,
  protocolVersionOfProgram,
  rollBack,
  staysBehind,
  updateTo,
  withoutNewerRules,
} from "./steps.ts";

const { earlier, blocks, upgrades, bills } = optionsOrExit({
  name: "releases",
  usage: `npm run rig -- releases PROGRAM [--blocks 20] [--no-upgrade | --bills]
PROGRAM is the dist/edso.js of a built release whose protocol version is at most ${NEWEST_PROTOCOL_VERSION}.`,
  read: (args) => {
    const options = {
      blocks: valueFlag(20),
      "no-upgrade": { type: "boolean" },
      bills: { type: "boolean" },
    } as const;
    const { values, positionals } = parseFlags({ args: [...args], allowPositionals: true, options });
    const [program] = positionals;
    if (program === undefined || !existsSync(program))
      throw new UsageError("give the path of a built program");
    if (values.bills && values["no-upgrade"]) throw new UsageError("--bills always upgrades");
    return {
      bills: values.bills === true,
      earlier: resolve(program),
      blocks: whole("blocks", values.blocks, 1),
      upgrades: !values["no-upgrade"],
    };
  },
});
await buildProgram();
const knows = await protocolVersionOfProgram(earlier);
if (knows > NEWEST_PROTOCOL_VERSION) {
  console.error(`releases: ${earlier} has protocol version ${knows}, which is newer than this build's`);
  process.exit(EXIT_USAGE);
}
const isOlder = knows < NEWEST_PROTOCOL_VERSION;
const billed = [
  ...(knows >= FIRST_WITH_COMMUNITIES ? [billCommunity] : []),
  ...(knows >= FIRST_WITH_SITES ? [billSite] : []),
  billStreet,
];
const scenarios = bills
  ? billed.map((bill) => () => bill(earlier))
  : [
      ...(knows >= RELEASED_VERSION ? [() => runSameVersion(earlier, PROGRAM, blocks)] : []),
      ...(isOlder && upgrades ? [updateAll, leaveOneBehind] : []),
    ];
if (scenarios.length === 0) {
  console.error(`releases: --no-upgrade needs a program with protocol version ${RELEASED_VERSION} or later`);
  process.exit(EXIT_USAGE);
}
for (const scenario of scenarios) await scenario();
console.log(closingLine({ passed: scenarios.length, failed: 0 }));

function updateAll(): Promise<void> {
  console.log("== two of the earlier release; then all are updated");
  return withMixedStreet(
    (name) => (name === "dep3" || name === LAST ? earlier : PROGRAM),
    PROGRAM,
    (street) =>
      knows === 0
        ? withoutNewerRules(PROGRAM, (older) => fromFirstRelease(street, older))
        : byWayOf(street, knows),
  );
}

function leaveOneBehind(): Promise<void> {
  console.log("== one stays on the earlier release");
  return withMixedStreet(
    (name) => (name === LAST ? earlier : PROGRAM),
    PROGRAM,
    async (street) => {
      await agree(street, 2);
      await changeRules(street);
      await staysBehind(street, blocks);
      await updateTo(street, LAST, PROGRAM);
      await agree(street, 2);
    },
  );
}

/**
 * Upgrades from the first release. `older` is a build that can read a change of protocol version, but lacks the newest
 * version.
 */
async function fromFirstRelease(street: MixedStreet, older: string): Promise<void> {
  await agree(street, blocks);
  const { said } = await street.nameRules(NEWEST_PROTOCOL_VERSION, 1);
  console.log(said);
  assert.match(said, "RULES_NOT_READY");
  await updateTo(street, "dep3", PROGRAM);
  await updateTo(street, LAST, PROGRAM);
  await updateTo(street, LAST, older);
  await changeRules(street);
  await lastFollows(street, older);
  // The first release opens LevelDB before it reads the format.
  assert.ok((await rollBack(street, "dep3", earlier)).every((file) => file.startsWith("ledger/")));
  await updateTo(street, "dep3", PROGRAM);
}

/**
 * Both releases first use a protocol version that both know. The newest version is then scheduled, and waits for its
 * quorum.
 */
async function byWayOf(street: MixedStreet, edition: number): Promise<void> {
  await agree(street, Math.ceil(blocks / 2));
  await changeRules(street, edition);
  await updateTo(street, LAST, PROGRAM);
  await updateTo(street, LAST, earlier);
  await agree(street, Math.ceil(blocks / 2));
  const { exit, said } = await street.nameRules(NEWEST_PROTOCOL_VERSION, 1);
  assert.is(exit, 0, said);
  await agree(street, 3);
  const waited = await street.height();
  await updateTo(street, "dep3", PROGRAM);
  await begins(street, NEWEST_PROTOCOL_VERSION, waited + 1);
  await lastFollows(street, earlier);
  await updateTo(street, "dep3", PROGRAM);
}

/**
 * Checks that the last gateway asks for an update, updates it, and checks that a rollback to the former program is
 * refused.
 */
async function lastFollows(street: MixedStreet, former: string): Promise<void> {
  assert.match(await staysBehind(street, 5), "this gateway needs an update");
  await updateTo(street, LAST, PROGRAM);
  assert.equal(await rollBack(street, "dep3", former), []);
}
