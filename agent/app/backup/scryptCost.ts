/** The cost of deriving a key from the passphrase of a backup or a key file. */

/** The parameters of scrypt. A file states them in its header. */
export type ScryptCost = { readonly log2N: number; readonly r: number; readonly p: number };

/**
 * The cost of every file that edso writes. Each guess takes 64 MiB and two passes. The source lists this beside one
 * pass with 128 MiB, which is nearly a third of a small board's memory.
 *
 * @source OWASP Password Storage Cheat Sheet, "scrypt"
 */
export const SCRYPT_COST: ScryptCost = { log2N: 16, r: 8, p: 2 };
