/** The settings for a site's second copy. */

export const SECOND_COPIES = ["witness", "stick", "none"] as const;
export type SecondCopy = (typeof SECOND_COPIES)[number];

/** @source firmware-config/system/usr/lib/udev/rules.d/70-edso-stick.rules */
export const STICK_DIRECTORY = "/run/edso-sticks";

type Lines = { readonly lines: readonly { readonly meters: readonly { readonly point?: unknown }[] }[] };

/** Returns true for the gateway that has a site's accounts and ledger to lose, and false for its witness. */
export function readsSiteMeters({ lines }: Lines): boolean {
  return lines.some(({ meters }) => meters.some(({ point }) => point !== undefined));
}
