import { suite } from "uvu";
import * as assert from "uvu/assert";
import { coinsOption, ratingOption } from "../../../../../../agent/cli/shared/options/values.ts";
import { microCoinsOf } from "../../../../../../agent/core/market/coins.ts";

const values = suite("option values");

values("read coins exactly", () => {
  for (const [coins, microCoins] of [
    ["0", 0n],
    ["0.1", 100_000n],
    ["0.000001", 1n],
    ["12", 12_000_000n],
    ["999999999999.999999", 999_999_999_999_999_999n],
  ] as const)
    assert.is(microCoinsOf(coins), microCoins);
});

values("refuse an invalid amount of coins", () => {
  for (const text of ["", "-1", "1.", "1.0000001", "1e3", "1,500", "1,000.5", "1,2,3", "1234567890123"])
    assert.throws(() => coinsOption("--amount", text, { least: 0n }), /CLI_USAGE/, text);
  assert.is(coinsOption("--paid-in", "31,20", { least: 0n }), 31_200_000n);
  assert.is(coinsOption("--fee", "0,003", { least: 0n }), 3_000n);
  assert.is(coinsOption("--amount", "0.25", { least: 0n }), 250_000n);
  assert.is(coinsOption("--amount", "\u22120.25", { least: -250_000n }), -250_000n);
});

values("accept a small rating only with its unit", () => {
  assert.equal(
    ["17250", "17.25kW", "300 W"].map((text) => ratingOption("--rating", text)),
    [17_250, 17_250, 300],
  );
  assert.throws(() => ratingOption("--rating", "17"), /17kW/);
});

values.run();
