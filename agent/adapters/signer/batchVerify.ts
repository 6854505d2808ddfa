/**
 * A verifier that caches valid signatures, and verifies those of many blocks in parallel on Node's thread
 * pool. The cache helps because a reading arrives by gossip and again in its block. Likewise, a certificate
 * arrives as votes, with its block, and in the next block.
 */
import { hashOfParts } from "../../core/hash.ts";
import { isAcceptable, type Verify } from "../../core/signature.ts";
import type { BatchVerify } from "../../ports/signer.ts";
import { type NodeVerifier, nodeVerifier } from "./nodeVerifier.ts";

/**
 * The cache holds between this many valid signatures and twice as many. That covers the readings and votes of
 * 200 gateways.
 */
const REMEMBERED = 1_024;

/** Wraps `openssl` with the cache and batching. The verdicts are the same. */
export function batchVerify(openssl: NodeVerifier = nodeVerifier()): BatchVerify {
  const good = recentlyGood();
  let pending: Map<string, Promise<boolean>> | null = null;

  const verify: Verify = (publicKey, message, signature) => {
    // After this check, the key and the signature have fixed lengths, so concatenating the three parts is
    // unambiguous.
    if (!isAcceptable(publicKey, signature)) return false;
    const id = hashOfParts(publicKey, signature, message);
    if (good.has(id) || pending?.has(id)) return true;

    // Inside a batch, a signature is assumed valid while other threads verify it.
    if (pending === null) return good.note(id, openssl.verify(publicKey, message, signature));
    pending.set(
      id,
      openssl.verifyLater(publicKey, message, signature).then((holds) => good.note(id, holds)),
    );
    return true;
  };

  const together = async <Result>(validate: () => Result): Promise<Result> => {
    const asked = new Map<string, Promise<boolean>>();
    let optimistic: { readonly result: Result } | null = null;
    pending = asked;
    try {
      optimistic = { result: validate() };
    } catch {
      // An invalid signature that was assumed valid may have caused the exception. If not, the second run
      // throws it again.
    }
    pending = null;

    // If any assumption was wrong, the validation runs again with real verdicts. The good signatures are then in the
    // cache.
    const verdicts = await Promise.all(asked.values());
    return optimistic === null || verdicts.includes(false) ? validate() : optimistic.result;
  };
  return Object.assign(verify, { together });
}

function recentlyGood() {
  let newer = new Set<string>();
  let older = new Set<string>();
  return {
    has: (id: string) => newer.has(id) || older.has(id),
    note(id: string, holds: boolean): boolean {
      if (holds && newer.add(id).size >= REMEMBERED) [newer, older] = [new Set(), newer];
      return holds;
    },
  };
}
