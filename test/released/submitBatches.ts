/** Gives a running stored street a block with 200 payments, and a block that admits three homes. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { loadKeys } from "../../agent/adapters/signer/keyFiles.ts";
import { peerIdOf } from "../../agent/adapters/transport/peerId.ts";
import type { DsoView } from "../../agent/api/governance.ts";
import type { VotesView } from "../../agent/api/votes.ts";
import { chainContext, type LedgerContext } from "../../agent/core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  type TransactionContent,
  transactionSignBytes,
} from "../../agent/core/ledger/state/transaction.ts";
import { openGenesisFile } from "../../agent/core/membership/genesisFile.ts";
import { type MixedStreet, WITNESS } from "../rigs/releases/mixedStreet.ts";
import { paymentsOf } from "../support/ledger/batchCases.ts";
import { testEnrolment, verify } from "../support/ledger/chainBuilder.ts";
import { signMessage } from "../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../support/streets/memoryStreet.ts";
import { accepted } from "./formats/vector.ts";
import type { StoredStreet } from "./storedStreet.ts";

const PAYMENTS = 200;
/** These homes never start a gateway, so they keep waiting for their vote. */
const NEWCOMERS = ["dep5", "dep6", "dep7"];

/** Returns once the new homes are members. */
export async function submitBatches(street: MixedStreet, stored: StoredStreet): Promise<void> {
  const file = readFileSync(join(stored.directoryOf(WITNESS), "genesis.cbor"));
  const context = chainContext(accepted(openGenesisFile(new Uint8Array(file), verify)), verify);
  await settleTogether(street, context, paymentsOf(context, PAYMENTS));
  const { microgridId } = context.genesis;
  const admissions = NEWCOMERS.map((name): TransactionContent => {
    const enrolment = testEnrolment(name, undefined, {
      microgridId,
      peerId: peerIdOf(secretKeyOf(`peer of ${name}`)),
      addresses: ["/ip4/127.0.0.1/tcp/1"],
    });
    return { kind: "roster", change: { kind: "admit", enrolment, isVoter: true } };
  });
  await settleTogether(street, context, admissions);
  const { open } = await street.ask<VotesView>(WITNESS, "votes");
  await street.block((await street.height()) + 1, stored.members);
  await Promise.all(
    stored.members.flatMap((member) =>
      open.slice(-NEWCOMERS.length).map(({ number }) => street.post(member, "vote", { number, isYes: true })),
    ),
  );
  const { withoutVote } = await street.ask<DsoView>(WITNESS, "dso", (view) => view.withoutVote.length > 0);
  assert.equal(withoutVote.map(({ name }) => name).sort(), NEWCOMERS);
}

/** Submits the first transaction last, so that no block can take a part of the batch while the rest is submitted. */
async function settleTogether(
  street: MixedStreet,
  { roster }: LedgerContext,
  contents: readonly TransactionContent[],
): Promise<void> {
  const keys = await loadKeys(street.keysOf("grid-admin-2"));
  const { nextAdminSequence: first } = await street.ask<DsoView>(WITNESS, "dso");
  for (const [index, content] of [...contents.entries()].reverse()) {
    const transaction = { signer: GRID_ADMIN, sequence: first + index, content } as const;
    const signature = signMessage(
      keys.ledger,
      transactionSignBytes(transaction, roster.chainId, roster.epoch),
    );
    await street.post(WITNESS, "transactions", encodeTransaction({ transaction, signature }));
  }
  const after = await street.ask<DsoView>(WITNESS, "dso", (view) => view.nextAdminSequence > first);
  assert.is(after.nextAdminSequence, first + contents.length);
}
