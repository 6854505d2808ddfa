/**
 * Faster replacements for parts of the product in the rig's bundle. A signature is a hash, which is as long and as
 * incompressible as a real one. During a timed step, the replacements cost as much as the originals.
 */
import { hash } from "node:crypto";
import { nodeVerifier as productVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { equalBytes, joinBytes as productJoin } from "../../../agent/core/bytes.ts";
import * as product from "../../../agent/core/signature.ts";
import type { Verifier } from "../../../agent/ports/signer.ts";

/** Later protocol versions use the rules of the newest real one. */
export const NEWEST_PROTOCOL_VERSION = 200;

const SAMPLE = new Uint8Array(32).fill(1);
const REAL = [product.publicKeyOf(SAMPLE), SAMPLE, product.signMessage(SAMPLE, SAMPLE)] as const;
let isTimed = false;

/** Runs the work and returns its CPU time in seconds, summed over all threads. */
export async function timed(work: () => Promise<unknown>): Promise<number> {
  const from = process.cpuUsage();
  isTimed = true;
  await work();
  isTimed = false;
  const { user, system } = process.cpuUsage(from);
  return (user + system) / 1e6;
}

export const publicKeyOf = remembered(product.publicKeyOf);

/** Joins bytes in Node's pool of small buffers. */
export function joinBytes(...parts: readonly Uint8Array[]): Uint8Array {
  if (isTimed) return productJoin(...parts);
  const { buffer, byteOffset, length } = Buffer.concat(parts);
  return new Uint8Array(buffer, byteOffset, length);
}

export function signMessage(secretKey: Uint8Array, message: Uint8Array): Uint8Array {
  return digest("sha512", Buffer.concat([publicKeyOf(secretKey), message]));
}

export function nodeVerifier(): Verifier {
  const { verify } = productVerifier();
  return {
    verify: (publicKey, message, signature) =>
      (!isTimed || verify(...REAL)) &&
      equalBytes(signature, digest("sha512", Buffer.concat([publicKey, message]))),
  };
}

/** Hashes into a string, which is several times cheaper to create than a Buffer. */
function digest(algorithm: string, bytes: Uint8Array): Uint8Array {
  const text = hash(algorithm, bytes, "binary");
  const digested = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) digested[at] = text.charCodeAt(at);
  return digested;
}

function remembered<Given, Answer>(compute: (given: Given) => Answer): (given: Given) => Answer {
  const answers = new Map<unknown, Answer>();
  return (given) => {
    const key: unknown =
      given instanceof Uint8Array ? Reflect.apply(String.fromCharCode, null, given) : given;
    if (!answers.has(key)) answers.set(key, compute(given));
    return answers.get(key) as Answer;
  };
}
