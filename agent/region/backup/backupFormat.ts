/**
 * The format of a backup, which is the same for all engines: JSON lines, compressed with gzip.
 *
 * @source docs/reference/region/service.md, "Backup file"
 */
import { pipeline } from "node:stream";
import { createGunzip } from "node:zlib";
import * as z from "zod";
import { isAgentError } from "../../core/errors.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import { RegionError } from "../regionError.ts";

/** A line has one batch of rows. The largest rows hold an upload of 4 MiB. */
const MAX_LINE_BYTES = 256 * 2 ** 20;
const NEWLINE = 0x0a;

/** The names and bounds become part of a statement, so they are checked strictly. */
const identifier = z.string().regex(/^[a-z][a-z0-9_]{0,62}$/);
const rangeBound = z.string().regex(/^FOR VALUES FROM \('[\d :.+-]+'\) TO \('[\d :.+-]+'\)$/);

const headerSchema = z.object({
  format: z.literal("edso-region-backup/1"),
  createdAt: z.iso.datetime(),
  region: z.object({ name: z.string(), timeZone: z.string(), currency: z.string() }),
  migrations: z.array(z.string()),
  partitions: z.array(z.object({ name: identifier, parent: identifier, bound: rangeBound })),
});
/** Each row is PostgreSQL's text of a record. */
const batchSchema = z.object({ table: identifier, rows: z.array(z.string()) });
const endSchema = z.object({ totalRows: z.int() });

export type BackupHeader = z.infer<typeof headerSchema>;
export type Batch = z.infer<typeof batchSchema>;
export type BackupLine = BackupHeader | Batch | z.infer<typeof endSchema>;

/** What a complete backup holds. */
export type BackupSummary = Pick<BackupHeader, "createdAt" | "region"> & {
  readonly streets: number;
  readonly rows: number;
};

/** An open backup. `forEach` reads the rest of the file, and throws at its end unless it was complete. */
export type OpenBackup = {
  readonly header: BackupHeader;
  forEach(take: (batch: Batch) => Promise<unknown>): Promise<BackupSummary>;
};

/**
 * Opens a backup, and reads its header.
 *
 * @throws RegionError `REGION_BACKUP_DAMAGED`, FileError
 */
export async function openBackup(path: string): Promise<OpenBackup> {
  const lines = linesOf(path);
  const header = parsed(headerSchema, (await lines.next()).value, "it is not a backup of a region");
  const forEach: OpenBackup["forEach"] = async (take) => {
    let streets = 0;
    let rows = 0;
    let isComplete = false;
    for await (const line of lines) {
      const next = parsed(z.union([batchSchema, endSchema]), line, "it has an invalid line");
      isComplete = "totalRows" in next && next.totalRows === rows;
      if ("totalRows" in next) continue;
      await take(next);
      rows += next.rows.length;
      streets += next.table === "street" ? next.rows.length : 0;
    }
    if (!isComplete) throw damaged("it is incomplete");
    return { createdAt: header.createdAt, region: header.region, streets, rows };
  };
  return { header, forEach };
}

/** Reads a whole backup without restoring it. @throws the errors of {@link openBackup} */
export async function checkBackup(path: string): Promise<BackupSummary> {
  return (await openBackup(path)).forEach(async () => {});
}

async function* linesOf(path: string): AsyncGenerator<unknown, void> {
  let parts: Buffer[] = [];
  let length: number = 0;
  try {
    // The loop gets every error of the pipeline, so its callback has nothing to do.
    for await (const chunk of pipeline(streamInputFile(path), createGunzip(), () => {})) {
      let rest: Buffer = chunk;
      for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
        yield JSON.parse(Buffer.concat([...parts, rest.subarray(0, end)]).toString("utf8"));
        [parts, length, rest] = [[], 0, rest.subarray(end + 1)];
      }
      parts.push(rest);
      length += rest.length;
      if (length > MAX_LINE_BYTES) throw damaged("a line is too long");
    }
  } catch (cause) {
    throw isAgentError(cause) ? cause : damaged("it is not a complete gzip file of JSON lines");
  }
}

function parsed<Line>(schema: z.ZodType<Line>, line: unknown, fault: string): Line {
  const result = schema.safeParse(line);
  if (result.success) return result.data;
  throw damaged(fault);
}

function damaged(why: string): RegionError {
  return new RegionError("REGION_BACKUP_DAMAGED", { why });
}
