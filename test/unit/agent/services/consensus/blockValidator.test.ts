/** How a gateway validates a decided block. */
import { suite } from "uvu";
import { ZERO_HASH } from "../../../../../agent/core/hash.ts";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import {
  type BlockValidatorModules,
  blockValidator,
} from "../../../../../agent/services/consensus/blockValidator.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { testContext } from "../../../../support/ledger/chainBuilder.ts";

const test = suite("block validator");

test("an invalid block is refused even when a quorum has certified it", async () => {
  const context = testContext(4);
  const { decided } = blockValidator({
    context,
    ledger: { state: genesisState(context) },
  } as BlockValidatorModules);
  const certificate = { height: 1, blockHash: ZERO_HASH } as Parameters<typeof decided>[0];
  await failsWith(() => decided(certificate, Uint8Array.of(0)), "AGREEMENT_CERTIFIED_INVALID");
});

test.run();
