import type { TransactionView } from "../../../api/governance.ts";
import { isInForce } from "../../../core/ledger/state/protocolVersion.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { msg } from "../../../input/message.ts";
import type { Signer } from "../../../ports/signer.ts";
import { untilDecided } from "../../admin/awaitOutcome.ts";
import { listChanges } from "../../admin/readQueue.ts";
import { submitWithUpgrade, type Upgrade } from "../../admin/upgrade.ts";
import { BillingError } from "../billingError.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { TreasuryError } from "./treasuryError.ts";

/**
 * Checks that the gateway is running and has the street's newest block. A gateway that is behind does not
 * know the newest payments.
 *
 * @throws TreasuryError `BOOKS_BEHIND`; ApiError
 */
export async function assertCurrent({ modules }: StreetAccounts): Promise<void> {
  const { sync, settlement } = await modules.agent.status();
  if (sync.behindBy > 0)
    throw new TreasuryError("BOOKS_BEHIND", {
      why: msg`this gateway is ${sync.behindBy} blocks behind the street`,
    });
  if (settlement.state === "no-quorum")
    throw new TreasuryError("BOOKS_BEHIND", { why: msg`this gateway does not receive new blocks` });
}

/**
 * Signs the contents, and resolves once the agent has stored all of them. If another transaction has arrived since
 * the accounts were read, the plan may be out of date, and nothing is stored. A payment names this gateway, so
 * that a block refuses it if another one has become the treasurer's meanwhile.
 *
 * @throws BillingError `BOOKS_BUSY`; TreasuryError `BOOKS_BEHIND`; ApiError
 */
export async function submitPlanned(
  street: StreetAccounts,
  contents: readonly TransactionContent[],
  admin: Signer,
  upgrade: Upgrade | null = null,
): Promise<readonly TransactionView[]> {
  const { modules, nextSequence: sequence } = street;
  await assertCurrent(street);
  const overtaken = () =>
    new BillingError("BOOKS_BUSY", { sequence, why: msg`another transaction took number ${sequence}` });
  const isGuarded = isInForce("treasurer", street.genesis, street.state);
  const gateway = isGuarded ? ((await modules.agent.treasurer()).self as MemberId) : null;
  const named = contents.map((one) =>
    one.kind === "payment" && gateway !== null ? { ...one, gateway } : one,
  );
  return submitWithUpgrade({ ...modules, admin, sequence, overtaken }, named, upgrade);
}

/**
 * Waits until blocks have applied all of the submitted transactions.
 *
 * @throws BillingError `BOOKS_BUSY`; TreasuryError `BOOKS_BEHIND`; ApiError
 */
export async function untilApplied(
  street: StreetAccounts,
  submitted: readonly TransactionView[],
): Promise<void> {
  const { agent } = street.modules;
  await untilDecided(agent, submitted.at(-1)?.sequence ?? 0).catch(async (error: unknown) => {
    await assertCurrent(street);
    throw error;
  });
  const newest = new Map((await listChanges(agent)).map((change) => [change.transaction, change]));
  const refused = submitted.map(({ id }) => newest.get(id)).find((change) => change?.state === "refused");
  if (refused !== undefined)
    throw new BillingError("BOOKS_BUSY", {
      sequence: refused.sequence,
      why: msg`transaction ${refused.sequence} was refused: ${refused.why} (${refused.code})`,
    });
}
