/** `edso upload`: carries uploads and their answer between the running agent and files. */

import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { Command } from "commander";
import type { LocalApi } from "../../api/endpoints.ts";
import type { UploadFilesView } from "../../api/printed/gateway.ts";
import type { TakenAnswerView, UploadRequest } from "../../api/region.ts";
import type { WithheldView } from "../../api/uploadNotices.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { codeText } from "../../codes/codes.ts";
import { MAX_ANSWER_BYTES } from "../../core/region/uploadAnswer.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { errnoOf, writeNewFile } from "../shared/terminal/files.ts";
import { print } from "../shared/terminal/print.ts";
import { withProgress } from "../shared/terminal/progress.ts";
import { withheldLines } from "./uploadsText.ts";

type Flags = AgentFlags & { readonly out?: string; readonly answer?: string };
type UploadFile = UploadFilesView["files"][number];

/** The agent builds an upload at half speed. A Pi Zero in a street of 200 needs minutes for the largest. */
const BUILD_TIMEOUT_MS = 1_800_000;

export function uploadCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command())
    .option("--out <folder>", "write the blocks that the region lacks to this folder")
    .option("--answer <file>", "the region's latest answer, whose transactions are submitted")
    .action((flags: Flags) => upload(flags, dependencies));
}

async function upload(flags: Flags, dependencies: BaseDependencies): Promise<void> {
  if (flags.out === undefined && flags.answer === undefined)
    throw usageError("neither --out nor --answer was given", "add --out FOLDER, --answer FILE, or both");
  const socket = flags.socket ?? placesOf(flags, dependencies).api.socket;
  const agent = dependencies.agentClient(socket, { timeoutMs: BUILD_TIMEOUT_MS });
  const answer =
    flags.answer === undefined
      ? null
      : await agent.takeAnswer(await readInputFile(flags.answer, MAX_ANSWER_BYTES));
  const written =
    flags.out === undefined
      ? { files: [] }
      : await writeUploads(agent, answer?.wanted ?? null, flags.out, dependencies);
  print(flags, dependencies, { schema: "edso.upload-files/1", answer, ...written } as const, uploadText);
}

async function writeUploads(
  agent: LocalApi,
  first: UploadRequest["wanted"],
  folder: string,
  { terminal }: BaseDependencies,
): Promise<Pick<UploadFilesView, "files" | "withheld">> {
  const { microgrid, ledger } = await agent.status();
  await mkdir(folder, { recursive: true }).catch((cause: unknown) => {
    throw new AppError("CLI_FILE_UNWRITABLE", { path: folder, errno: errnoOf(cause) }, cause);
  });
  const held = Math.max(first?.next ?? 1, ledger.base) - 1;
  const task = { label: "Writing", total: ledger.height - held, unit: "blocks" };
  return withProgress(terminal, task, async (report) => {
    const files: UploadFile[] = [];
    let withheld: WithheldView | undefined;
    for (let wanted = first; ;) {
      const { cbor, blocks, following, ...built } = await agent.buildUpload({ wanted });
      // The names sort in the order in which the files must be posted.
      const name = `${microgrid.id}-${digits(ledger.height, 7)}-${digits(files.length + 1, 3)}.upload`;
      const path = join(folder, name);
      const bytes = Buffer.from(cbor, "base64");
      await writeNewFile(path, bytes);
      files.push({ path, bytes: bytes.length, blocks });
      withheld = together(withheld, built.withheld);
      report((blocks?.last ?? held) - held);
      if (following === null || (blocks?.last ?? 0) >= ledger.height)
        return { files, ...(withheld && { withheld }) };
      wanted = following;
    }
  });
}

function together(one: WithheldView | undefined, other: WithheldView | undefined): WithheldView | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return {
    intervals: one.intervals + other.intervals,
    drawWh: one.drawWh + other.drawWh,
    fedInWh: one.fedInWh + other.fedInWh,
    homes: [...new Set([...one.homes, ...other.homes])].sort(),
    canAllAgree: one.canAllAgree && other.canAllAgree,
  };
}

function digits(value: number, length: number): string {
  return String(value).padStart(length, "0");
}

function uploadText({ answer, files, withheld }: UploadFilesView): string {
  const written = files.map(({ path, blocks }) =>
    blocks === null
      ? `wrote ${path}: no new blocks`
      : `wrote ${path}: blocks ${blocks.first} to ${blocks.last}`,
  );
  const cost = withheld ? withheldLines(withheld) : [];
  const next = "next: post the files with `edso region upload`, and bring its answer back";
  return `${[...(answer ? answerLines(answer) : []), ...written, ...cost, ...(files.length > 0 ? [next] : [])].join("\n")}\n`;
}

function answerLines({ refusal, wanted, transactions }: TakenAnswerView): readonly string[] {
  const explained = (code: string) => `${codeText(code)?.what ?? "unknown reason"} (${code})`;
  const outcomes = transactions.map(({ sequence, state, code }) => {
    const outcome = {
      submitted: "submitted; it is waiting for a block",
      known: "already submitted",
      deferred: "not submitted yet; the region offers it again",
      refused: `refused: ${explained(code ?? "")}`,
    }[state];
    return `transaction ${sequence} of the GridAdmin: ${outcome}`;
  });
  return [
    ...(refusal === null ? [] : [`the region refused the upload: ${explained(refusal.code)}`]),
    ...(wanted === null ? [] : [`the region has the blocks up to ${wanted.next - 1}`]),
    ...(outcomes.length === 0 ? ["the answer has no transactions"] : outcomes),
  ];
}
