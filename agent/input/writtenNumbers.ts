/**
 * Handles numbers that YAML would parse as a different value than the user meant. They are kept as strings,
 * so that the setting's schema can validate them.
 */
import { type Document, isScalar, type Pair, visit, type YAMLMap } from "yaml";
import { isCoins } from "../core/market/coins.ts";

/** Matches a number such as `1.000`, which means one or a thousand depending on the country. */
export const AMBIGUOUS_THOUSANDS = /^[1-9]\d{0,2}\.000$/;
/** A float would round an amount with more digits than this. */
const FLOAT_DIGITS = 15;

/** Changes `document` in place, so that ambiguous or very long numbers keep their source text. */
export function keepNumbersAsWritten(document: Document.Parsed): void {
  visit(document, {
    Map: (_, map) => {
      if (map.flow === true) joinAtCommas(map);
    },
    Scalar: (_, scalar) => {
      const { source = "", value } = scalar;
      const isRounded = isCoins(source) && source.length > FLOAT_DIGITS;
      if (typeof value === "number" && (isRounded || AMBIGUOUS_THOUSANDS.test(source))) scalar.value = source;
    },
  });
}

/**
 * Rejoins numbers with a decimal comma. Inside braces a comma ends a value, so `{ trade: 0,18 }` would be a
 * price of 0 followed by a key `18` without a value.
 */
function joinAtCommas(map: YAMLMap): void {
  const pairs: Pair[] = [];
  for (const pair of map.items) {
    const before = pairs.at(-1)?.value;
    const rest = pair.value === null && isScalar(pair.key) ? (pair.key.source ?? "") : "";
    if (isScalar(before) && /^\d/.test(rest) && /\d$/.test(before.source ?? "")) {
      before.source = `${before.source},${rest}`;
      before.value = before.source;
    } else pairs.push(pair);
  }
  map.items = pairs;
}
