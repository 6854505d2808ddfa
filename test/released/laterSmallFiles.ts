/** The small files and fields that release 0.6.0 has added, and that the stored street lacks. */

import { existsSync } from "node:fs";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { appendAudit, readAudit } from "../../agent/app/access/auditFiles.ts";
import { noteBackupCodeKept } from "../../agent/app/access/ownBackupCode.ts";
import { openAdminKey, sealAdminKey } from "../../agent/app/admin/sealedAdminKey.ts";
import { secretsOfWords } from "../../agent/app/admin/spareKey.ts";
import { allowReports, allowsReports } from "../../agent/app/fleet/reportsChoice.ts";
import { publishOnce, refuseSecondRecovery } from "../../agent/app/recovery/signedRecoveries.ts";
import { listedGateways, listGateway } from "../../agent/app/support/supportIds.ts";
import { INSTALLER_KEY, newSupportKey, supportIdOf } from "../../agent/app/support/supportKeys.ts";
import { drawWords, writeSpareKey } from "../../agent/cli/admin/spareKey.ts";
import { entryPath, historyEntry, readEntry } from "../../agent/config/stored/accountsHistory.ts";
import { writeAccountsJson } from "../../agent/config/stored/accountsJsonFile.ts";
import * as numbers from "../../agent/config/stored/billNumberFiles.ts";
import {
  noteCopyContinued,
  noteCopyMade,
  readCopyLineage,
} from "../../agent/config/stored/copyLineageFile.ts";
import { keyHash, NO_PROFILE_PATH } from "../../agent/config/stored/ownerFiles.ts";
import { copyIdOf } from "../../agent/core/records/backupCopy.ts";
import { openBaselines } from "../../agent/services/metering/baselines.ts";
import { decodeRecords, encodeRecords } from "../../agent/services/metering/storedMeterRecords.ts";
import { CHEAP_SCRYPT } from "../support/fakes/cheapScrypt.ts";
import { eventLog } from "../support/fakes/eventLog.ts";
import { BACKUP_INDEX } from "./formats/samples/copies.ts";
import { RECOVERIES } from "./formats/samples/files.ts";
import { ANNA } from "./formats/samples/values.ts";
import { ownerOf, storeOf } from "./smallFiles.ts";

const PASSPHRASE = "teapot violin harbour moss";
const BACKUP_CODE = "C8RM-0123-4567-89AB-CDEF";
const METER = { point: null, meter: 0, role: "generation", serial: "36257100" } as const;
const NEW_ACTIONS = [
  ...["viewing-allowed", "viewing-withdrawn", "logins-always", "logins-open", "logins-closed"],
  ...["reports-ended", "protocol-upgraded", "copy-downloaded"],
  // This entry contradicts the stored choice, so that only the choice's own file can give the expected answer.
  "reports-allowed",
];

/** What the files say. */
export const LATER_SMALL_FILES = {
  bills: { copied: 41, used: 43, epoch: 2, isLastUnknown: true },
  invoiceEntry: {
    number: 1,
    atMs: 1_790_000_008_000,
    action: { kind: "invoice", from: 1_989_010, to: 1_989_011 },
    attempt: "1-invoice",
    files: [],
  },
  lineage: {
    order: BACKUP_INDEX.head.order,
    continuesOrder: 4_097,
    continuesMs: 1_790_000_003_000,
    made: [{ id: copyIdOf(BACKUP_INDEX.head).slice(0, 16), order: BACKUP_INDEX.head.order }],
  },
  areSpareKeysEqual: true,
  secondRecovery: "RECOVERY_SECOND",
  supportedGateways: [{ name: "oak-1", hasIdOfKey: true }],
  owner: { allowsReports: false, keptBackupCodeHash: keyHash(BACKUP_CODE), allowsHttp: [false, false] },
  actions: NEW_ACTIONS,
  resets: [{ boundary: 1_989_001, registers: [[5n, 7n]] }],
  counted: [{ boundary: 1_989_004, registers: [[11n, 13n]] }],
  refusesProfile: true,
  meterRecords: {
    meters: [
      {
        ...METER,
        observed: {
          at: 1_989_002,
          powerW: 450,
          stepWh: 10,
          stale: 0,
          jumped: [],
          isYield: false,
          repeated: null,
          registers: [],
        },
        baseline: { since: 1_989_003, until: 1_989_004, oldWh: 91_000, newWh: 12 },
        histories: [
          { changedAt: 1_989_006, earlierAt: 1_989_005, hasGap: true, peakW: Array(24).fill(900), days: 3 },
        ],
      },
    ],
    losses: [],
    excesses: [
      {
        ...METER,
        cause: { kind: "overcounted" },
        sinceMs: 1_790_000_004_000,
        untilMs: 1_790_000_005_000,
        counted: { importWh: 0, exportWh: 8_000 },
        implied: { importWh: 0, exportWh: 300 },
      },
    ],
    dropped: [{ point: "flat-3", from: 1_989_007, to: 1_989_008, noticedAtMs: 1_790_000_006_000 }],
    withdrawals: [{ from: 1_989_009, sequence: 77 }],
  },
};

