import { suite } from "uvu";
import * as assert from "uvu/assert";
import { checkStreetConversion } from "../../../../../agent/app/site/streetConversion.ts";
import type { Policy } from "../../../../../agent/core/membership/policy.ts";
import type { SupplierPayer } from "../../../../../agent/core/membership/tariff.ts";
import { laterInterval } from "../../../../../agent/core/metering/interval.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { GridStreet } from "../../../../support/ledger/gridStreet.ts";
import { signPolicy } from "../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../support/ledger/testTariff.ts";

const test = suite("the first metering point of a street");
const TWO = { own: "solar", neighbour: "solar" } as const;

function policyOf(supplierPaidBy: SupplierPayer, after = 0): Policy {
  const earliest = laterInterval(FIRST_INTERVAL, after);
  const policy = euroPolicy(
    { supplierPaidBy },
    { microgridId: "test-street", intervalMs: 900_000, earliest },
  );
  return { ...policy, version: 1 + after };
}

function checked(homes: Partial<typeof TWO>, policies: readonly Policy[], issuedBills = 0) {
  const street = new GridStreet(homes);
  const state = { ...street.chain.state, policies: policies.map((policy) => signPolicy(policy)) };
  return checkStreetConversion(
    { context: street.chain.context, state, gateway: street.idOf("own") },
    issuedBills,
  );
}

test("is refused if the neighbours pay their own suppliers, now or under a scheduled policy", async () => {
  for (const policies of [[policyOf("homes")], [policyOf("street"), policyOf("homes", 9)]]) {
    const { detail } = await failsWith(async () => checked(TWO, policies), "SITE_REFUSED");
    assert.match(String(detail.fix), "--supplier-paid-by street");
  }
});

test("is refused on the gateway that bills the households", async () => {
  const { detail } = await failsWith(async () => checked(TWO, [policyOf("street")], 1), "SITE_REFUSED");
  assert.match(String(detail.why), "bills the street's households");
});

test("gives a warning in a street that pays jointly, and none without neighbours", () => {
  assert.match(String(checked(TWO, [policyOf("street")])), "no longer the households");
  assert.is(checked({ own: "solar" }, [policyOf("homes")]), null);
});

test.run();
