/** Reads and describes a street's link to a region. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { LinkView, RegionConnectionView } from "../../api/printed/regionConnection.ts";
import { toHex } from "../../core/bytes.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import { type RegionLink, regionLinkOf } from "../../core/ledger/state/regionState.ts";
import { currencyOf } from "../../core/market/policy.ts";
import { fingerprint } from "../../core/records/reader.ts";
import { queueAfter } from "../admin/readQueue.ts";
import { ledgerOf } from "../admin/signingStreet.ts";
import { headState } from "../ledger/reader/states.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";

/** What a running gateway knows about the link. */
export type LinkFacts = {
  readonly isSupported: boolean;
  readonly inForce: RegionLink | null;
  /** The link after the changes that are waiting for a block. */
  readonly newest: RegionLink | null;
  readonly isWaiting: boolean;
  readonly currency: string | null;
  /** The GridAdmin's first free sequence number. */
  readonly sequence: number;
};

export async function readLink(agent: LocalApi, context: LedgerContext): Promise<LinkFacts> {
  // The queue is read first, so that a block between the two reads cannot hide a transaction.
  const queued = waitingTransactions(await agent.charter());
  const state = await headState({ source: ledgerOf({ agent }), context });
  const { waiting, nextSequence: sequence } = queueAfter(state, queued);
  const last = waiting.flatMap(({ content }) => (content.kind === "region" ? content : [])).at(-1);
  const inForce = regionLinkOf(state);
  return {
    inForce,
    sequence,
    newest: last === undefined ? inForce : last.link,
    isSupported: isInForce("regionLink", context.genesis, state),
    isWaiting: last !== undefined,
    currency: currencyOf(state),
  };
}

/** Returns the link, and the state of this gateway's uploads. */
export async function connectionView(agent: LocalApi, context: LedgerContext): Promise<RegionConnectionView> {
  const { isSupported, inForce, newest, isWaiting } = await readLink(agent, context);
  return {
    schema: "edso.region-connection/1",
    isSupported,
    link: linkView(inForce),
    waiting: isWaiting ? linkView(newest) : null,
    contact: (await agent.status()).region ?? null,
  };
}

export function linkView(link: RegionLink | null): LinkView {
  if (link?.kind !== "connected") return { kind: link?.kind ?? "none" };
  const { url, caPem, delegates } = link;
  return {
    kind: "connected",
    url,
    hasOwnCa: caPem !== null,
    delegates: delegates && {
      gridAdmin: shortKey(delegates.gridAdminKey),
      regulator: shortKey(delegates.regulatorKey),
    },
  };
}

/** Returns the first digits of a key in groups of four, which two people can compare on the phone. */
function shortKey(key: Uint8Array): string {
  return fingerprint(toHex(key)).replace(/.{4}(?!$)/g, "$& ");
}
