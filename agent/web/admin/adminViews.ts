/** The data that the administration area receives. Amounts are micro-units, written as decimal integers. */

import type { RegionConnectionView } from "../../api/printed/regionConnection.ts";
import type { RecoveryProgress } from "../../api/recovery.ts";
import type { MoveProgress } from "../../app/accounts/moves/moveProgress.ts";
import type { GapToClose } from "../../app/admin/closeGap.ts";
import type { Home } from "../../app/admin/homes.ts";
import type { LowerTolerance } from "../../app/admin/lowerTolerance.ts";
import type { SoleRole } from "../../app/admin/soleRoles.ts";
import type { Upgrade, UpgradeState } from "../../app/admin/upgrade.ts";
import type { DisplayNames } from "../../core/membership/displayName.ts";

/** What every screen of the area knows about the street. */
export type StreetFrame = {
  /** The name of this gateway's home. */
  readonly self: string;
  readonly displayNames: DisplayNames;
  readonly currency: string | null;
  readonly nowMs: number;
  /** The owner's password signs if the gateway stores the admin key. */
  readonly signer: "password" | "key-file";
};

export type HomesView = StreetFrame & {
  readonly homes: readonly Home[];
  /** True if this gateway's own home has left, so that it cannot administer the street. */
  readonly hasLeft: boolean;
  /** False while this gateway receives no blocks, so that the states may be out of date. */
  readonly isSettling: boolean;
  readonly changes: { readonly waiting: number; readonly refused: number };
  readonly upgrade: UpgradeState;
};

export type GapsView = StreetFrame & {
  readonly account: string | null;
  readonly gaps: readonly (GapToClose & { readonly isSigned: boolean })[];
  /** True on a gateway that is neither the administrator's nor the treasurer's. It lists no gaps. */
  readonly isWithheld: boolean;
};

export type MoveView = StreetFrame & MoveProgress;

export type RegionPageView = RegionConnectionView & Pick<StreetFrame, "signer">;

/** A change that is not signed yet. The request to sign it repeats the hash. */
export type HomeReview = { readonly hash: string } & (
  | {
      readonly kind: "move-out";
      readonly lowerTolerance: LowerTolerance | null;
      readonly soleRoles: readonly SoleRole[];
    }
  | { readonly kind: "close-gap"; readonly chargeMicro: string }
  | { readonly kind: "upgrade"; readonly upgrade: Upgrade; readonly unknown: readonly string[] }
);

export type RecoveryPageView = RecoveryProgress &
  Pick<StreetFrame, "displayNames" | "signer"> & { readonly wasRecovered: boolean };
