/** SHA-256 from OpenSSL, which is seven times as fast as the core's portable implementation. */
import type * as original from "../../../../agent/core/hash.ts";
import { digestBytes, digestHex } from "./quickDigest.ts";

export * from "../../../../agent/core/hash.ts";
export const hashOf: typeof original.hashOf = (bytes) => digestHex("sha256", bytes) as original.Hash;
export const sha256Of: typeof original.sha256Of = (...parts) => digestBytes("sha256", parts);
