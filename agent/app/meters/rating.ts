/** Reads the rating of a connection from an option or a list of metering points. */

import { MAX_RATING_W } from "../../config/stored/newGateway.ts";
import { numberTypo } from "../../input/numberTypo.ts";
import type { Parsed } from "../../input/valueParsers.ts";

/** No household connection is rated lower. A smaller number without a unit was probably meant as kW or amperes. */
const LEAST_BARE_RATING_W = 500;
const KILOWATTS = /^(\d{1,6}(?:\.\d{1,3})?) ?kW$/i;

/** Parses a rating such as `17250`, `300W` or `17.25kW` into watts. */
export function parseRating(text: string): Parsed<number> {
  const kilowatts = KILOWATTS.exec(text)?.[1];
  const watts =
    kilowatts === undefined ? text.replace(/(?<=\d) ?W$/i, "") : `${Math.round(Number(kilowatts) * 1_000)}`;
  const value = /^\d{1,15}$/.test(watts) ? Number(watts) : 0;
  if (value < 1 || value > MAX_RATING_W)
    return (
      numberTypo(watts, true, "watts") ?? {
        message: `has the invalid value ${JSON.stringify(text)}`,
        fix: `use a whole number from 1 to ${MAX_RATING_W}`,
      }
    );
  if (value >= LEAST_BARE_RATING_W || watts !== text) return { value };
  return {
    message: `is only ${text} W, and bills wait for a decision if more than the rating flows`,
    fix: `add the unit: ${text}kW, or ${text}W if you really mean watts`,
  };
}
