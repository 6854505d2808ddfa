/** An embedded database of another major version of PostgreSQL is refused unchanged, and a backup moves it. */
import { readdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { EMBEDDED_VERSION, versionOfFiles } from "../../../agent/region/database/embeddedVersion.ts";
import { existingStorage } from "../../../agent/region/operator/dataDirectory.ts";
import { startService } from "../../../agent/region/service/startService.ts";
import { withUnpacked } from "../../released/recordedFiles.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";

const STEPS = "set-up.md#if-the-embedded-database-has-another-version";
const UPGRADES = join(import.meta.dirname, "../../../docs/reference/compatibility.md");

const test = suite("the version of the embedded database");

test("is that of the installed PGlite, and the manual has the steps if a release had another", () =>
  withUnpacked("c8f0e240/region.tar.br", async (directory) => {
    const data = join(directory, "data");
    const database = join(data, "database");
    const aside = join(data, "database.old");
    const run = (...words: string[]) => edsoRegion([...words, "--data", data]);
    const released = versionOfFiles(database);
    // While PGlite has the released version, the files are given the one before it.
    const other = released === EMBEDDED_VERSION ? released - 1 : released;
    writeFileSync(join(database, "PG_VERSION"), `${other}\n`);
    const before = filesIn(database);

    for (const words of [
      ["login", "list"],
      ["backup", join(directory, "new.backup")],
    ]) {
      const { exit, code, error } = await run(...words);
      assert.equal([exit, code], [78, "REGION_DATABASE_VERSION"]);
      assert.match(error, `has version ${other}`);
    }
    const { open } = await existingStorage(data, {});
    const service = await startService({ openDatabase: open, log: eventLog() });
    const health = await (await fetch(`${service.url}/health/ready`)).text().finally(service.stop);
    assert.match(health, "REGION_DATABASE_VERSION");
    assert.is((await run("restore", join(directory, "region.backup"))).code, "REGION_EXISTS");
    assert.equal(filesIn(database), before);

    renameSync(database, aside);
    assert.is((await run("restore", join(directory, "region.backup"))).code, null);
    assert.is(versionOfFiles(database), EMBEDDED_VERSION, "PGlite has another version than EMBEDDED_VERSION");
    assert.match((await run("login", "list")).out, /grid-admin/);
    assert.ok(
      released === EMBEDDED_VERSION || readFileSync(UPGRADES, "utf8").includes(STEPS),
      `the upgrade steps in docs/reference/compatibility.md must link to ${STEPS}`,
    );
  }));

test.run();

function filesIn(directory: string): readonly string[] {
  return readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => {
    const { size, mtimeMs } = statSync(join(directory, name));
    return `${name} ${size} ${mtimeMs}`;
  });
}
