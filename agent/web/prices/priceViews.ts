/** The prices as they are sent to the browser. Amounts are micro-units, written as decimal integers. */

import type { Upgrade } from "../../app/admin/upgrade.ts";
import type { PriceObstacle } from "../../app/prices/streetPrices.ts";
import type { TariffWarning } from "../../app/prices/tariffWarnings.ts";
import type { GridMode } from "../../core/membership/genesis.ts";
import type { SharingChoice } from "../../core/membership/sharing.ts";
import type { PriceName, SupplierPayer } from "../../core/membership/tariff.ts";

/** The prices per kWh from a minute of the local week until the next entry. Minute 0 is Monday at 00:00. */
export type WeekEntry = Readonly<Record<PriceName, string>> & { readonly minute: number };

/** The terms of one policy that the web UI shows. */
export type PriceSummary = {
  readonly version: number;
  readonly startsAtMs: number;
  /** Null if the policy counts in ledger units. */
  readonly currency: string | null;
  /** The zone in which `week` is given. */
  readonly timeZone: string;
  readonly supplierPaidBy: SupplierPayer;
  /** Null if the street has not said. */
  readonly sharing: SharingChoice | null;
  readonly networkCharge: string;
  readonly week: readonly WeekEntry[];
  readonly isAuction: boolean;
  /** The prices that follow dated prices, for which `week` is only the fallback. */
  readonly dated: readonly PriceName[];
  readonly fee: string;
  /** Null if the street has none. */
  readonly creditLimit: string | null;
  readonly floor: string;
  readonly cap: string;
  readonly standingCharge: string | null;
};

/** A consequence of new prices. `says` is the English text, for a kind that the browser does not know. */
export type PriceWarning = { readonly kind: TariffWarning["kind"]; readonly says: string };

/** Prices that are not signed yet. */
export type PricePreview = {
  readonly prices: PriceSummary;
  readonly warnings: readonly PriceWarning[];
};

/** A change of prices that is not signed yet. */
export type ChangePreview = PricePreview & {
  /** The prices that it replaces, or null if the street has none. */
  readonly before: PriceSummary | null;
  /** The policy's first interval. The request to sign it repeats this and the hash. */
  readonly start: number;
  readonly hash: string;
  /** Present if the signature also upgrades the street's protocol version. */
  readonly upgrade?: Upgrade;
};

/** What the form for changing prices starts from. */
export type PricesState = {
  readonly street: string;
  readonly mode: GridMode;
  readonly isSite: boolean;
  /** False if the street's protocol version cannot record whether it is registered. */
  readonly hasCommunities: boolean;
  readonly obstacle: PriceObstacle | null;
  readonly hasRefusedChange: boolean;
  /** True if a vote of the homes overrides a term of these prices. */
  readonly isOverridden: boolean;
  /** The prices that apply now, or null if there are none. */
  readonly current: PriceSummary | null;
  /** The prices that start later, in order. `isWaiting` is true until they are in a block. */
  readonly scheduled: readonly (PriceSummary & { readonly isWaiting: boolean })[];
  /** The prices that new ones would replace if they started as soon as possible. */
  readonly replaced: PriceSummary | null;
  /** The hashes of the policies in the ledger, and of those that are waiting for a block. */
  readonly deployed: readonly string[];
  readonly waiting: readonly string[];
};
