/** The official rules. The expected values follow from the text of each rule, in Wh. */
import * as fc from "fast-check";
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  type Agreement,
  allocatorOf,
  type FixedShare,
} from "../../../../../agent/app/operator/schemes/allocator.ts";
import { total } from "../../../../../agent/app/operator/schemes/proportional.ts";
import { readAgreement } from "../../../../../agent/app/operator/schemes/readAgreement.ts";
import { SCHEME_NAMES, SCHEMES, type SchemeName } from "../../../../../agent/app/operator/schemes/schemes.ts";
import type { ConfigError } from "../../../../../agent/input/configError.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { csv, withFiles } from "../../../../support/commands/estimateRun.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const NAMES = ["a", "b", "c", "d"];
const seed = propertySeed("schemes");

function share(buyer: string, percent: number, seller: string | null = null): FixedShare {
  return { buyer, seller, ppm: percent * 10_000 };
}

/** Returns what the first homes of {@link NAMES} buy and sell. */
function allocated(
  scheme: SchemeName,
  imports: number[],
  exports: number[],
  agreement: Agreement = { shares: [] },
) {
  const milli = (values: readonly number[]) => values.map((wh) => wh * 1_000);
  const allocate = allocatorOf(SCHEMES[scheme], NAMES.slice(0, imports.length), agreement);
  const { bought, sold } = allocate({ imports: milli(imports), exports: milli(exports) });
  return [bought, sold].map((values) => values.map((milliWh) => milliWh / 1_000));
}

function agreementOf(scheme: SchemeName, ...lines: string[]) {
  return withFiles({ "shares.csv": csv(lines) }, () => readAgreement("shares.csv", SCHEMES[scheme], NAMES));
}

test("the proportional rule divides the scarce side, and a home can buy from itself", () => {
  assert.equal(allocated("at", [100, 300, 0], [40, 0, 160]), [
    [50, 150, 0],
    [40, 0, 160],
  ]);
  assert.equal(allocated("ch", [10, 30, 0], [40, 0, 160]), [
    [10, 30, 0],
    [8, 0, 32],
  ]);
  assert.equal(allocated("at", [1, 1, 1], [1, 0, 0])[0], [0.334, 0.333, 0.333]);
});

test("a participation factor scales a home's energy before the sharing", () => {
  const factorsPpm = new Map([
    ["b", 500_000],
    ["c", 250_000],
  ]);
  assert.equal(allocated("at", [100, 200, 0], [0, 0, 400], { shares: [], factorsPpm }), [
    [50, 50, 0],
    [0, 0, 100],
  ]);
});

test("in one round, an unused fixed share stays with the sellers", () => {
  const shares = [share("a", 50), share("b", 30), share("gone", 20)];
  assert.equal(allocated("at", [100, 900, 0, 0], [0, 0, 750, 250], { shares }), [
    [100, 300, 0, 0],
    [0, 0, 300, 100],
  ]);
});

test("Czechia offers the rest again in five rounds, and rounds each offer down to 10 Wh", () => {
  // c has 1000, 400, 200, 100 and 50 left before the rounds, so b gets 500 + 200 + 100 + 50 + 20.
  const shares = [share("a", 50, "c"), share("b", 50, "c")];
  assert.equal(allocated("cz", [100, 2_000, 0], [0, 0, 1_000], { shares }), [
    [100, 870, 0],
    [0, 0, 970],
  ]);
});

test("a buyer takes from its sellers in the order of priority", () => {
  const shares = [share("a", 100, "c"), share("a", 100, "b")];
  assert.equal(allocated("cz", [300, 0, 0], [0, 200, 200], { shares })[1], [0, 100, 200]);
  assert.equal(
    allocated("cz", [300, 0, 0], [0, 200, 200], { shares: shares.toReversed() })[1],
    [0, 200, 100],
  );
});

test("Spain offsets a home's import against its export first", () => {
  const shares = [share("a", 50), share("b", 50)];
  assert.equal(allocated("es", [100, 400], [500, 0], { shares }), [
    [0, 200],
    [200, 0],
  ]);
});

test("under every scheme, purchases equal sales and nobody trades more than its meter measured", async () => {
  const values = fc.array(fc.oneof(fc.constant(0), fc.nat(5e10)), { minLength: 4, maxLength: 4 });
  const parts = fc.array(fc.nat(25), { minLength: 4, maxLength: 4 });
  const sellers = fc.constantFrom<(string | null)[]>([], [null], ["a"], ["d", "b"]);
  const property = fc.property(
    fc.constantFrom(...SCHEME_NAMES),
    values,
    values,
    parts,
    sellers,
    (name, imports, exports, percents, from) => {
      const shares = from.flatMap((seller) => NAMES.map((buyer, at) => share(buyer, percents[at]!, seller)));
      const { bought, sold } = allocatorOf(SCHEMES[name], NAMES, { shares })({ imports, exports });
      assert.is(total(bought), total(sold));
      for (const [traded, metered] of [
        [bought, imports],
        [sold, exports],
      ] as const)
        assert.ok(
          traded.every((value, at) => Number.isInteger(value) && value >= 0 && value <= metered[at]!),
        );
      if (name !== "ch") return;
      const part = Math.min(1, total(exports) / total(imports)) || 0;
      assert.ok(bought.every((value, at) => Math.abs(value - part * imports[at]!) < 1.001));
    },
  );
  await fc.assert(property, { seed, numRuns: 500 });
});

test("a file gives shares in the order of priority, or participation factors", async () => {
  assert.equal(
    await agreementOf("cz", "Home;Share;Seller;Priority", "A;12,5 %;c;2", "a;100;d;1", "b;0,5;c;"),
    {
      shares: [share("a", 100, "d"), share("a", 12.5, "c"), share("b", 0.5, "c")],
    },
  );
  const { factorsPpm } = await agreementOf("at", "home,factor", "b,40");
  assert.equal([...factorsPpm!], [["b", 400_000]]);
});

for (const [scheme, lines, line, message] of [
  ["at", ["home,share", "a,60", "b,41"], 3, "to 101 %"],
  ["at", ["home,share", "a,0.6", "b,0.4"], 2, "may hold fractions"],
  ["at", ["home,share", "a,10", "x,10"], 3, '"x" is not in the data'],
  ["at", ["home,share", "a,10", "b,"], 3, "is not a percentage"],
  ["at", ["home,factor", "a,101"], 2, "is not a percentage"],
  ["at", ["home,share", "a,10", "A,10"], 3, "repeats"],
  ["at", ["home,share,factor", "a,10,10"], 2, "either shares or"],
  ["at", ["home,share"], 1, "either shares or"],
  ["at", ["home,share,seler", "a,10,b"], 1, 'unknown column "seler"'],
  ["cz", ["home,share,seller", "a,10,c", "b,10,"], 3, "is empty"],
  ["cz", ["home,share,priority", "a,10,first"], 2, "whole number"],
  ["cz", ["home,factor", "a,10"], 2, "does not exist in Czechia"],
  ["ch", ["home,share", "a,10"], 2, "does not exist in Switzerland"],
] as const)
  test(`the file ${lines.join(" / ")} is refused for ${scheme}`, async () => {
    const { faults } = (await failsWith(() => agreementOf(scheme, ...lines), "TABLE_INVALID")) as ConfigError;
    assert.equal(
      faults.map((fault) => fault.line),
      [line],
    );
    assert.match(faults[0]!.message, message);
  });

test.run();
