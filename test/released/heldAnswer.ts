/** Compares a release's stored output with the current output. New fields do not count as differences. */

/**
 * Returns a line for each field of `before` that is missing or different in `today`.
 * @param path the path of both values, which is empty at the root
 */
export function notHeld(before: unknown, today: unknown, path = ""): readonly string[] {
  if (Array.isArray(before) && Array.isArray(today)) {
    if (before.length !== today.length)
      return [`${path} has ${today.length} entries, and had ${before.length}`];
    return before.flatMap((entry, index) => notHeld(entry, today[index], `${path}[${index}]`));
  }
  if (isMap(before) && isMap(today)) {
    return Object.entries(before).flatMap(([key, value]) => {
      const inner = path === "" ? key : `${path}.${key}`;
      return key in today ? notHeld(value, today[key], inner) : [`${inner} is gone`];
    });
  }
  return before === today ? [] : [`${path} is ${JSON.stringify(today)}, and was ${JSON.stringify(before)}`];
}

/**
 * Like {@link notHeld}. If a statement has gained the differences of the final settlement, which also change its
 * totals, it compares the ledger's lines and balances.
 */
export function notHeldByLedger(before, today): readonly string[] {
  const hasDifferences = ({ lines }) => lines.some(({ cause }) => cause);
  if (today.schema !== "edso.statement/1" || hasDifferences(before) || !hasDifferences(today))
    return notHeld(before, today);
  const { energyWh: _, neighbours: __, offLedger: ___, ...rest } = before;
  return notHeld(rest, { ...today, lines: today.lines.filter(({ cause }) => !cause) });
}

/**
 * Leaves out which item of an account with a payout is open, and keeps the sums. Release 0.3.0 could leave an old payout
 * open in place of a new bill, and then sent reminders too early.
 */
export function withoutCorrected<Answer>(answer: Answer): Answer {
  return JSON.parse(JSON.stringify(answer), (key, value) =>
    key === "items" && Array.isArray(value) && hasPayoutAndBill(value)
      ? value.map(({ openCents: _, clearedBy: __, ...item }) => item)
      : value,
  );
}

function hasPayoutAndBill(items: readonly { readonly kind: string }[]): boolean {
  return ["refund", "bill"].every((wanted) => items.some(({ kind }) => kind === wanted));
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
