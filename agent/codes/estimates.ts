/** Error codes for the meter data of `edso estimate`. */

// biome-ignore format: a row a code
export const ESTIMATES = {
  ESTIMATE_DATA_INVALID: { exit: 65, what: "the meter data cannot be used", next: "correct the line that is named, or download the file again" },
  ESTIMATE_FORMAT_UNKNOWN: { exit: 65, what: "the format of the meter data was not recognised", next: "name the columns with options such as --start-column and --import-column" },
  ESTIMATE_NO_PERIOD: { exit: 65, what: "the meter data has no period to compare", next: "download the same period for every home, or choose a period with --from and --to" },
  ESTIMATE_TOO_LARGE: { exit: 65, what: "the meter data exceeds the limits of an estimate", next: "use fewer homes or a shorter period" },
};
