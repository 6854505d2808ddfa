/** Rewards for a call in a statement. @source docs/dispatch.md, "Answer and reward" */
import type { MemberId } from "../../membership/address.ts";
import { type Height, microCoins, wh } from "../../units.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { SECTIONS } from "./lineRef.ts";

/** The energy stands in the lines that sold it or fed it in, and is not counted again. */
const MONEY_ALONE = {
  kind: "call-reward",
  counterparty: "supplier",
  received: wh(0n),
  given: wh(0n),
  fuels: [],
  price: null,
  fee: microCoins(0n),
  carbon: microCoins(0n),
} as const;

/** @param height of a block @param settled one of its intervals @param keys of a household @returns its lines */
export function rewardLines(
  height: Height,
  { interval, grid }: SettledInterval,
  keys: ReadonlySet<MemberId>,
) {
  return (grid?.rewards ?? []).flatMap(({ member, amount }, place) => {
    const ref = { height, section: SECTIONS.reward, interval, place };
    return keys.has(member) ? [{ ...MONEY_ALONE, ref, interval, booked: interval, amount }] : [];
  });
}
