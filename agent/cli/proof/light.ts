/**
 * `edso light`: follows a street's headers, certificates and pointers to records, which it downloads from a
 * gateway that it need not trust.
 */

import { Command } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { explain, explanationText } from "../../app/failures/failures.ts";
import { LightNode } from "../../app/proofs/lightNode.ts";
import { LightPointers } from "../../app/proofs/lightPointers.ts";
import { readResponse, sendRequest } from "../../base/httpRequest.ts";
import { privateOrigin } from "../../base/httpsAddress.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import { isAgentError } from "../../core/errors.ts";
import { type CertifiedHeader, MAX_RUN_BYTES, readHeaderRun } from "../../core/ledger/proofs/headerRun.ts";
import { MAX_POINTER_RUN_BYTES, readPointerRun } from "../../core/ledger/proofs/recordPointers.ts";
import { type Refusal, reject } from "../../core/verdict.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { pause, untilInterrupted } from "../shared/terminal/terminal.ts";

type Flags = {
  readonly genesis: string;
  readonly dir: string;
  readonly keyFile?: string;
  readonly once?: boolean;
  readonly json?: boolean;
};

/**
 * Requests a route and returns the CBOR in one field of the response. Returns null at the end of the
 * membership history, and if the gateway does not serve pointers.
 */
type Ask = (route: string, field: string) => Promise<Uint8Array | null>;

const ANSWER_LIMIT_MS = 30_000;
/** Allows for Base64 encoding and the JSON around it. */
const MAX_ANSWER_BYTES = 2 * Math.max(MAX_RUN_BYTES, MAX_POINTER_RUN_BYTES);
const MAX_KEY_BYTES = 1_024;
/** The web UI serves at most 60 requests per second. */
const BETWEEN_REQUESTS_MS = 17;

export function lightCommand(dependencies: CliDependencies): Command {
  return new Command()
    .argument("<url>", "URL of a gateway's web UI, such as http://192.168.1.20")
    .requiredOption("--genesis <file>", "the street's genesis file")
    .requiredOption("--dir <dir>", "data directory of the light node")
    .option("--key-file <file>", "file with the API key from `edso owner key NAME --light` on that gateway")
    .option("--once", "catch up and exit (default: poll once per interval until Ctrl-C)")
    .option("--json", "print each new head as JSON")
    .action((url: string, flags: Flags) =>
      untilInterrupted(dependencies.terminal, (signal) => follow(url, flags, dependencies, signal)),
    );
}

