/** `edso recover renounce` and `edso admin recover`: what they write and print, and what they refuse to sign. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { statusText } from "../../../../../agent/cli/gateway/status.ts";
import { encodeReport, readReport } from "../../../../../agent/core/ledger/chain/recoveryReport.ts";
import { openGenesisFile } from "../../../../../agent/core/membership/genesisFile.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { agreedStreet, type CliStreet, copyOf, stopped } from "../../../../support/commands/cliStreet.ts";
import { edso, identityOf, writeConfig } from "../../../../support/commands/cliWorld.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";
import { verify } from "../../../../support/ledger/chainBuilder.ts";
import {
  adminRecover,
  loseVoteJournal,
  renounceGateway,
  reportsOf,
} from "../../../../support/streets/recovery.ts";

const test = suite("recover");
let agreed: CliStreet;
test.before(async () => {
  agreed = await agreedStreet();
});

test("renounce writes the report and says what to do with it", () =>
  withTemporaryDirectory(async (directory) => {
    await writeConfig(directory);
    const out = join(directory, "dep1.report");
    const renounceEpoch = () => renounceGateway(agreed.street, "dep1");
    const args = ["recover", "renounce", "--data", directory, "--out", out];
    const run = await edso(args, { renounceEpoch });
    assert.is(run.exit, 0, run.error);
    assert.match(run.out, /^renounced epoch 0: this gateway no longer votes in it/);
    assert.match(run.out, / {2}valid {4}yes\n/);
    assert.match(run.out, "edso ledger export --format cbor --short");
    const read = readReport(Uint8Array.from(await readFile(out)));
    assert.is(read.kind, "accept");
    const again = await edso([...args, "--json"], { renounceEpoch });
    assert.is(again.errorJson().code, "CLI_FILE_EXISTS");
  }));

test("renounce tells a gateway that may have forgotten votes that its report does not count", () =>
  withTemporaryDirectory(async (directory) => {
    await writeConfig(directory);
    const { street } = await agreedStreet();
    loseVoteJournal(street.gateway("dep2"));
    const args = ["recover", "renounce", "--data", directory, "--out", join(directory, "report"), "--json"];
    const run = await edso(args, { renounceEpoch: () => renounceGateway(street, "dep2") });
    assert.is(run.json().sound, false);
    assert.match(String(run.json().because), /^amnesia/);
  }));

test("admin recover signs the next epoch, and reports what it adopted", () =>
  withTemporaryDirectory(async (directory) => {
    const reports = await reportsOf(agreed.street, ["dep1"]);
    const run = await adminRecover(agreed.street, directory, { reports, blocks: agreed.disk });
    assert.is(run.exit, 0, run.error);
    const { length } = agreed.disk.blocks;
    assert.match(run.out, `epoch 1 of street test-street continues after height ${length}\n`);
    assert.match(run.out, / {2}reports {2}dep1: 1 valid, 1 needed from 2 voters\n/);
    assert.match(run.out, / {2}proven {3}the chain contains every decided block\n/);
    const file = openGenesisFile(await run.genesis(), verify);
    assert.is(file.kind === "accept" && file.value.recoveries[0]?.recovery.head.height, length);
  }));

test("ledger verify takes the genesis of the new epoch", () =>
  withTemporaryDirectory(async (directory) => {
    const reports = await reportsOf(agreed.street, ["dep1"]);
    const run = await adminRecover(agreed.street, directory, { reports, blocks: agreed.disk });
    await writeConfig(directory);
    await mkdir(join(directory, "ledger"));
    await writeFile(join(directory, "genesis.cbor"), await run.genesis());
    const verified = await edso(["ledger", "verify", "--data", directory, "--json"], {
      verify,
      ...stopped(agreed.disk, agreed.release),
    });
    assert.is(verified.json().height, agreed.disk.blocks.length, verified.error);
  }));

const recoverWith = (
  changes: (report: Uint8Array) => Readonly<Record<string, Uint8Array>>,
  rest: readonly string[] = [],
  blocks: (disk: CliStreet["disk"]) => CliStreet["disk"] | null = (disk) => disk,
) =>
  withTemporaryDirectory(async (directory) => {
    const { dep1 = new Uint8Array() } = await reportsOf(agreed.street, ["dep1"]);
    const given = { reports: changes(dep1), blocks: blocks(agreed.disk), rest: [...rest, "--json"] };
    const run = await adminRecover(agreed.street, directory, given);
    return run.exit === 0 ? run.json() : run.errorJson();
  });

/** Returns the report of dep1 as dep2 would forge it. */
function forged(bytes: Uint8Array): Uint8Array {
  const read = readReport(bytes);
  if (read.kind !== "accept") throw new Error(read.code);
  const { report, signature } = read.value;
  const other = agreed.street.context.roster.members.find(({ name }) => name === "dep2");
  return encodeReport({ report: { ...report, member: other?.id ?? report.member }, signature });
}

