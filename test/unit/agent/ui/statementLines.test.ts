/** The title and the amount that the dashboard shows for a statement line. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { lineFigures } from "../../../../agent/app/statements/lineFacts.ts";
import type { StatementLine } from "../../../../agent/core/ledger/reports/statementLine.ts";

const NOTHING = { interval: 1, received: 0n, given: 0n, price: null, fee: 0n, carbon: 0n };

/** Imports the screen as a British browser would, because it reads the language while it loads. */
async function moneyScreen() {
  const original = Object.getOwnPropertyDescriptor(globalThis, "navigator");
  const value = { language: "en-GB", languages: ["en-GB"] };
  Object.defineProperty(globalThis, "navigator", { value, configurable: true });
  try {
    const messages = await import("../../../../agent/ui/home/messages.ts");
    await messages.loadTexts();
    await (await import("../../../../agent/ui/home/laterTexts.ts")).loadLaterTexts();
    (await import("../../../../agent/ui/shared/format.ts")).currency.value = "EUR";
    return await import("../../../../agent/ui/home/screens/money.tsx");
  } finally {
    if (original === undefined) Reflect.deleteProperty(globalThis, "navigator");
    else Object.defineProperty(globalThis, "navigator", original);
  }
}

test("a reversal is named as such, and only payments of whole cents have two decimal places", async () => {
  const { lineAmount, lineTitle } = await moneyScreen();
  const shown = (kind: string, amount: bigint, booksBack?: number | null) => {
    const payment = booksBack === undefined ? undefined : { sequence: 5, reason: "January", booksBack };
    const line = { ...NOTHING, ref: {}, kind, amount, payment } as unknown as StatementLine;
    const view = { ...lineFigures(line), counterparty: "oak-1" };
    return `${lineTitle(view)} ${lineAmount(view)}`;
  };
  assert.is(shown("payment", 31_200_000n, null), "Payment: January +€31.20");
  assert.is(shown("payment", -31_200_000n, 4), "Payment reversed: January −€31.20");
  assert.is(shown("payment", 104_000n, null), "Payment: January +€0.1040");
  assert.is(shown("sold", 20_000n), "Sold to oak-1 +€0.0200");
});

test.run();
