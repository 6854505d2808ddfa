/** Caches signature checks, because tests and rigs read the same blocks many times. */
import { createHash } from "node:crypto";
import type { Verify } from "../../../agent/core/signature.ts";

/** The size of the cache, which is enough for a few streets. */
const MOST_VERDICTS = 200_000;

/** Wraps `verify` so that it checks the same bytes only once. */
export function rememberedVerify(verify: Verify): Verify {
  const verdicts = new Map<string, boolean>();
  return (publicKey, message, signature) => {
    const lengths = Uint32Array.of(publicKey.length, signature.length);
    const digest = createHash("sha256").update(lengths).update(publicKey).update(signature).update(message);
    const key = digest.digest("base64");
    const known = verdicts.get(key);
    if (known !== undefined) return known;
    if (verdicts.size >= MOST_VERDICTS) verdicts.clear();
    const verdict = verify(publicKey, message, signature);
    verdicts.set(key, verdict);
    return verdict;
  };
}
