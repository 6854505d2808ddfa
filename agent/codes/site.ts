/** Codes of a site: its points, and the lists that they come from. */

import { MEND_LINES } from "./advice.ts";

export const SITE = {
  POINT_METERS: { what: "a point has meters that do not fit its kind", next: "see docs/site.md, The list" },
  POINTS_TOO_MANY: {
    what: "more points than a gateway carries, or than one list holds",
    next: "import the list in parts; beyond 64 points take a second gateway",
  },
  RECOVERY_SUCCESSOR: {
    what: "no gateway can take over the vote and the points of the lost",
    next: "name a witness, or the enrolment of a new gateway, with --successor",
  },
  ROSTER_HAS_POINTS: {
    what: "the gateway signs for points",
    next: "retire them first, or rekey the gateway",
  },
  ROSTER_IS_POINT: {
    what: "a point has neither key nor vote",
    next: "change or retire it with `edso site import`",
  },
  TABLE_INVALID: { what: "the list cannot be used as it is", next: MEND_LINES, exit: 65 },
};
