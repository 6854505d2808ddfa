/** Says which areas of the web UI a person can use. */

import type { OwnerState } from "../../web/owner/ownerState.ts";

/** The first screen of each area, in the order of the navigation. */
export const AREAS = {
  setup: "#code=",
  home: "#/now",
  settings: "#/settings",
  admin: "#/admin",
  accounts: "#/accounts",
} as const;

export type Area = keyof typeof AREAS;

/** A link can lead into any area, so the current one is always listed. */
export function areasFor(person: OwnerState, current?: Area): readonly Area[] {
  const { right, isInstaller, isSite, isCommunity, hasMadeAdminKey, keepsAccounts } = person;
  if (isCommunity) return ["accounts"];
  const isOwner = right === "change";
  const isOffered = {
    setup: isInstaller && !isOwner && !isSite,
    // Somebody who is not signed in finds the sign-in screen there.
    home: !isSite && (right !== null || !isInstaller),
    settings: isOwner || isInstaller,
    admin: isInstaller || (isOwner && (hasMadeAdminKey || isSite || keepsAccounts)),
    accounts: isSite || keepsAccounts,
  };
  return (Object.keys(AREAS) as Area[]).filter((area) => isOffered[area] || area === current);
}
