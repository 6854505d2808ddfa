/** The archives of releases 0.4.0 to 0.6.0 hold the files and fields that they added, and today's code reads those that no answer shows. */
import { readdirSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { heldCopyFolders } from "../../../agent/adapters/records/heldCopyFolders.ts";
import { recordFiles } from "../../../agent/adapters/records/recordFiles.ts";
import { openStore } from "../../../agent/adapters/store/levelStore.ts";
import { statementFiles } from "../../../agent/adapters/store/statementFiles.ts";
import { storedBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { readContents } from "../../../agent/app/backup/contents.ts";
import { checkCopyFile, copyFileBytes } from "../../../agent/app/backup/copyFile.ts";
import { BACKUP_PURPOSE, copyKeyOf } from "../../../agent/app/backup/copyKey.ts";
import { MANIFEST_NAME, readManifest } from "../../../agent/app/backup/copyManifest.ts";
import { descendsFromCopy } from "../../../agent/config/stored/copyLineageFile.ts";
import { isReduced } from "../../../agent/core/ledger/chain/reducedState.ts";
import { readArchive } from "../../../agent/core/ledger/reports/archive.ts";
import { INDEX_NAME, ownerOf, readBackupIndex } from "../../../agent/core/records/backupCopy.ts";
import { unseal } from "../../../agent/core/sealing.ts";
import { verifySignature } from "../../../agent/core/signature.ts";
import { storedDifferences } from "../../../agent/history/storedDifferences.ts";
import { differenceFiles } from "../../../agent/history/totals/differenceFiles.ts";
import { storedHeader } from "../../../agent/services/ledger/pruning.ts";
import { decodeChecks } from "../../../agent/services/metering/storedCounterChecks.ts";
import { decodeRecords } from "../../../agent/services/metering/storedMeterRecords.ts";
import { HolderList } from "../../../agent/services/records/holderList.ts";
import { accepted } from "../../released/formats/vector.ts";
import { notHeld } from "../../released/heldAnswer.ts";
import { LATER_SMALL_FILES, readLaterSmallFiles } from "../../released/laterSmallFiles.ts";
import { recorded, withUnpacked } from "../../released/recordedFiles.ts";
import { readSmallFiles, SMALL_FILES } from "../../released/smallFiles.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";

const STREET = "0.4.0/street.tar.gz";
const COPIED_STREET = "0.6.0/street.tar.gz";
const HISTORY_KINDS = [
  ...["recipients", "settings", "erasure", "adjustment", "bills", "sepa"],
  ...["operator-files", "withdrawal", "payments", "bank-file", "reversal"],
];

/** Each entry maps the start of a path to what its files must hold: `field`, or `field=value`. */
const EXPECTED: readonly (readonly [archive: string, data: string, Record<string, readonly string[]>])[] = [
  [
    "0.4.0/later-history.tar.br",
    "history/data",
    {
      "accounts/history/": [...HISTORY_KINDS.map((kind) => `kind=${kind}`), "undoes", "cancels"],
      "accounts/bills/": [
        ...["tariff=Reduced", "tariffs", "netPrices=true", "firstBill=R-0142", "hasOpeningBalance=true"],
        ...["status=flat-rate", "status=reverse-charge", "cancels", "issuer=Oak Road Energy"],
      ],
      "accounts/community.json": ["tariff=Farm", "openingBalance=-4.50"],
      "accounts/operator/": ["withdraws"],
      "accounts/payments/": ["isReversal=true"],
      "accounts/bank-rows/": ["entry", "formerAccounts", "unknownOrder"],
      "accounts/bank-balances.json": ["openingCents=150000"],
      "accounts/bank-details.json": ["revokedMandates", "taxStatus=flat-rate", "taxStatus=reverse-charge"],
      "accounts/.open-records": ["olderItems"],
    },
  ],
  [
    "0.4.0/accounts.tar.br",
    "site/data",
    {
      "accounts/history/": ["kind=flats", "moved", "undoes"],
      "accounts/sheets/498816.merged-1.gz": [],
      "last-backup.json": ["hasNeighbours"],
    },
  ],
  [
    STREET,
    "street/dep1",
    {
      "accounts/history/": ["kind=bank-file", "kind=reversal", "undoes", "cancels"],
      "accounts/bills/": ["cancels", "issuer=Oak Road Energy"],
      "accounts/confirmation": [],
      "accounts/unchecked-ibans": [],
      "accounts/former-bill.yaml": [],
    },
  ],
  [
    "0.5.0/later-years.tar.br",
    "years/data",
    {
      "accounts/history/": ["kind=year-closed", "kind=year-opened", "kind=erasure", "assigned"],
      "accounts/bills/": ["series", "first=2027-001", "undatedRates", "openingBalance"],
      "accounts/bank-rows/": ["source=cash", "source=list", "splitOf", "isAssigned=true", "isOther=true"],
      "accounts/adjustments.json": ["isAdditional=true"],
      "accounts/closed-years.json": ["year=2026"],
      "accounts/closed-years/": ["postings"],
    },
  ],
  [
    "0.6.0/later-doubts.tar.br",
    "doubts/treasurer",
    {
      "accounts/history/": ["kind=decision", "kind=street-move", "undoes"],
      "accounts/bills/": [
        ...["cause=above-rating", "cause=between-households", "decidedBy=treasurer", "decidedBy=rule"],
        ...[
          "finalSettlement",
          "ownMicroCoins",
          "neighbourMicroCoins",
          "estimatedWh",
          "moves",
          "movedMicroCoins",
        ],
      ],
      "accounts/decisions.json": ["always=accept", "isUndone=true", "cents"],
      "accounts/adjustments.json": ["decidesNoDoubt=true"],
      "accounts/moves.json": ["former=0006", "next=0007"],
    },
  ],
];

const test = suite("the archives of releases 0.4.0 to 0.6.0");

test.before(buildProgram);

for (const [archive, data, expected] of EXPECTED)
  test(`include each new kind of file and field: ${data}`, () =>
    withUnpacked(archive, async (directory) => {
      const files = [...filesIn(join(directory, data))];
      for (const [start, wanted] of Object.entries(expected)) {
        const texts = files.flatMap(([path, text]) => (path.startsWith(start) ? text : []));
        assert.ok(texts.length > 0, `${start} is missing`);
        const found = wanted.length === 0 ? [] : texts.flatMap(fieldsOf);
        for (const field of wanted) assert.ok(found.includes(field), `${start} lacks ${field}`);
      }
    }));

test("have records of a gateway's meters that can still be read", () =>
  withUnpacked(STREET, async (directory) => {
    const records = decodeRecords(readFileSync(join(directory, "street/dep1/meter-records.json")));
    assert.equal(
      records?.meters.map(({ serial }) => serial),
      ["36257100", "36257101"],
    );
  }));

for (const release of ["0.5.0", "0.6.0"])
  test(`have a gateway's small files that can still be read: ${release}`, () =>
    withUnpacked(`${release}/small-files.tar.br`, async (data) =>
      assert.equal(await readSmallFiles(data), SMALL_FILES),
    ));

test("have the small files that release 0.6.0 added", () =>
  withUnpacked("0.6.0/small-files.tar.br", async (data) =>
    assert.equal(await readLaterSmallFiles(data), LATER_SMALL_FILES),
  ));

test("have a statement archive of format 3 with differences", () =>
  withUnpacked("0.6.0/later-doubts.tar.br", async (directory) => {
    const encoded = await statementFiles(join(directory, "doubts/pruned/statements")).archive(1);
    const { closing, differences } = accepted(readArchive(encoded));
    assert.ok(isReduced(closing.block));
    assert.ok([...differences.values()].some((final) => final.differences.length > 0));
  }));

test("have results of the final settlement that can still be read", () =>
  withUnpacked(COPIED_STREET, async (directory) => {
    const data = join(directory, "street/dep1");
    const files = differenceFiles(data);
    const heights = (await files.names()).map((name) => Number.parseInt(name, 10));
    const store = await openStore(join(data, "ledger"));
    const headers = await Promise.all(heights.map((at) => storedHeader(store, at))).finally(() =>
      store.close(),
    );

    const results = await Promise.all(headers.map((header) => storedDifferences(files, header, 0)));
    assert.not.ok(results.includes(null));
    assert.ok(results.some(({ differences }) => differences.some(({ cause }) => cause === "own-reading")));
  }));

test("have a gateway's own copy with its lineage, its manifest and its holders", () =>
  withUnpacked(COPIED_STREET, async (directory) => {
    const data = join(directory, "street/dep1");
    const files = recordFiles(join(data, "copies/own"));
    const { head, body } = readBackupIndex(await files.read(INDEX_NAME), verifySignature);
    const key = await copyKeyOf(storedBackupCode(data), head);
    const manifest = unseal(await files.read(MANIFEST_NAME), key, BACKUP_PURPOSE);
    const holders = new HolderList(files);
    await holders.load();

    assert.ok(descendsFromCopy(data, head));
    assert.is(readManifest(manifest).blocks.length, body.blocks.length);
    assert.is(holders.all().length, 3);
  }));

test("have a neighbour's download and a held copy that restore a gateway with its backup code", () =>
  withUnpacked(COPIED_STREET, async (directory) => {
    const pathOf = (name: string) => join(directory, "street", name);
    const { head } = (await checkCopyFile(pathOf("copy.backup"))).index;
    const held = heldCopyFolders(pathOf("dep3/copies")).folderOf(ownerOf(head));
    const index = readBackupIndex(await held.read(INDEX_NAME), verifySignature);
    await writeFile(pathOf("held.backup"), copyFileBytes({ index, block: held.read }, "the held copy"));

    for (const name of ["copy", "held"]) {
      const options = ["--data", pathOf(name), "--passphrase-file", pathOf("dep1/keys/backup.key")];
      const { code, stderr } = await edso("restore", pathOf(`${name}.backup`), ...options);
      assert.is(code, 0, stderr);
      for (const folder of ["keys", "accounts", "differences"]) {
        const restored = filesIn(pathOf(`${name}/${folder}`));
        for (const [path, text] of filesIn(pathOf(`dep1/${folder}`)))
          assert.is(restored.get(path), text, path);
      }
    }
  }));

test("have the balances of a gateway's counters that can still be read", () =>
  withUnpacked("0.5.0/street.tar.gz", async (directory) => {
    const checks = decodeChecks(readFileSync(join(directory, "street/dep1/counter-checks.json")));
    assert.equal(
      checks?.balances.map(({ serial }) => serial),
      ["36257100", "36257101"],
    );
  }));

test("have a treasurer's backup that restores every file of the accounts", () =>
  withUnpacked(STREET, async (directory) => {
    const pathOf = (name: string) => join(directory, "street", name);
    const options = ["--data", pathOf("restored"), "--passphrase-file", pathOf("passphrase")];
    const { code, stderr } = await edso("restore", pathOf("keys.backup"), ...options);
    assert.is(code, 0, stderr);
    const restored = filesIn(pathOf("restored/accounts"));
    for (const [path, text] of filesIn(pathOf("dep1/accounts"))) assert.is(restored.get(path), text, path);
  }));

test("have a backup's contents whose note of the neighbours can still be read", () => {
  const { bytes, fields } = recorded<{ bytes: string; fields: unknown }>("0.4.0/backupContents.json");
  assert.equal(notHeld(fields, readContents(new Uint8Array(Buffer.from(bytes, "hex")), "sample.backup")), []);
});

/** Returns the text of each file below a directory, by its relative path. */
function filesIn(directory: string): ReadonlyMap<string, string> {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true });
  const paths = entries.flatMap((entry) => (entry.isFile() ? join(entry.parentPath, entry.name) : []));
  return new Map(paths.map((path) => [relative(directory, path), readFileSync(path, "utf8")]));
}

/** Lists the fields in a file's JSON, each also with its value. It works for a file that has more than JSON. */
function fieldsOf(text: string): readonly string[] {
  return [...text.matchAll(/"(\w+)": ?(?:"([^"]*)"|(\w+))?/g)].flatMap(([, field = "", quoted, plain]) => [
    field,
    `${field}=${quoted ?? plain}`,
  ]);
}

test.run();
