import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { MemberId } from "../../../../../agent/core/membership/address.ts";
import { laterInterval } from "../../../../../agent/core/metering/interval.ts";
import { pricePerKwh } from "../../../../../agent/core/units.ts";
import { tariffView } from "../../../../../agent/services/views/tariffView.ts";
import { FIRST_INTERVAL } from "../../../../support/ledger/chainBuilder.ts";
import { signPolicy } from "../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../support/ledger/testTariff.ts";
import { MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

const test = suite("the end of the published prices");

test("is the end of the current publisher's series, and is absent without dated prices", () => {
  const { context, state } = new MeteredStreet({ a: ["consumption"], b: ["consumption"] });
  const [publisher, former] = context.roster.members.map(({ id }) => id) as [MemberId, MemberId];
  const weekly = euroPolicy({}, { earliest: FIRST_INTERVAL });
  const dated = { publisher, zone: null, trade: null, supplierSells: null, supplierBuys: null };
  const policies = [signPolicy({ ...weekly, tariff: { ...weekly.tariff!, dated } })];
  const series = [
    { publisher, from: FIRST_INTERVAL, step: 4, prices: [pricePerKwh(1n), pricePerKwh(2n)] },
    { publisher: former, from: laterInterval(FIRST_INTERVAL, 8), step: 4, prices: [pricePerKwh(3n)] },
  ];
  const changes = [{ policies: [signPolicy(weekly)] }, { policies }, { policies, series }];
  assert.equal(
    changes.map((changed) => tariffView(context, { ...state, ...changed }).publishedUntil),
    [undefined, FIRST_INTERVAL, FIRST_INTERVAL + 8],
  );

  const from = laterInterval(FIRST_INTERVAL, 500);
  const later = [
    signPolicy(weekly),
    signPolicy({ ...policies[0]!.policy, version: weekly.version + 1, from }),
  ];
  assert.is(tariffView(context, { ...state, policies: later }).publishedUntil, from);

  // A return to weekly prices changes nothing until the published prices reach it.
  const returningAfter = (intervals: number) => {
    const back = { ...weekly, version: weekly.version + 1, from: laterInterval(FIRST_INTERVAL, intervals) };
    return tariffView(context, { ...state, series, policies: [...policies, signPolicy(back)] })
      .publishedUntil;
  };
  assert.equal([returningAfter(500), returningAfter(8)], [FIRST_INTERVAL + 8, undefined]);
});

test.run();
