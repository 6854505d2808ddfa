import { test } from "uvu";
import * as assert from "uvu/assert";
import { withAddress } from "../../../../../../agent/app/accounts/sepa/sepaIssuer.ts";

const TO_SWITZERLAND = [{ party: { iban: "CH9300762011623852957" } }];
const address = { street: "9 Oak Road", postcode: "1234", town: "Town", country: "AT" };

test("a payout to Switzerland has the issuer's address, unless the account is Austrian", () => {
  const german = { name: "Oak", iban: "DE89370400440532013000", bic: null };
  assert.equal(withAddress(german, TO_SWITZERLAND, { address }).issuer.address, address);

  const issuer = { ...german, iban: "AT611904300234573201" };
  for (const settings of [{ address }, {}])
    assert.equal(withAddress(issuer, TO_SWITZERLAND, settings), { issuer, warnings: [] });
});

test.run();
