/**
 * A loadpoint as evcc's `/api/state` reports it, reduced to the fields that edso reads.
 *
 * @source evcc, server/openapi.state.yaml
 */

/** A car that waits for solar power on a single-phase charger. */
export const WAITING_CAR = {
  mode: "pv",
  connected: true,
  charging: false,
  chargePower: 0,
  chargedEnergy: 0,
  effectiveMinCurrent: 6,
  effectiveMaxCurrent: 16,
  phasesActive: 1,
  phasesConfigured: 1,
  chargerPhases1p3p: false,
  planActive: false,
  minSocNotReached: false,
  smartCostActive: false,
  smartFeedInPriorityActive: false,
  vehicleSoc: 40,
  vehicleLimitSoc: 0,
  effectiveLimitSoc: 80,
  limitEnergy: 0,
};
