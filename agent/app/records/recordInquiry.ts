/** Puts a request of the Regulator on the ledger, so that the household's gateway has to answer it. */

import type { Hash } from "../../core/hash.ts";
import { inquirySignBytes } from "../../core/records/inquiry.ts";
import type { Street } from "../../core/records/keyEnvelope.ts";
import { encodeQuestion, readRecordsAnswer } from "../../core/records/message.ts";
import type { AccessRequest } from "../../core/records/request.ts";
import { DAY_SECONDS, dayStart } from "../../core/records/timeRange.ts";
import type { ReaderConnection, ReaderTools } from "../../ports/records.ts";
import type { Identity } from "../../ports/signer.ts";

/**
 * Signs an inquiry for the requested days up to today, and sends it. A refusal does not stop the download, because
 * older protocol versions list no inquiries.
 *
 * @returns the code with which the gateway refused it, or null
 */
export async function recordInquiry(
  { asked, identity, street, note, nowMs }: ReaderContext,
  connection: ReaderConnection,
): Promise<string | null> {
  const atSeconds = Math.floor(nowMs() / 1_000);
  const span = { from: asked.span.from, to: Math.min(asked.span.to, dayStart(atSeconds) + DAY_SECONDS) };
  if (span.from >= span.to) return null;
  const inquiry = { owner: asked.owner, span, atSeconds };
  const signed = { inquiry, signature: await identity.sign(inquirySignBytes(inquiry, street.chainId)) };
  const answer = readRecordsAnswer(await connection.ask(encodeQuestion({ kind: "inquiry", signed })));
  if (answer.kind === "done") {
    note(
      "the ledger records this inquiry; `edso access inquiries` shows whether the household's gateway has answered",
    );
    return null;
  }
  const code = answer.kind === "refused" ? answer.code : answer.kind;
  note(`the gateway did not put this inquiry on the ledger (${code}); ${adviceFor(code)}`);
  return code;
}

function adviceFor(code: string): string {
  // The gateway has already allowed the request itself, so the key is right.
  if (code === "INQUIRY_NOT_PERMITTED")
    return "if its first days are too old for a new inquiry, request the newer days on their own";
  return /^(ACCESS|INQUIRY|RECORDS)_/.test(code)
    ? "repeat the request later, or send it to another gateway with --via"
    : "inquiries need protocol version 5";
}

/** Everything that a reader needs to request records. */
export type ReaderContext = {
  readonly tools: ReaderTools;
  readonly street: Street;
  readonly identity: Identity;
  readonly secret: Uint8Array;
  readonly asked: Omit<AccessRequest, "atSeconds" | "nonce">;
  /** The hash that the ledger has for the one requested record, if a light node was used. */
  readonly digest: Hash | null;
  readonly nowMs: () => number;
  /** Prints a remark on standard error, unless the output is JSON. */
  readonly note: (text: string) => void;
  /** Opens a connection, which the caller must close. */
  readonly connect: () => Promise<ReaderConnection>;
};
