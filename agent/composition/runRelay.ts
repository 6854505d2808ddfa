/** Assembles a relay from adapters. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../adapters/clock/systemClock.ts";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { createKeys, loadKeys } from "../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../adapters/signer/nodeVerifier.ts";
import { addressFile } from "../adapters/transport/addressFile.ts";
import { MAX_PASSES } from "../adapters/transport/relay/relayRegister.ts";
import { startRelay } from "../adapters/transport/relay/relayServer.ts";
import type { RelayPlan } from "../cli/shared/dependencies.ts";
import { MAX_PASS_BYTES } from "../core/membership/pass.ts";
import type { Relay } from "../ports/relay.ts";

/** Starts a relay, and resolves once it is listening. Its keys are generated at the first start. */
export async function runRelay({ dataDirectory, ...plan }: RelayPlan): Promise<Relay> {
  const keys = join(dataDirectory, "keys");
  if (!existsSync(keys)) await createKeys(keys);
  const { transport } = await loadKeys(keys);
  const logger = openLogger({ level: "info", write: (line) => void process.stderr.write(line) });
  return startRelay({
    ...plan,
    secretKey: transport,
    passStore: (chainId) =>
      addressFile(join(dataDirectory, `passes-${chainId}.cbor`), MAX_PASSES * MAX_PASS_BYTES),
    verify: nodeVerifier().verify,
    clock: systemClock({ trust: "assume" }),
    logger,
  });
}
