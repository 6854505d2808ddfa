/** The faults of a meter whose counters disagree with its power. */

// biome-ignore format: one code per line
export const COUNTER_CHECK = {
  METER_COUNTERS_EXCHANGED: { what: "A meter's import and export counters have changed places, so its energy is settled in the wrong direction.", next: "compare the meter's display with `edso meter read`, correct its definition or its settings, and tell the treasurer" },
  METER_COUNTER_DIRECTION: { what: "A meter counts in the opposite direction to its power or its role, so its energy may be settled in the wrong direction.", next: "run `edso meter test` while a load is on, follow its advice, and tell the treasurer" },
  METER_COUNTER_SCALE: { exit: 65, what: "A meter's counters advance by much more or much less than its power implies, so its energy may be settled wrongly.", next: "compare the display with `edso meter read`, whose notes name the definitions for other firmware; for an inverter, check its yield too; change a definition as in docs/guides/meters.md#replace-a-meter, and tell the treasurer" },
  METER_ENERGY_EXCESS: { what: "In the last seven days, a meter's counter has counted energy that its power does not show, and that energy was settled.", next: "compare the counter with the utility's meter; if it counted too much, ask the treasurer for an adjustment, and have the meter checked if this recurs" },
  METER_GAP_DROPPED: { what: "In the last seven days, the ledger has dropped a gap in the readings without settling its energy.", next: "ask the treasurer for an adjustment for that time" },
  METER_ENERGY_LOST: { what: "A meter's counter stood still, fell, jumped or counted too little in the last seven days, so energy was not settled.", next: "if the meter was replaced, run `edso meter swap`; otherwise ask the treasurer for an adjustment, and have the meter checked if this recurs" },
  METER_MISPLACED: { what: "Two meters have each continued from the other's counters, so their energy is settled for the wrong meter.", next: "exchange their adapters or their ports in the configuration again, use the paths in /dev/serial/by-path, and tell the treasurer" },
  METER_NOT_COUNTING: { what: "A meter has shown power for more than an hour, but its counter has not advanced. The energy is settled only if the counter catches up.", next: "compare the meter's display with `edso meter read`; if they differ, check the reader's cable and restart it; otherwise update or replace the meter" },
  METER_UNCHANGED: { what: "A meter has shown the same values for a day. Either no energy flows, or its reader repeats old values.", next: "if energy has flowed, compare the meter's display with `edso meter read`, and check the reader's cable" },
} as const;
