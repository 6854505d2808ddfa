/** The codes of cuts and of the switches that make them. */

// biome-ignore format: a row a code
export const CUTS = {
  CUT_NOT_WARNED: { what: "the tenant of that point is not warned", next: "a warning comes by itself when credit is used up, under a policy with `cutOff`; `edso site cuts` lists who has one" },
  CUT_NO_POINT: { what: "that is no point of this site", next: "`edso status` lists the points" },
  CUT_PROTECTED: { what: "that point is protected or critical, and is never cut", next: "`edso site protect POINT --end` ends the manager's protection; who is critical the households decide" },
  SWITCH_DISOBEYS: { what: "the switch says off, and the meter counts on", next: "have its contactor looked at, and check that `coil` is that point's: another may be without power" },
  SWITCH_FAILED: { what: "the switch does not do what it is told, so the point may be without power", next: "check the board's power, line, `unitId` and `coil`; the gateway keeps trying" },
  SWITCH_MISSING: { what: "a cut is ordered, and no switch is configured", next: "list one under `switches` of its line, or lift the cut with `edso site cut POINT --lift`" },
} as const;
