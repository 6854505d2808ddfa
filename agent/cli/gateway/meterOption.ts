/** Parses the `--meter` option of `edso init`. */

import { usageError } from "../../app/failures/appError.ts";
import { isMbus, MAX_ADDRESS, MAX_UNIT } from "../../config/settings/lineSettings.ts";
import type { NewMeter } from "../../config/stored/newGateway.ts";
import { FUELS, METER_ROLES } from "../../core/membership/enrolment.ts";
import { wholeNumber } from "../shared/options/values.ts";

export const FORM = "role:definition:unit:serial[:fuel], such as generation:eastron-sdm120:1:20239784:solar";

/** Parses one `--meter` value: `role:definition:unit:serial[:fuel]`. */
export function readMeterSpec(text: string): NewMeter {
  const [roleText = "", definition = "", unit = "", serial = "", fuelText, ...rest] = text.split(":");
  const role = METER_ROLES.find((known) => known === roleText);
  const fuel = fuelText === undefined ? null : FUELS.find((known) => known === fuelText);
  if (role === undefined) throw invalidMeterError(text, `the role must be one of ${METER_ROLES.join(", ")}`);
  if (fuel === undefined) throw invalidMeterError(text, `the fuel must be one of ${FUELS.join(", ")}`);
  if (rest.length > 0 || definition === "" || serial === "")
    throw invalidMeterError(text, `use the form ${FORM}`);
  if (role === "generation" && fuel === null) {
    throw invalidMeterError(text, `a generation meter needs a fuel: append :${FUELS.join(" or :")}`);
  }
  if (role !== "generation" && fuel !== null)
    throw invalidMeterError(text, "only a generation meter has a fuel: omit it");
  const unitId = wholeNumber("the unit id in --meter", unit, 0, isMbus(definition) ? MAX_ADDRESS : MAX_UNIT);
  return { role, definition, unitId, serial, fuel };
}

export function invalidMeterError(text: string, fix: string): Error {
  return usageError(`invalid --meter ${JSON.stringify(text)}`, fix);
}