test("a forged report is refused by name, and nothing is signed", async () => {
  const told = await recoverWith((report) => ({ dep1: report, dep2: forged(report) }));
  assert.is(told.code, "RECOVERY_REPORT_REFUSED");
  assert.match(String(told.why), /dep2\.report: BAD_SIGNATURE/);
});

test("a file that is not a report is refused", async () => {
  const told = await recoverWith(() => ({ dep1: Uint8Array.of(1, 2, 3) }));
  assert.is(told.code, "RECOVERY_REPORT_REFUSED");
});

test("a reported head is not trusted without the reporter's blocks", async () => {
  const told = await recoverWith(
    (dep1) => ({ dep1 }),
    [],
    () => null,
  );
  assert.is(told.code, "RECOVERY_BLOCKS_SHORT");
});

test("blocks that are not a valid chain are refused", async () => {
  const spoilt = () => {
    const disk = copyOf(agreed);
    disk.blocks[1]?.certificate.fill(7, -64);
    return disk;
  };
  assert.is((await recoverWith((dep1) => ({ dep1 }), [], spoilt)).code, "RECOVERY_BLOCKS_DAMAGED");
});

test("a voter cannot report twice or both report and be lost, and an unknown voter cannot be declared lost", async () => {
  const refusals = await Promise.all([
    recoverWith((dep1) => ({ dep1, again: dep1 })),
    recoverWith((dep1) => ({ dep1 }), ["--lost", "dep1"]),
    recoverWith((dep1) => ({ dep1 }), ["--lost", "dep9"]),
  ]);
  assert.equal(
    refusals.map(({ code, why }) => `${code} ${why}`),
    [
      "RECOVERY_REFUSED RECOVERY_TWO_REPORTS dep1",
      "RECOVERY_REFUSED RECOVERY_LOST_REPORTS dep1",
      "RECOVERY_REFUSED unknown member dep9",
    ],
  );
});

test("with too few reliable reports only --force signs, and the genesis records that", async () => {
  const { street, disk } = await agreedStreet();
  loseVoteJournal(street.gateway("dep1"));
  await withTemporaryDirectory(async (directory) => {
    const given = { reports: await reportsOf(street, ["dep1"]), blocks: disk };
    const refused = await adminRecover(street, directory, { ...given, rest: ["--json"] });
    assert.is(refused.exit, 65);
    assert.is(refused.errorJson().code, "RECOVERY_TOO_FEW");
    assert.match(String(refused.errorJson().why), /1 valid reports from the 2 voters .* found 0, 1 too few/);
    const forced = await adminRecover(street, directory, { ...given, rest: ["--force"] });
    assert.is(forced.exit, 0, forced.error);
    assert.match(forced.out, /UNPROVEN too few reports/);
    const file = openGenesisFile(await forced.genesis(), verify);
    assert.is(file.kind === "accept" && file.value.recoveries[0]?.recovery.isProven, false);
  });
});

test("only the GridAdmin of the genesis signs", () =>
  withTemporaryDirectory(async (directory) => {
    const reports = await reportsOf(agreed.street, ["dep1"]);
    await adminRecover(agreed.street, directory, { reports, blocks: agreed.disk });
    const paths = ["genesis.cbor", "blocks.cbor", "dep1.report", "other.cbor"].map((name) =>
      join(directory, name),
    );
    const [genesis = "", blocks = "", report = "", out = ""] = paths;
    const args = ["admin", "recover", report, "--genesis", genesis, "--blocks", blocks, "--out", out];
    const run = await edso([...args, "--admin-keys", "x", "--json"], {
      verify,
      loadIdentity: async () => identityOf("x"),
    });
    assert.is(run.errorJson().code, "RECOVERY_NOT_ADMIN");
    assert.is(run.exit, 77);
  }));

test("status says after which height the street was recovered, by whom, and that it is unproven", () => {
  const recovery = { proven: false, afterHeight: 812, reporters: ["dep1"], lost: ["dep4"] };
  const status = statusAt(813);
  assert.not.match(statusText(status, false), /epoch {8}/);
  const told = statusText({ ...status, epoch: { ...status.epoch, number: 1, recovery } }, false);
  assert.match(
    told,
    / {2}epoch {8}1, recovered after height 812 with reports from dep1; declared lost: dep4; unproven/,
  );
});

test.run();
