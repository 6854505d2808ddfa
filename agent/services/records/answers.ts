/**
 * Handles one message of the records protocol. An outside reader can request and fetch records, but cannot
 * change them.
 */

import { isAgentError } from "../../core/errors.ts";
import {
  encodeRecordsAnswer,
  type RecordsAnswer,
  type RecordsQuestion,
  readQuestion,
  refusedWith,
} from "../../core/records/message.ts";
import type { Asker } from "./accessRequests.ts";
import type { RecordsParts } from "./parts.ts";
import { askLinked } from "./peerRequests.ts";
import type { RecordsModules } from "./recordsContext.ts";

/** Decodes an untrusted message and returns the encoded response. Every refusal is counted. */
export async function answerQuestion(
  modules: RecordsModules,
  parts: RecordsParts,
  encoded: Uint8Array,
  asker: Asker,
): Promise<Uint8Array> {
  const read = readQuestion(encoded);
  const failed = (error: unknown) => {
    if (!isAgentError(error)) throw error;
    return refusedWith(error.code);
  };
  const answer =
    read.kind === "accept"
      ? await answerTo(modules, parts, read.value, asker).catch(failed)
      : refusedWith(read.code);
  // The response to a forwarded message comes from another gateway, which can choose any code, so it is not
  // counted.
  const isPassed = read.kind === "accept" && read.value.kind === "pass";
  if (answer.kind === "refused" && !isPassed) modules.refusals.note(answer.code, "records", asker);
  return encodeRecordsAnswer(answer);
}

async function answerTo(
  modules: RecordsModules,
  { desk: accessRequests, holdings, repair, receipts, inquiries }: RecordsParts,
  question: RecordsQuestion,
  asker: Asker,
): Promise<RecordsAnswer> {
  // Anybody may ask these four questions, because each carries its own signature or ticket.
  if (question.kind === "request") return accessRequests.request(question.signed, asker);
  if (question.kind === "block") return accessRequests.block(question.ticket, question.digest, asker);
  if (question.kind === "inquiry") return inquiries.take(question.signed);
  if (question.kind === "inquiries") return inquiries.list(question.atSeconds, question.signature);

  // The others change or reveal what this gateway stores for its neighbours.
  if (asker === "reader") return refusedWith("ACCESS_READ_ONLY");
  switch (question.kind) {
    case "stock":
      return holdings.stock(question.owner);
    case "hold": {
      const code = await holdings.take(question.keyEnvelopes, question.block);
      return code === null ? { kind: "done" } : refusedWith(code);
    }
    case "lost":
      repair.noteLoss(question.gateway);
      return { kind: "done" };
    case "receipt":
      return receipts.give(question.owner, question.span);
    case "copy":
    case "bills":
    case "backup":
      return refusedWith("BAD_SHAPE");
    case "pass": {
      // A question is passed on only once, so that it cannot travel in a circle.
      const inner = readQuestion(question.question);
      return inner.kind === "accept" && inner.value.kind !== "pass"
        ? askLinked(modules, question.to, inner.value)
        : refusedWith("BAD_SHAPE");
    }
    default:
      return question satisfies never;
  }
}
