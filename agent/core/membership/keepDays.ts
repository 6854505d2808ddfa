/** The numbers of days for which gateways keep complete blocks. */

/**
 * The number of days for which blocks are kept. The minimum is well above the 35 days allowed for corrections, and a
 * new street's first policy names it. `usual` applies under a policy that names none, so it must never be lowered.
 */
export const KEEP_DAYS = { least: 60, usual: 400, most: 36_500 } as const;

/** Two years and two months of blocks, so that the previous year can be billed and corrected at any time. */
export const BILLING_KEEP_DAYS = 800;
