/** Noise, on OpenSSL alone. For short messages the library would take two modules of WebAssembly, which cost memory. */
import { noise } from "@libp2p/noise";
import { defaultCrypto, nodeCrypto } from "@libp2p/noise/crypto";

/** @returns what secures every connection */
export function encryption(): ReturnType<typeof noise> {
  return noise({ crypto: { ...defaultCrypto, ...nodeCrypto } });
}