/** Adds the files to a directory that `writeSmallFiles` has written. */
export async function writeLaterSmallFiles(data: string): Promise<void> {
  const { bills, invoiceEntry, lineage, resets, counted, meterRecords } = LATER_SMALL_FILES;
  await numbers.startCountingCopiedBills(data, bills.copied);
  await numbers.noteUsedNumber(data, bills.used);
  await numbers.noteLastBillEpoch(data, bills.epoch);
  await numbers.noteLastBillUnknown(data);
  await writeAccountsJson(join(data, entryPath(invoiceEntry.number)), historyEntry, invoiceEntry);

  await noteCopyContinued(data, { order: lineage.continuesOrder, madeAtMs: lineage.continuesMs });
  await noteCopyMade(data, BACKUP_INDEX.head);

  // The encrypted file has the secrets of the words, so it also fixes how they are derived.
  const { publicKey, table } = drawWords();
  await writeSpareKey(data, publicKey, table);
  await writeSpareKey(data, publicKey, await sealAdminKey(secretsOfWords(table), PASSPHRASE, CHEAP_SCRYPT));
  await publishOnce({ directories: [data] }, RECOVERIES.minimal, async () => {});

  const supportKey = newSupportKey();
  await writeFile(join(data, INSTALLER_KEY), supportKey);
  await listGateway(data, { name: "oak-1", id: supportIdOf(supportKey) }, "kept");

  await allowReports({ files: ownerOf(data), audit: async () => {} }, false);
  await ownerOf(data).allowProfile(false);
  await noteBackupCodeKept(ownerOf(data), BACKUP_CODE);
  for (const action of NEW_ACTIONS) await appendAudit(data, { atMs: 1_790_000_007_000, action });

  await (await baselineOf(data)).setResets(resets);
  await (await baselineOf(data)).setCounted(counted);
  await writeFile(join(data, "meter-records.json"), encodeRecords(meterRecords));
}

/** Returns the equivalent of {@link LATER_SMALL_FILES} that today's code reads from the files. */
export async function readLaterSmallFiles(data: string): Promise<unknown> {
  const { keptBackupCodeHash, keys } = await ownerOf(data).choices();
  const supportId = supportIdOf(await readFile(join(data, INSTALLER_KEY), "utf8"));
  const recorded = refuseSecondRecovery({ directories: [data] }, RECOVERIES.minimal.previous);

  return {
    secondRecovery: await recorded.catch(({ code }) => code),
    bills: {
      copied: numbers.lastCopiedBill(data),
      used: numbers.lastUsedNumber(data),
      epoch: numbers.lastBillEpoch(data),
      isLastUnknown: numbers.isLastBillUnknown(data),
    },
    invoiceEntry: await readEntry(data, 1),
    lineage: readCopyLineage(data),
    areSpareKeysEqual: isDeepStrictEqual(
      secretsOfWords(new TextDecoder().decode(await spareKeyFile(data, ".txt"))),
      await openAdminKey(await spareKeyFile(data, ".edso"), PASSPHRASE),
    ),
    supportedGateways: (await listedGateways(data)).map(({ name, id }) => ({
      name,
      hasIdOfKey: id === supportId,
    })),
    owner: {
      allowsReports: allowsReports(data),
      keptBackupCodeHash,
      allowsHttp: keys.map(({ allowsHttp }) => allowsHttp),
    },
    actions: readAudit(data).map(({ action }) => action),
    resets: (await baselineOf(data)).resets(),
    counted: (await baselineOf(data)).counted(),
    refusesProfile: existsSync(join(data, NO_PROFILE_PATH)),
    meterRecords: decodeRecords(await readFile(join(data, "meter-records.json"))),
  };
}

async function spareKeyFile(data: string, ending: string): Promise<Uint8Array> {
  const name = (await readdir(data)).find((one) => one.startsWith("spare-key-") && one.endsWith(ending));
  return new Uint8Array(await readFile(join(data, name ?? "")));
}

async function baselineOf(data: string) {
  const { load, keep } = storeOf(data, "baselines.cbor");
  const baselines = await openBaselines({ load: () => load().catch(() => null), keep }, eventLog());
  return baselines({ id: ANNA, meters: [METER] });
}
