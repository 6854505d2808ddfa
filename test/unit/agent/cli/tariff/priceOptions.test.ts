/** A price option that cannot apply to a street is refused instead of being ignored. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { plannedTariff } from "../../../../../agent/cli/shared/prices/priceOptions.ts";
import { EURO_REQUEST, NEW_STREET } from "../../../../support/ledger/testTariff.ts";

test("an islanded street refuses a choice of who pays the supplier", () => {
  const request = { ...EURO_REQUEST, trade: "0.25" } as const;
  const street = { ...NEW_STREET, mode: "islanded" } as const;
  assert.is(plannedTariff(request, street, { env: {} }).kind, "planned");
  assert.throws(
    () => plannedTariff({ ...request, supplierPaidBy: "homes" }, street, { env: {} }),
    (error: { code: string }) => error.code === "TARIFF_REFUSED",
  );
});

test.run();
