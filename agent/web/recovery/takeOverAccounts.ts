/** The server side of the page at `#/backup/accounts`, which makes this gateway the treasurer's. */

import { readStreetAccounts, type StreetAccounts } from "../../app/accounts/street/streetAccounts.ts";
import { gatewayText, whyNotTreasurer } from "../../app/accounts/street/treasurer.ts";
import { markReconciled, type TakeOverPlan, takeOver } from "../../app/accounts/treasury/takeOver.ts";
import { readDisplayNames } from "../../config/stored/displayNameFiles.ts";
import { encode } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { AccountsRequest } from "./recoveryRequests.ts";
import type { TakeOverReview } from "./recoveryViews.ts";

/** Ends the operation at its plan. */
class Reviewed extends Error {
  readonly review: TakeOverReview;

  constructor(review: TakeOverReview) {
    super("the plan is only reviewed");
    this.review = review;
  }
}

/**
 * Returns the plan for review, or carries it out if the request has its digest. Returns null once nothing is left to do.
 *
 * @throws AccountsError `PAGE_REVIEW_OUTDATED`, `PAGE_NOT_NOW`; the errors of {@link takeOver}
 */
export function takeOverAccounts(
  { modules, installer }: PageParts,
  { sealedKey, accounts, digest, acceptedIbans }: AccountsRequest,
  passphrase: string,
): Promise<TakeOverReview | null> {
  return installer.inTurn(async () => {
    const admin = await modules.prices.openAdmin(Buffer.from(sealedKey, "base64"), passphrase);
    const street = await streetOf(modules);
    const packing = await modules.recovery.packing();
    if (!isInForce("treasurer", street.genesis, street.state)) throw new AccountsError("PAGE_NOT_NOW");
    const confirm = async (plan: TakeOverPlan) => {
      const review = reviewOf(street, plan);
      if (digest === undefined) throw new Reviewed(review);
      if (digest !== review.digest) throw new AccountsError("PAGE_REVIEW_OUTDATED");
    };
    const agent = modules.recovery.agent();
    return takeOver(street, { agent, packing, admin, accounts, acceptedIbans, confirm }).then(
      () => null,
      (error: unknown) => (error instanceof Reviewed ? error.review : Promise.reject(error)),
    );
  });
}

export async function reconcile({ modules }: PageParts): Promise<void> {
  const street = await streetOf(modules);
  const refusal = await whyNotTreasurer({ kind: "street", street });
  if (refusal !== null) throw refusal;
  await markReconciled(street);
}

function reviewOf(street: StreetAccounts, plan: TakeOverPlan): TakeOverReview {
  const { former, installs, has, last, destinations, replaced, mayLackChanges, unprotected } = plan;
  const facts = [
    former,
    installs?.digest ?? null,
    has.lastBill,
    has.lastSepaFile,
    last.lastBill,
    last.lastSepaFile,
    JSON.stringify([destinations, mayLackChanges]),
  ];
  return {
    digest: hashOf(encode(facts)),
    installsCopy: installs !== null,
    has,
    last,
    home: shownName(gatewayText(street, plan.gateway), readDisplayNames(street.modules.dataDirectory)),
    destinations,
    replaced,
    mayLackChanges,
    unprotected,
    discards: plan.discards,
    isFromUnconfirmed: plan.isFromUnconfirmed,
    unknownIbans: plan.unknownIbans,
    keepsSettings: plan.keepsSettings,
  };
}

async function streetOf({ site, recovery, dataDirectory, clock }: PageModules): Promise<StreetAccounts> {
  const context = await site.street();
  return readStreetAccounts({
    ledger: site.ledger,
    agent: recovery.agent(),
    context,
    dataDirectory,
    env: process.env,
    nowMs: clock.nowMs,
  });
}
