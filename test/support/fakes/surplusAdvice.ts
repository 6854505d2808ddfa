/** Builds the advice of the surplus signal for tests of its outputs. */
import type { SurplusDeviceView, SurplusView } from "../../../agent/api/surplus.ts";

/** Returns the advice of a home that allows claims, with the totals of its devices. */
export function surplusAdvice(
  fields: Partial<SurplusView> = {},
  claims: readonly Partial<SurplusDeviceView>[] = [],
): SurplusView {
  const usual = { device: "heater", minW: 2_000, maxW: 2_000, powerW: 0, expiresInSeconds: 120 };
  const devices = claims.map((claim) => ({ ...usual, grantW: 0, importW: 0, reason: null, ...claim }));
  const total = (field: "grantW" | "importW") => devices.reduce((sum, device) => sum + device[field], 0);
  return {
    schema: "edso.surplus/1",
    consent: { claims: true, sharesPower: false },
    fixed: [],
    streetSpareW: 5_000,
    ownSpareW: -300,
    grantW: total("grantW"),
    importW: total("importW"),
    reason: total("grantW") > 0 ? null : (devices[0]?.reason ?? "no-claim"),
    devices,
    neighbours: { heard: 3, claiming: 1 },
    ...fields,
  };
}
