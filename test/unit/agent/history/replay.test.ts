import { suite } from "uvu";
import * as assert from "uvu/assert";
import { batchVerify } from "../../../../agent/adapters/signer/batchVerify.ts";
import { nodeVerifier } from "../../../../agent/adapters/signer/nodeVerifier.ts";
import type { ChainEntry } from "../../../../agent/core/ledger/chain/chain.ts";
import { genesisState } from "../../../../agent/core/ledger/state/context.ts";
import { publicKeyOf, signMessage, type Verify } from "../../../../agent/core/signature.ts";
import { replay } from "../../../../agent/history/replay.ts";
import { ChainBuilder, testContext } from "../../../support/ledger/chainBuilder.ts";

const BLOCKS = 40;
const DID = { dep1: [300, 10], dep2: [0, 90], dep3: [0, 70], dep4: [5, 5] } as const;
const context = testContext(4);
const chain = new ChainBuilder(context);
for (let at = 1; at <= BLOCKS; at += 1) chain.settle([DID]);

async function verdicts(verify: Verify, entries: Iterable<ChainEntry>, said: string[] = []) {
  const own = { ...context, voters: { ...context.voters, verify } };
  for await (const { verdict } of replay(own, genesisState(own), entries))
    said.push(verdict.kind === "accept" ? "accept" : verdict.code);
  return said;
}

const test = suite("replay");

test("verifies each reading and each vote once, off the main thread", async () => {
  const { verifyLater } = nodeVerifier();
  let count = 0;
  const verify = batchVerify({
    verify: () => false,
    verifyLater: (...asked) => {
      count += 1;
      return verifyLater(...asked);
    },
  });
  assert.equal(await verdicts(verify, chain.entries), Array(BLOCKS).fill("accept"));
  assert.is(count, BLOCKS * (4 + 3));
});

test("stops at a forged reading in a certified block as sequential verification does, also on a second run", async () => {
  const forged = new ChainBuilder(context);
  forged.settle([DID]);
  const readings = forged.readings(forged.state.nextInterval, DID);
  forged.append(
    forged.assembleOf([readings.with(0, { ...readings[0]!, signature: readings[1]!.signature })]),
  );
  forged.settle([DID]);
  const batched = batchVerify();
  for (const verify of [nodeVerifier().verify, batched, batched])
    assert.equal(await verdicts(verify, forged.entries), ["accept", "BAD_SIGNATURE"]);
});

test("yields the blocks before one that cannot be read", async () => {
  function* entries() {
    yield* chain.entries.slice(0, 2);
    throw new Error("unreadable");
  }
  const said: string[] = [];
  await verdicts(batchVerify(), entries(), said).catch(({ message }) => said.push(message));
  assert.equal(said, ["accept", "accept", "unreadable"]);
});

test("a cached or anticipated signature check validates nothing else", async () => {
  const secret = new Uint8Array(32).fill(1);
  const other = new Uint8Array(32).fill(2);
  const key = publicKeyOf(secret);
  const signature = signMessage(secret, secret);
  const verify = batchVerify();
  assert.is(verify(key, secret, signature), true);
  assert.is(verify(publicKeyOf(other), secret, signature), false);
  const judged = verify.together(() => {
    if (verify(key, other, signature)) throw new Error("over what nobody has signed");
    return "refused";
  });
  assert.is(verify(key, other, signature), false);
  assert.is(await judged, "refused");
  const offCurve = Uint8Array.of(2, ...new Uint8Array(32).fill(255));
  assert.is(await verify.together(() => verify(offCurve, secret, signature)), false);
});

test.run();
