/** Asks a regional service for its name, its currency and its public keys. */
import { REGION_IDENTITY_PATH, type RegionIdentity, regionIdentity } from "../../api/regionIdentity.ts";
import { AgentError } from "../../core/errors.ts";
import type { RegionAddress } from "../../ports/region.ts";
import { askService, type ServiceResponse, withoutAnswer } from "./askService.ts";

/** Somebody is waiting for the answer. */
const TIMEOUT_MS = 15_000;
const MAX_ANSWER_BYTES = 4_096;

/** @throws AgentError with a `LinkFailure` as its code */
export async function askIdentity({ url, caPem }: RegionAddress): Promise<RegionIdentity> {
  const response = await askService({
    url,
    path: REGION_IDENTITY_PATH,
    caPem,
    mediaType: "application/json",
    maxAnswerBytes: MAX_ANSWER_BYTES,
    timeoutMs: TIMEOUT_MS,
  });
  const identity = response.kind === "failed" ? undefined : identityIn(response);
  if (identity !== undefined) return identity;
  const { code, says } = response.kind === "failed" ? response : withoutAnswer(response);
  throw new AgentError(code, { why: says });
}

function identityIn({ status, body }: ServiceResponse): RegionIdentity | undefined {
  if (status !== 200 || body === null) return undefined;
  try {
    return regionIdentity.parse(JSON.parse(new TextDecoder().decode(body)));
  } catch {
    return undefined;
  }
}
