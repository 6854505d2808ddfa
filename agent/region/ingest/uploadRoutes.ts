/** `POST /api/v1/uploads`. It needs no login, because each upload is signed. Every status code has the same body. */
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { encode } from "../../core/codec.ts";
import { AgentError, isAgentError } from "../../core/errors.ts";
import {
  encodeUpload,
  MAX_UPLOAD_BYTES,
  openUpload,
  UPLOAD_MEDIA_TYPE,
  UPLOAD_PATH,
} from "../../core/region/upload.ts";
import { encodeUploadAnswer } from "../../core/region/uploadAnswer.ts";
import { PUBLIC_KEY_BYTES } from "../../core/signature.ts";
import { reject } from "../../core/verdict.ts";
import { bodyBytes } from "../http/input.ts";
import type { RequestContext } from "../http/requestContext.ts";
import { statusOf } from "../http/responses.ts";
import { publicRoute, type Route } from "../http/route.ts";
import { type Region, streetIdOf } from "../region.ts";
import { type Receipt, receiveOpened, refused } from "./receiveUpload.ts";
import { TokenBuckets } from "./tokenBuckets.ts";
import { type Origin, SMALL_BODY_BYTES, UploadLimits } from "./uploadLimits.ts";

/** Any other refusal means that the upload is invalid. */
const STATUSES: Readonly<Record<string, ContentfulStatusCode>> = {
  stored: 200,
  known: 200,
  UPLOAD_UNKNOWN_SENDER: 403,
  UPLOAD_UNKNOWN_STREET: 404,
  UPLOAD_BLOCKS_MISSING: 409,
  UPLOAD_FORKED: 409,
};
const INVALID = 422;

const NO_BYTES = new Uint8Array();
/** An upload has only one encoding, so the sender's key always ends here. */
const KEY_END =
  encodeUpload(new Uint8Array(PUBLIC_KEY_BYTES), NO_BYTES, NO_BYTES).length - 2 * encode(NO_BYTES).length;
/** Each kind of failure of the service is logged once a minute. */
const LOG_RATE = { burst: 1, perSecond: 1 / 60 } as const;

export function uploadRoutes(region: Region): readonly Route[] {
  const limits = new UploadLimits(region.now);
  const logged = new TokenBuckets<string>(LOG_RATE, region.now);
  const post = publicRoute({ method: "post", path: UPLOAD_PATH }, async ({ context }) => {
    try {
      const receipt = await receive(region, limits, context);
      return respond(context, receipt, STATUSES[receipt.result] ?? INVALID);
    } catch (error) {
      const status = statusOf(error);
      const { code, detail } = isAgentError(error) ? error : new AgentError("UNEXPECTED");
      if (status >= 500 && logged.waitSeconds(code) === 0) {
        logged.take(code);
        region.log.error("region.upload.failed", error);
      }
      if (detail.retryAfterSeconds !== undefined)
        context.header("retry-after", `${detail.retryAfterSeconds}`);
      // The details of the service's own failures may name its database.
      return respond(context, refused(reject(code, status >= 500 ? "" : `${detail.why ?? ""}`)), status);
    }
  });
  return [post];
}

async function receive(region: Region, limits: UploadLimits, context: RequestContext): Promise<Receipt> {
  const originOf = (chunks: readonly Uint8Array[]): Origin => ({
    address: context.env.client,
    key: Buffer.concat(chunks, KEY_END).toString("base64", KEY_END - PUBLIC_KEY_BYTES),
  });
  const large: { bytes: number; leave?: (bytes: number) => void } = { bytes: 0 };
  try {
    const bytes = await bodyBytes(context, MAX_UPLOAD_BYTES, (chunks, length) => {
      large.bytes = length;
      if (length > SMALL_BODY_BYTES) large.leave ??= limits.admitLarge(originOf(chunks));
    });
    const origin = originOf([bytes]);
    return await limits.examine(origin, async () => {
      const opened = openUpload(bytes, region.verify);
      if (opened.kind !== "accept") return refused(opened);
      const upload = opened.value;
      return limits.signed(origin, streetIdOf(upload.chainId), () => receiveOpened(region, upload));
    });
  } finally {
    large.leave?.(large.bytes);
  }
}

function respond(context: RequestContext, receipt: Receipt, status: ContentfulStatusCode): Response {
  context.set("result", receipt.result);
  context.header("content-type", UPLOAD_MEDIA_TYPE);
  return context.body(new Uint8Array(encodeUploadAnswer(receipt)), status);
}
