/**
 * Computes what a household earned and paid in a period. The dashboard and Home Assistant's sensors both use it.
 *
 * @source docs/reference/dashboard.md, "Money"
 */

/** A kind of statement line and its sum in micro-coins, which is negative for a cost. */
export type KindSum = readonly [kind: string, amount: bigint];

/** A period's exact amounts in micro-coins. `earned` and `paid` cover both lists. */
export type PeriodMoney = {
  /** The changes of the household's balance. */
  readonly street: readonly KindSum[];
  /** The estimate of what the household settles with its own supplier. */
  readonly supplier: readonly KindSum[];
  readonly earned: bigint;
  readonly paid: bigint;
};

const EARNED = ["sold", "supplier-fed-in", "call-reward", "late-sold"];
/** These kinds move money without energy, so they are neither earned nor paid. */
const TRANSFERS = ["payment", "issued", "booked"];
/** The kind of line behind each amount that the household settles with its own supplier. */
const DIRECT_KINDS = {
  directFedIn: "supplier-fed-in",
  directBought: "supplier-bought",
  directLate: "correction",
  networkCharge: "network-charge",
};

/**
 * Divides a period's sums into earnings and costs.
 *
 * @param lateSold the part of the late energy that a bill lists as a sale. The rest is counted by the sign of its sum.
 */
export function periodMoney(
  money: ReadonlyMap<string, bigint>,
  offLedger: ReadonlyMap<string, bigint>,
  lateSold: bigint,
): PeriodMoney {
  const supplier = Object.entries(DIRECT_KINDS).flatMap(([name, kind]): KindSum[] => {
    const amount = offLedger.get(name);
    return amount === undefined ? [] : [[kind, amount]];
  });
  const divided = new Map(money);
  if (lateSold !== 0n)
    divided.set("correction", (money.get("correction") ?? 0n) - lateSold).set("late-sold", lateSold);
  const street = [...divided].filter(
    ([kind, amount]) => amount !== 0n || !supplier.some(([other]) => other === kind),
  );

  const all = [...street, ...supplier].filter(([kind]) => !isTransfer(kind));
  const isEarned = ([kind, amount]: KindSum) =>
    EARNED.includes(kind) || (kind === "correction" && amount > 0n);
  const earned = sumOfKinds(all.filter(isEarned));
  return { street, supplier, earned, paid: earned - sumOfKinds(all) };
}

/** Returns true for a kind of line that moves money without energy. */
export function isTransfer(kind: string): boolean {
  return TRANSFERS.includes(kind);
}

/** Adds up the sums of several kinds. */
export function sumOfKinds(sums: readonly KindSum[]): bigint {
  return sums.reduce((total, [, amount]) => total + amount, 0n);
}
