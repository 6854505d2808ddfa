/** Says why the final settlement has changed an amount. The dashboard has the same sentences in its own texts. */
import type { DifferenceCause } from "../../core/ledger/reports/difference.ts";

/** `label` follows a line's description in a statement, and `why` is for `edso explain`. */
export const DIFFERENCE_TEXTS: Readonly<Record<DifferenceCause, { label: string; why: string }>> = {
  reversal: {
    label: "final: taken back",
    why: "the final settlement takes back the ledger's entry for this late energy, and replaces it with other lines of the same block",
  },
  "own-reading": {
    label: "final: own late reading",
    why: "all or part of this household's reading arrived late, so the interval was traded again with all readings; the line is the change from the previous result",
  },
  "neighbour-reading": {
    label: "final: neighbour's late reading",
    why: "all or part of a neighbour's reading arrived late, so the interval was traded again with all readings; the line is the change from the previous result",
  },
  untraded: {
    label: "final: not traded",
    why: "this measured energy could not be traded afterwards, so it has the supplier's price of its interval",
  },
  estimate: {
    label: "final: estimated time",
    why: "the meters measured only the total of a gap; this interval's share follows the household's last measured week, and has the supplier's price",
  },
  remainder: {
    label: "final: remainder",
    why: "this late energy cannot be assigned to an interval, so it has the least favourable price of its period",
  },
};
