/** SunSpec model 124, basic storage controls: the state of charge of a battery, and a window for its power. */

/** Offsets from the model's identifier. @source https://github.com/sunspec/models, smdx/smdx_00124.xml */
export const sunspecStorage = {
  id: "sunspec-model-124",
  modelId: 124,
  length: 24,
  points: {
    /** WChaMax, W: what both rates are percent of; 0 without a battery. */
    mostPower: 2,
    /** StorCtl_Mod: which rates count. */
    mode: 5,
    /** MinRsvPct, percent. */
    reserve: 7,
    /** ChaState, percent. */
    charge: 8,
    /** OutWRte, percent: it discharges at most so fast; below 0 it has to charge. */
    outRate: 12,
    /** InWRte, percent: it charges at most so fast; below 0 it has to discharge. */
    inRate: 13,
    /** InOutWRte_RvrtTms: seconds after which the rates count no more. */
    revertTime: 15,
    /** ChaGriSet: 1 lets it charge from the grid. */
    fromGrid: 17,
    mostPowerScale: 18,
    reserveScale: 21,
    chargeScale: 22,
    rateScale: 25,
  },
  modeBits: { inRate: 1, outRate: 2 },
} as const;
