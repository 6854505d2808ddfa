/**
 * A buyer's condition: from neighbours it takes this energy and no other.
 *
 * @source docs/sharing.md, "Conditions"
 */
import { type Cbor, list, nullable, oneOf, text, tuple } from "../../codec.ts";
import type { MemberId } from "../../membership/address.ts";
import { FUELS, type Fuel, MEMBER_NAME } from "../../membership/enrolment.ts";
import type { Provenance } from "../provenance.ts";

/** One that names nothing withdraws the condition that stands. */
export type Condition = {
  /** Empty for any. */
  readonly fuels: readonly Fuel[];
  /** Of the seller; null for the whole street. */
  readonly area: string | null;
};

/** A condition on the ledger. */
export type StandingCondition = Condition & { readonly member: MemberId };

/** @param condition any @returns true when it names neither fuel nor area */
export function namesNothing({ fuels, area }: Condition): boolean {
  return fuels.length === 0 && area === null;
}

/** @param energy where it is from, and what it was made from @param condition any @returns true when the buyer takes it */
export function meets(
  energy: { readonly area: string; readonly fuel: Provenance },
  { fuels, area }: Condition,
): boolean {
  const isOfFuel = fuels.length === 0 || fuels.some((fuel) => fuel === energy.fuel);
  return isOfFuel && (area === null || area === energy.area);
}

/** @param condition any @returns its place in a message */
export function cborCondition({ fuels, area }: Condition): Cbor {
  return [fuels, area];
}

/** Decoder of {@link cborCondition}. */
export function conditionDecoder(value: unknown): Condition {
  const [fuels, area] = tuple(list(oneOf(FUELS), FUELS.length), nullable(text(32, MEMBER_NAME)))(value);
  return { fuels, area };
}
