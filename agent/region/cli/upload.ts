/** `edso region upload`: posts the files that `edso upload` wrote on a gateway, and saves the answer. */
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Command } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { writeNewFile } from "../../cli/shared/terminal/files.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { AgentError } from "../../core/errors.ts";
import { MAX_UPLOAD_BYTES, openUpload, UPLOAD_MEDIA_TYPE } from "../../core/region/upload.ts";
import { readUploadAnswer, type UploadAnswer } from "../../core/region/uploadAnswer.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { type ApiClient, type ApiFlags, apiClient, refusalOf, withApiOptions } from "./apiClient.ts";
import type { RegionDependencies } from "./dependencies.ts";
import type { Incoming } from "./send.ts";

/** The files of several years exceed the service's rate limit, which admits the largest file once in 64 seconds. */
const WAITS = { perFile: 5, longestSeconds: 120 } as const;

type Flags = ApiFlags & { readonly answer: string };
type Posted = Incoming & { readonly path: string; readonly answer: UploadAnswer };

/** The output of `edso region upload --json`. */
export type PostedUploads = {
  readonly files: number;
  /** The height of the newest block that the service holds. */
  readonly height: number | null;
  /** The number of transactions in the answer. */
  readonly transactions: number;
  readonly answer: string;
};

export function uploadCommand(dependencies: RegionDependencies): Command {
  return withApiOptions(new Command(), { needsToken: false })
    .argument("<files...>", "upload files of one street, oldest first")
    .requiredOption("--answer <file>", "new file for the answer, which goes back to the gateway")
    .action((paths: readonly [string, ...string[]], flags: Flags) => upload(paths, flags, dependencies));
}

async function upload(
  paths: readonly [string, ...string[]],
  flags: Flags,
  dependencies: RegionDependencies,
): Promise<void> {
  // The service counts the transactions in an answer as fetched, so the answer must not be lost.
  if (existsSync(flags.answer)) throw new AppError("CLI_FILE_EXISTS", { path: flags.answer });
  await checkFiles(paths);
  const api = await apiClient(flags, dependencies, { needsToken: false });
  let posted = await post(api, paths[0], dependencies);
  for (const path of paths.slice(1))
    if (posted.answer.refusal === null) posted = await post(api, path, dependencies);
  const { refusal, wanted, transactions } = posted.answer;
  // A refusal is worth taking back if it tells the gateway where to continue.
  if (wanted !== null) await writeNewFile(flags.answer, posted.bytes);
  if (refusal !== null) {
    const saved = wanted === null ? "" : `; the answer in ${flags.answer} asks for block ${wanted.next}`;
    const why = `${posted.path} was refused${refusal.detail && `: ${refusal.detail}`}${saved}`;
    // The usual advice for these is to wait, because a gateway would try again.
    const isPassing = posted.status === 429 || posted.status >= 500;
    const advice = isPassing && { fix: "post this file and the following ones again later" };
    throw new AgentError(refusal.code, { path: posted.path, why, ...advice });
  }
  const facts = { files: paths.length, height: wanted && wanted.next - 1, transactions: transactions.length };
  print(flags, dependencies, { ...facts, answer: flags.answer }, postedText);
}

/** Checks every file before the first is posted. The service verifies the signatures. */
async function checkFiles(paths: readonly string[]): Promise<void> {
  const streets = new Set<string>();
  for (const path of paths) {
    const opened = openUpload(await readInputFile(path, MAX_UPLOAD_BYTES), () => true);
    if (opened.kind !== "accept")
      throw usageError(`${path} is damaged, or is not an upload`, "use the files that `edso upload` wrote");
    streets.add(opened.value.chainId);
  }
  if (streets.size > 1)
    throw usageError("the files are from several streets", "run the command once for each street");
}

async function post(api: ApiClient, path: string, { terminal }: RegionDependencies): Promise<Posted> {
  const upload = await readInputFile(path, MAX_UPLOAD_BYTES);
  const send = () => api.postBytes("/uploads", UPLOAD_MEDIA_TYPE, upload);
  let incoming = await send();
  for (let waits = 0; waits < WAITS.perFile && /^\d+$/.test(incoming.retryAfter ?? ""); waits++) {
    const seconds = Math.min(Number(incoming.retryAfter), WAITS.longestSeconds);
    if (terminal.isAttended) terminal.error(`The service limits uploads. Waiting for ${seconds} s.\n`);
    await sleep(seconds * 1_000);
    incoming = await send();
  }
  const read = readUploadAnswer(Uint8Array.from(incoming.bytes));
  if (read.kind !== "accept") throw refusalOf(incoming);
  return { ...incoming, path, answer: read.value };
}

function postedText({ height, transactions, answer }: PostedUploads): string {
  return [
    `the region has the blocks up to ${height}`,
    `wrote ${answer}: ${transactions === 1 ? "1 transaction" : `${transactions} transactions`} for the street`,
    "next: give that file to `edso upload --answer` on the gateway\n",
  ].join("\n");
}
