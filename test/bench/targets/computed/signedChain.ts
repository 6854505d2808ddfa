/** Builds chains with real signatures and prices, and measures the cost of a signature alone. */
import { generateKeyPairSync, sign, verify } from "node:crypto";
import { batchVerify } from "../../../../agent/adapters/signer/batchVerify.ts";
import type { LedgerContext } from "../../../../agent/core/ledger/state/context.ts";
import { ChainBuilder, FIRST_INTERVAL, testContext } from "../../../support/ledger/chainBuilder.ts";
import { signPolicy, testPolicy } from "../../../support/ledger/testPolicy.ts";

const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
const MESSAGE = new Uint8Array(104);
const SIGNATURE = sign("sha256", MESSAGE, privateKey);

/**
 * Returns generation and consumption in Wh. Every second member sells, the short side alternates, and ties are
 * frequent.
 */
export function energyOf(member: number, round: number): readonly [number, number] {
  const amount = 100 + 37 * ((member * 5 + round) % 7);
  return member % 2 === 0 ? [50 + amount * (round % 2 === 0 ? 3 : 1), 50] : [0, 2 * amount + 1];
}

export function signedChain(members: number, blocks: number): ChainBuilder {
  const context = testContext(members, {
    mode: "grid-tied",
    policies: [signPolicy(testPolicy(FIRST_INTERVAL))],
  });
  const chain = new ChainBuilder(context);
  for (let round = 0; round < blocks; round += 1)
    chain.settle([
      Object.fromEntries(context.roster.members.map(({ name }, at) => [name, energyOf(at, round)])),
    ]);
  return chain;
}

/** Returns the context with the verifier of a gateway that has not seen any signature yet. */
export function asGateway(context: LedgerContext): LedgerContext {
  return { ...context, voters: { ...context.voters, verify: batchVerify() } };
}

/** Verifies a signature repeatedly with OpenSSL alone. */
export function verifyRaw(times: number): void {
  for (let done = 0; done < times; done += 1) verify("sha256", MESSAGE, publicKey, SIGNATURE);
}
