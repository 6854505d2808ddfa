/** `edso records fetch`: downloads records and decrypts them on the reader's own computer. */

import { Command } from "commander";
import { downloadRecords, throwIfForged, throwIfUnavailable } from "../../app/records/download.ts";
import type { ReaderContext } from "../../app/records/recordInquiry.ts";
import { csvText } from "../../core/ledger/reports/csv.ts";
import { type RecordContent, readContent } from "../../core/records/content.ts";
import { cidOf } from "../../core/records/entry.ts";
import { contentKeyOf, recordAssociatedData } from "../../core/records/keyEnvelope.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import { covers } from "../../core/records/timeRange.ts";
import { unixMs } from "../../core/units.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import type { CarriedRecord } from "../../ports/records.ts";
import { pointJson } from "../meter/profile.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { dayRangeText } from "./days.ts";
import { type ReaderFlags, readerContextOf, withReaderOptions } from "./readerContext.ts";

type Flags = ReaderFlags & { readonly car?: string };

const HEADINGS = ["time", "meter", "role", "power_W", "import_Wh", "export_Wh"];

export function fetchCommand(dependencies: CliDependencies): Command {
  return withReaderOptions(new Command("fetch"), "decrypt records and print their samples as CSV")
    .option("--car <file>", "read a file from `edso records export` instead of contacting a gateway")
    .action(async (owner: string | undefined, flags: Flags) => {
      const { terminal } = dependencies;
      const readerContext = await readerContextOf(owner, flags, dependencies);
      let shown = 0;
      const show = async (record: CarriedRecord) => {
        if (record.block.length === 0) return;
        const content = await opened(readerContext, record);
        await terminal.write(flags.json === true ? jsonOf(content) : csvOf(content, shown === 0));
        shown += 1;
      };
      if (flags.car !== undefined) await showFile(readerContext, flags.car, show);
      else
        await downloadRecords(readerContext, async ({ keyEnvelopes, blockOf }) => {
          for (const keyEnvelope of keyEnvelopes)
            await show({ keyEnvelope, block: await blockOf(keyEnvelope) });
        });
      if (shown === 0 && flags.json !== true)
        terminal.error(`edso: no records found for ${dayRangeText(readerContext.asked.span)}\n`);
    });
}

async function showFile(
  readerContext: ReaderContext,
  path: string,
  show: (record: CarriedRecord) => Promise<void>,
): Promise<void> {
  let lacking = 0;
  for await (const record of readerContext.tools.readCar(streamInputFile(path))) {
    throwIfForged(readerContext, record.keyEnvelope);
    if (!covers(readerContext.asked.span, record.keyEnvelope.body.entry.span)) continue;
    lacking += Number(record.block.length === 0);
    await show(record);
  }
  throwIfUnavailable(lacking);
}

async function opened(
  { tools, secret }: ReaderContext,
  { keyEnvelope, block }: CarriedRecord,
): Promise<RecordContent> {
  const { ownerKey, entry } = keyEnvelope.body;
  const key = contentKeyOf(keyEnvelope, secret);
  const unpacked =
    key && (await tools.packing.unpack(block, key, recordAssociatedData(ownerKey, entry.span)));
  const content = unpacked && readContent(unpacked, entry.span);
  if (content !== null) return content;
  throw new RecordsError("RECORD_UNREADABLE", {
    why: `${cidOf(entry.digest)} ${key === null ? "is encrypted for a different key" : "contains no load profile that this release can read"}`,
  });
}

function jsonOf({ roles, points }: RecordContent): string {
  return points.map((point) => pointJson({ ...point, atMs: unixMs(point.atMs) }, roles)).join("");
}

function csvOf({ roles, points }: RecordContent, isFirst: boolean): string {
  const rows = points.map(({ atMs, meter, activePowerW, importWh, exportWh }) =>
    [new Date(atMs).toISOString(), meter, roles[meter], activePowerW, importWh, exportWh].map(
      (cell) => cell ?? "",
    ),
  );
  return csvText(isFirst ? [HEADINGS, ...rows] : rows);
}
