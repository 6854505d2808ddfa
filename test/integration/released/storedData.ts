/** Tests that the accounts, backups and regional database that a release stored give the answers that it gave. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { existingStorage } from "../../../agent/region/operator/dataDirectory.ts";
import { startService } from "../../../agent/region/service/startService.ts";
import { clockAt, withCommands } from "../../released/commandsOn.ts";
import { notHeld, withoutCorrected } from "../../released/heldAnswer.ts";
import { migrationDigests } from "../../released/migrationDigests.ts";
import { recorded, recordedPath, withUnpacked } from "../../released/recordedFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";
import { edsoRegion } from "../../support/region/regionCli.ts";

/** The release's `--json` outputs by command line. */
type Answers = Readonly<Record<string, unknown>>;
type Accounts = { readonly at: string; readonly answers: Answers };
type Region = {
  readonly at: string;
  readonly migrations: readonly string[];
  readonly tokens: Readonly<Record<string, string>>;
  readonly answers: Readonly<Record<string, Answers>>;
};

/**
 * Runs the tests on a release whose data `writeAccounts.ts` and `writeRegion.ts` have recorded.
 *
 * @param streetFolder the folder of its street
 */
export function testStoredData(release: string, streetFolder = release): void {
  const archive = `${release}/accounts.tar.br`;
  const recordedAccounts = recorded<Record<"community" | "site" | "street", Accounts>>(
    `${release}/accounts.json`,
  );
  const accounts = release === "0.3.0" ? withoutCorrected(recordedAccounts) : recordedAccounts;
  const region = recorded<Region>(`${release}/region.json`);
  const test = suite(`the data of release ${release}`);

  test.before(buildProgram);

  for (const kind of ["community", "site"] as const)
    test(`gives the same answers for a ${kind}`, () =>
      withUnpacked(archive, (directory) => answersAsBefore(join(directory, kind, "data"), accounts[kind])));

  test("gives the same answers for a street", () =>
    withUnpacked(`${streetFolder}/street.tar.gz`, (directory) =>
      answersAsBefore(join(directory, "street/dep1"), accounts.street),
    ));

  test("gives the same answers for a site that is restored from its full backup", () =>
    withUnpacked(archive, async (directory) => {
      // No backup has the audit log, and a restored gateway warns before it creates a SEPA file.
      const { "owner log": _log, "sepa payouts": _payouts, ...answers } = accounts.site.answers;
      await answersAsBefore(await restore(directory, "full.backup"), { ...accounts.site, answers });
    }));

  test("has the SEPA files in the backup without a ledger", () =>
    withUnpacked(archive, async (directory) => {
      const answers = { "sepa files": accounts.site.answers["sepa files"] };
      await answersAsBefore(await restore(directory, "keys.backup"), { ...accounts.site, answers });
    }));

  test("was created by migrations that have not changed", () =>
    assert.equal(migrationDigests().slice(0, region.migrations.length), region.migrations));

  test("gives the same answers for a region that is restored from its backup", () =>
    withTemporaryDirectory(async (directory) => {
      const data = join(directory, "data");
      const restored = await edsoRegion([
        "restore",
        recordedPath(`${release}/region.backup`),
        "--data",
        data,
      ]);
      assert.is(restored.exit, 0, restored.error);
      await regionAnswersAsBefore(data, region);
    }));

  test.run();
}

function answersAsBefore(data: string, { at, answers }: Accounts): Promise<void> {
  return withCommands(data, clockAt(Date.parse(at)), async (command) => {
    for (const [line, answer] of Object.entries(answers)) {
      // The recorded workbook is the test's own input, and its ZIP headers are so incomplete that no library opens it.
      if (line.includes("values.xlsx")) continue;

      const today = JSON.parse(await command(`${line} --json`));

      // The recorded street has 200 typed payments that no statement has, which releases up to 0.4.0 did not report.
      if (line === "books review" && !JSON.stringify(answer).includes("bank-difference"))
        today.findings = today.findings.filter(({ kind }: { kind: string }) => kind !== "bank-difference");

      assert.equal(notHeld(answer, today), [], line);
    }
  });
}

async function restore(directory: string, backup: string): Promise<string> {
  const pathOf = (name: string) => join(directory, "site", name);
  const options = ["--data", pathOf("restored"), "--passphrase-file", pathOf("passphrase")];
  const { code, stderr } = await edso("restore", pathOf(backup), ...options);
  assert.is(code, 0, stderr);
  return pathOf("restored");
}

async function regionAnswersAsBefore(data: string, { at, tokens, answers }: Region): Promise<void> {
  const now = () => Date.parse(at);
  const { open } = await existingStorage(data, {});
  const address = { host: "127.0.0.1", port: 0 };
  const service = await startService({ openDatabase: open, log: eventLog(), now, address });
  try {
    for (const [role, outputs] of Object.entries(answers))
      for (const [line, output] of Object.entries(outputs)) {
        const env = { EDSO_REGION_API_URL: service.url, EDSO_REGION_TOKEN: tokens[role] };
        const run = await edsoRegion([...line.split(" "), "--json"], { now, env });
        assert.is(run.exit, 0, run.error);
        assert.equal(notHeld(output, run.json()), [], line);
      }
  } finally {
    await service.stop();
  }
}
