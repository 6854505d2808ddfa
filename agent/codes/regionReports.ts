/** Error codes of the regional service's reports. */

// biome-ignore format: a row a code
export const REGION_REPORTS = {
  REGION_AREA_UNKNOWN: { exit: 66, what: "no street of the region is in this area", next: "check the spelling, or leave out --area to report on all areas" },
} as const;