async function follow(
  url: string,
  flags: Flags,
  { terminal, verify }: CliDependencies,
  signal: AbortSignal,
): Promise<void> {
  if (!/^https?:\/\//.test(url) || !URL.canParse(url))
    throw usageError(
      `${url} is not a valid HTTP URL`,
      "use the address of the gateway's web UI, such as http://192.168.1.20",
    );
  const context = await readGenesisFile(flags.genesis, verify);
  const ask = requester(url, await keyHeaders(flags.keyFile), signal);
  const node = await LightNode.open(flags.dir, context);
  const pointers = await LightPointers.open(flags.dir, node);
  const note = notesOnce(terminal, flags);
  for (let printedHeight = -1; !signal.aborted; printedHeight = node.height) {
    await catchUp(node, ask)
      .then(() => followPointers(node, pointers, ask, note))
      .catch((error: unknown) => {
        const isTransient = isAgentError(error) && error.code === "LIGHT_UNANSWERED";
        if (!isTransient || flags.once === true) throw error;
        if (!signal.aborted) terminal.error(explanationText(explain(error)));
      });
    const head = {
      schema: "edso.light/1",
      height: node.height,
      blockHash: node.head,
      pointersHeight: pointers.height,
    };
    if (node.height > printedHeight)
      terminal.out(
        flags.json === true ? `${JSON.stringify(head)}\n` : `block ${node.height}  ${node.head}\n`,
      );
    if (flags.once === true) return;
    await pause(context.genesis.intervalMs, signal);
  }
}

/**
 * Downloads headers until there are no new ones. Each batch starts with the light node's own head, so that a
 * fork is detected before any of it is stored.
 */
async function catchUp(node: LightNode, ask: Ask): Promise<void> {
  for (let reached = -1; node.height > reached;) {
    reached = node.height;
    const run = readHeaderRun((await ask(`headers/${reached}`, "cbor")) ?? new Uint8Array());
    if (run.kind !== "accept") throw refused(run);
    const take = async (headers: readonly CertifiedHeader[]) => {
      const refusal = await node.addHeaders(headers);
      if (refusal !== null) throw refused(refusal);
    };
    if (reached > 0) await take(run.value.slice(0, 1));
    await followRosterHistory(node, ask, run.value.at(-1)?.header.height ?? 0);
    await take(run.value);
  }
}

/** Downloads the pointers of the blocks whose headers the light node has. */
async function followPointers(
  node: LightNode,
  pointers: LightPointers,
  ask: Ask,
  note: (text: string) => void,
): Promise<void> {
  for (let reached = -1; pointers.height > reached && pointers.height < node.height;) {
    reached = pointers.height;
    const encoded = await ask(`pointers/${reached + 1}`, "cbor");
    if (encoded === null)
      return note("this gateway serves no pointers to records; they are fetched once it is updated");
    const run = readPointerRun(encoded);
    if (run.kind !== "accept") throw refused(run);
    const { first } = run.value;
    if (first > reached + 1 && (await node.headerAt(Math.min(first - 1, node.height))) !== null)
      note(`this gateway has pruned the blocks before ${first}, so their pointers and erasures are missing`);
    const refusal = await pointers.add(run.value);
    if (refusal !== null) throw refused(refusal);
  }
  await pointers.prune();
}

/** Returns a function that prints each remark once on standard error, unless the output is JSON. */
function notesOnce(terminal: CliDependencies["terminal"], { json }: Flags): (text: string) => void {
  let last = "";
  return (text) => {
    if (text !== last && json !== true) terminal.error(`edso: ${text}\n`);
    last = text;
  };
}

async function followRosterHistory(node: LightNode, ask: Ask, until: number): Promise<void> {
  for (let above = node.rosterHistoryHeight; above < until;) {
    const entry = await ask(`trail/${above}`, "entry");
    if (entry === null) return;
    const taken = await node.addChange(entry);
    if (taken.kind !== "accept") throw refused(taken);
    if (taken.value <= above) throw refused(reject("TRAIL_ORDER"));
    above = taken.value;
  }
}

function refused({ code, detail = "" }: Refusal): AppError {
  return new AppError(code === "GENESIS_OUTDATED" ? code : "LIGHT_REFUSED", {
    why: `${code} ${detail}`.trim(),
  });
}

async function keyHeaders(path: string | undefined): Promise<Record<string, string>> {
  if (path === undefined) return {};
  const key = decodeText(await readInputFile(path, MAX_KEY_BYTES)).trim();
  if (!/^\w+$/.test(key))
    throw usageError(
      `${path} does not contain an API key`,
      "save the single line that `edso owner key` prints to this file",
    );
  return { authorization: `Bearer ${key}` };
}

function requester(url: string, headers: Record<string, string>, interrupted: AbortSignal): Ask {
  return async (route, field) => {
    await pause(BETWEEN_REQUESTS_MS, interrupted);
    try {
      interrupted.throwIfAborted();
      const signal = AbortSignal.timeout(ANSWER_LIMIT_MS);
      // The light node verifies all that it receives, and its key reads no household data, so any certificate will do.
      const request = { headers, signal, rejectUnauthorized: false };
      const answer = await sendRequest(`${privateOrigin(url)}/api/v1/${route}`, request);
      const bytes = await readResponse(answer, MAX_ANSWER_BYTES);
      if (bytes === null) throw new Error(`the response is larger than ${MAX_ANSWER_BYTES} bytes`);
      const body = JSON.parse(bytes.toString());
      if (body.code === "API_NO_SUCH_CHANGE") return null;
      if (typeof body[field] !== "string")
        throw new Error(`HTTP ${answer.statusCode} ${String(body.code).slice(0, 64)}`);
      return Uint8Array.from(Buffer.from(body[field], "base64"));
    } catch (error) {
      throw new AppError("LIGHT_UNANSWERED", { url }, (error as Error).cause ?? error);
    }
  };
}
