/**
 * External stores for copies of an owner's records: an S3-compatible bucket, or the RPC port of an IPFS node.
 *
 * @source docs/reference/protocol/records.md, "External storage"
 */
import { AwsV4Signer } from "aws4fetch";
import {
  type HttpRequest,
  readResponse,
  sendRequest,
  urlBelow,
  withTimeLimit,
} from "../../base/httpRequest.ts";
import { hashOf } from "../../core/hash.ts";
import { cidOf, MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import type { ExternalStore } from "../../ports/records.ts";
import { carHead } from "./carFile.ts";

/** Long enough to upload the largest block over a slow connection. */
const REQUEST_TIMEOUT_MS = 60_000;

/**
 * An S3 bucket. The secret is read for each request, so a corrected secret file takes effect without a
 * restart.
 */
export type Bucket = {
  readonly url: string;
  readonly region: string;
  readonly accessKeyId: string;
  readonly secret: () => Promise<string>;
};

/**
 * Returns a store that uses an S3 bucket. The owner's key envelope is stored next to each block, so the
 * bucket and a backup are enough to restore everything.
 */
export function objectStore(
  { url, region, accessKeyId, secret }: Bucket,
  stopped: AbortSignal,
): ExternalStore {
  const ask = async (method: string, name: string, content?: Uint8Array) => {
    const headers = { "x-amz-content-sha256": hashOf(content ?? new Uint8Array()) };
    const login = { accessKeyId, secretAccessKey: await secret(), region, service: "s3" };
    const signed = await new AwsV4Signer({
      ...login,
      url: urlBelow(url, `/${name}`),
      method,
      headers,
    }).sign();
    return askStore(
      `${signed.url}`,
      { method, headers: Object.fromEntries(signed.headers), body: content },
      stopped,
    );
  };
  return {
    url,
    put: async ({ keyEnvelope, block }) => {
      const cid = cidOf(keyEnvelope.body.entry.digest);
      await ask("PUT", `${cid}`, block);
      await ask("PUT", `${cid}.car`, carHead([keyEnvelope]));
    },
    get: (digest) => ask("GET", `${cidOf(digest)}`),
    remove: async (digest) => {
      for (const ending of [".car", ""]) await ask("DELETE", `${cidOf(digest)}${ending}`);
    },
  };
}

/**
 * Returns a store that uses an IPFS node. Key envelopes are not stored there, because anyone can copy data
 * from an IPFS node and such a copy cannot be erased.
 */
export function ipfsNode(url: string, stopped: AbortSignal): ExternalStore {
  const ask = (command: string, form: HttpRequest = {}) =>
    askStore(urlBelow(url, `/api/v0/${command}`), { method: "POST", ...form }, stopped);
  return {
    url,
    put: async ({ keyEnvelope, block }) => {
      const answer = await ask("block/put?cid-codec=raw&mhtype=sha2-256&pin=true", await formWith(block));
      if (!answer.includes(`${cidOf(keyEnvelope.body.entry.digest)}`))
        throw new RecordsError("RECORDS_STORE", { why: "the store did not respond with the block's CID" });
    },
    get: (digest) => ask(`block/get?offline=true&arg=${cidOf(digest)}`),
    remove: async (digest) => {
      await ask(`pin/rm?arg=${cidOf(digest)}`).catch((error: Error) => {
        if (!error.message.includes("not pinned")) throw error;
      });
      // Kubo reports a block that it keeps, such as one inside a pinned folder, with the status 200.
      const answer = await ask(`block/rm?force=true&arg=${cidOf(digest)}`);
      const reason = /"Error":\s*"(?!")([\w :]{0,100})/.exec(answer.toString("latin1"))?.[1];
      if (reason !== undefined)
        throw new RecordsError("RECORDS_STORE", {
          why: `the store did not delete ${cidOf(digest)}: ${reason}`,
          isKept: true,
        });
    },
  };
}

/** Wraps a block as a form's file. */
async function formWith(block: Uint8Array): Promise<HttpRequest> {
  const form = new FormData();
  form.append("data", new Blob([new Uint8Array(block)]));
  const encoded = new Response(form);
  return { headers: Object.fromEntries(encoded.headers), body: new Uint8Array(await encoded.arrayBuffer()) };
}

/** Returns the body of a successful response. Redirects are not followed, so only the configured address is contacted. */
async function askStore(url: string, request: HttpRequest, stopped: AbortSignal): Promise<Buffer> {
  const { status, body } = await withTimeLimit(
    { timeoutMs: REQUEST_TIMEOUT_MS, stopped },
    async (signal) => {
      const response = await sendRequest(url, { ...request, signal });
      return { status: response.statusCode ?? 0, body: await readResponse(response, MAX_RECORD_BYTES) };
    },
    ({ error }) => {
      throw new RecordsError("RECORDS_STORE", { why: "the store does not respond" }, error);
    },
  );

  if (body === null)
    throw new RecordsError("RECORDS_STORE", { why: "the store sent more than any block has" });
  if (status >= 200 && status <= 299) return body;
  const errorCode = /(?:<Code>|"Message":")([\w ]{1,60})/.exec(body.toString("latin1"))?.[1] ?? "";
  throw new RecordsError("RECORDS_STORE", {
    why: `the store responded with status ${status} ${errorCode}`.trim(),
  });
}
