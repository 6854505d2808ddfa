/** Checks what the work has produced: the backup, the bills and the payments. */
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { existingStore } from "../../../agent/adapters/store/existingStore.ts";
import type { BillsPreview } from "../../../agent/app/accounts/accountingViews.ts";
import { LEDGER_EXPORT, readPiece } from "../../../agent/app/backup/fullContents.ts";
import { openBackup } from "../../../agent/app/backup/openBackup.ts";
import { checkFile } from "../../../agent/app/backup/sealedStream.ts";
import { encodeExportItem } from "../../../agent/app/ledger/exportFormat.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { height } from "../../../agent/core/units.ts";
import { openZip } from "../../../agent/input/zipArchive.ts";
import type { LedgerStore } from "../../../agent/ports/ledgerStore.ts";
import { PASSWORD } from "../../support/accounts/accountsManager.ts";
import type { OwnerWork } from "./ownerWork.ts";

/** A statement about the run, and whether it is true. */
export type Check = readonly [holds: boolean, statement: string];

const MICRO_COINS_PER_CENT = 10_000;
const MAX_ZIP_BYTES = 2 ** 30;

/** Checks that the reviewed bills are issued, add up to the ledger's total, and are in the ZIP file. */
export function billChecks(reviewed: BillsPreview, afterwards: BillsPreview, zipFile: Uint8Array): Check[] {
  const totalsOf = ({ bills }: BillsPreview) => bills.map(({ number, totalCents }) => [number, totalCents]);
  const { bills, check } = afterwards;
  const isIssued = bills.length > 0 && bills.every(({ standing }) => standing === "issued");
  const zip = openZip(zipFile, MAX_ZIP_BYTES, (why) => new Error(`the ZIP file of the bills: ${why}`));
  const textOf = (ending: string) =>
    Buffer.from([...zip].find(([name]) => name.endsWith(ending))?.[1]() ?? []).toString("latin1");
  // A bill for both purchases and sales shows no total of the two, and a site's own bill asks for nothing.
  const isInZip = ({ number, totalCents, openCents }: BillsPreview["bills"][number]) =>
    /^%PDF-.*%%EOF\s*$/s.test(textOf(`-bill-${number}.pdf`)) &&
    [totalCents, openCents].some((cents) =>
      textOf(`-bill-${number}.html`)
        .replaceAll(",", "")
        .includes((Math.abs(cents) / 100).toFixed(2)),
    );
  return [
    [
      isIssued && isDeepStrictEqual(totalsOf(reviewed), totalsOf(afterwards)),
      `${bills.length} bills are issued as reviewed`,
    ],
    [
      check.billedCents - check.billRoundingCents === check.ledgerCents,
      `the bills total ${check.billedCents} cents, with ${check.billRoundingCents} of rounding, and the ledger has ${check.ledgerCents}`,
    ],
    [bills.every(isInZip), "the ZIP file has a complete PDF of each bill, and a web page with its amount"],
  ];
}

/** Checks the backup and the payments against the ledger of the stopped gateway, whose head was at `before`. */
export async function ledgerChecks(
  { directory, height: before }: { readonly directory: string; readonly height: number },
  backupFile: string,
  payments: OwnerWork["payments"],
): Promise<Check[]> {
  const store = await existingStore(join(directory, "ledger"));
  try {
    const saved = await lastSavedBlock(backupFile, store);
    const paid = await paidCentsAbove(store, before);
    return [
      [saved >= before, `the backup decrypts, and equals the ledger from block 1 to block ${saved}`],
      [
        isDeepStrictEqual(
          paid,
          payments.map(({ cents }) => cents),
        ),
        `the new blocks have ${paid.length} payments, which are the ${payments.length} amounts of the bank file`,
      ],
    ];
  } finally {
    await store.close();
  }
}

/** Returns the last block of the backup, or 0 if any byte of its ledger differs from the store's. */
async function lastSavedBlock(path: string, store: LedgerStore): Promise<number> {
  const backup = await openBackup(await checkFile(path), PASSWORD);
  let last = 0;
  let expected = Buffer.alloc(0);
  for await (const record of backup.records()) {
    const [name, piece] = readPiece(record, path);
    if (name !== LEDGER_EXPORT) continue;
    const items: Uint8Array[] = [expected];
    for (let bytes = expected.length; bytes < piece.length; bytes += items.at(-1)!.length) {
      const stored = await store.block(height(++last));
      if (stored === null) return 0;
      items.push(encodeExportItem({ kind: "block", ...stored }));
    }
    expected = Buffer.concat(items);
    if (!expected.subarray(0, piece.length).equals(piece)) return 0;
    expected = expected.subarray(piece.length);
  }
  return expected.length === 0 ? last : 0;
}

/** Returns the amounts of the payments that took effect, in ascending order. */
async function paidCentsAbove(store: LedgerStore, before: number): Promise<number[]> {
  const amounts: bigint[] = [];
  const head = (await store.head())!;
  for (const { block } of await store.blocks(height(before + 1), head.height - before)) {
    const read = readBlock(block);
    for (const { signed, refusal } of read.kind === "accept" ? read.value.body.transactions : []) {
      const { content } = signed.transaction;
      if (refusal !== null) continue;
      if (content.kind === "payment") amounts.push(content.amount);
      for (const step of content.kind === "accounts" ? content.steps : [])
        if (step.kind === "book" && step.reason === "payment") amounts.push(step.amount);
    }
  }
  return amounts.map((amount) => Number(amount) / MICRO_COINS_PER_CENT).sort((one, other) => one - other);
}
