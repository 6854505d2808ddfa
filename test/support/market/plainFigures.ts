/** Members and figures for tests that call a rule directly, without keys or blocks. */
import { CodecError, type Decoder } from "../../../agent/core/codec.ts";
import { type MemberId, memberDecoder } from "../../../agent/core/membership/address.ts";
import type { Policy, SignedPolicy } from "../../../agent/core/membership/policy.ts";
import { microCoins, pricePerKwh, wh } from "../../../agent/core/units.ts";

const MEMBERS = [1, 2, 3, 4].map(memberNumbered).sort();

/** Four members, in ascending order of their ids. */
export const A = MEMBERS[0]!;
export const B = MEMBERS[1]!;
export const C = MEMBERS[2]!;
export const D = MEMBERS[3]!;

export function memberNumbered(number: number): MemberId {
  return memberDecoder(new Uint8Array(20).fill(number));
}

export const inWh = (amount: number | bigint) => wh(BigInt(amount));
export const inMicroCoins = (amount: number | bigint) => microCoins(BigInt(amount));
export const perKwh = (amount: number | bigint) => pricePerKwh(BigInt(amount));

/** Returns the policy with a signature of zeros, for rules that do not verify it. */
export function unsigned(policy: Policy): SignedPolicy {
  return { policy, signature: new Uint8Array(64) };
}

/** Returns true when the decoder accepts the value, and false when it refuses its shape. */
export function isDecoded(decoder: Decoder<unknown>, value: unknown): boolean {
  try {
    decoder(value);
    return true;
  } catch (error) {
    if (error instanceof CodecError) return false;
    throw error;
  }
}

/** Returns whether the decoder accepts the value that `build` makes of a limit, and of one more. */
export function atAndAbove(
  limit: number,
  decoder: Decoder<unknown>,
  build: (size: number) => unknown,
): readonly boolean[] {
  return [limit, limit + 1].map((size) => isDecoded(decoder, build(size)));
}
