/**
 * `npx tsx test/released/writeRegion.ts VERSION` plays the last days of a month in the demo's region. It stores the
 * region's backup, the answers to some commands, and a digest of each migration.
 */
import { writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import { backupStream } from "../../agent/region/backup/writeBackup.ts";
import { openPglite } from "../../agent/region/database/pglite.ts";
import { playHistory } from "../../agent/region/demo/demoHistory.ts";
import { DemoRegion, demoLogin } from "../../agent/region/demo/demoRegion.ts";
import { DEMO_SETTINGS } from "../../agent/region/demo/demoStreets.ts";
import { addLogin } from "../../agent/region/logins/logins.ts";
import type { Role } from "../../agent/region/region.ts";
import { createRegion } from "../../agent/region/service/storedSettings.ts";
import { eventLog } from "../support/fakes/eventLog.ts";
import { verify } from "../support/ledger/chainBuilder.ts";
import { regionCommand } from "../support/region/regionCli.ts";
import { PARTIES } from "../support/region/testRegion.ts";
import { migrationDigests } from "./migrationDigests.ts";
import { record, recordedPath } from "./recordedFiles.ts";

const FIRST_DAY = "2026-11-28";
const AT = "2026-12-03T00:00:00.000Z";
const DAYS = "--from 2026-11-30 --to 2026-12-02";
const LINES: Readonly<Record<Role, readonly string[]>> = {
  "grid-admin": ["street list", "street show ferry-road", "deployments"],
  supplier: [`report supplier --area hills ${DAYS}`],
  regulator: [
    `report regulator ${DAYS}`,
    "exchange terms --area hills",
    "exchange months --area hills",
    "exchange statement --area hills --month 2026-11",
  ],
};

const [version] = process.argv.slice(2);
if (version === undefined) throw new Error("usage: writeRegion.ts VERSION");
const database = await openPglite(null);
await createRegion(database, DEMO_SETTINGS);
let nowMs = Date.parse(AT);
const region = { settings: DEMO_SETTINGS, database, verify, now: () => nowMs, log: eventLog() };
const parties = { "grid-admin": PARTIES.gridAdmin, regulator: PARTIES.regulator, supplier: PARTIES.supplier };
const { signal } = new AbortController();
const setClock = (playedMs: number) => {
  nowMs = playedMs;
};
const demo = new DemoRegion(region, parties, signal);
await playHistory({ region, demo, parties, setClock }, { firstDay: FIRST_DAY, nowMs }, signal, () => {});

const tokens: Record<string, string> = {};
const answers: Record<string, Record<string, unknown>> = {};
for (const [role, lines] of Object.entries(LINES)) {
  const login = await addLogin(region, demoLogin(role as Role));
  const outputs: Record<string, unknown> = {};
  for (const line of lines) {
    const run = await regionCommand(region, login, [...line.split(" "), "--json"]);
    assert.is(run.exit, 0, run.error);
    outputs[line] = run.json();
  }
  [tokens[role], answers[role]] = [login.token, outputs];
}
await writeFile(recordedPath(`${version}/region.backup`), backupStream(region));
record(`${version}/region.json`, { at: AT, migrations: migrationDigests(), tokens, answers });
await database.close();
