/**
 * Short runs of the rigs for records, copies and the surplus signal. Debian has no Kubo, so records run without
 * external stores.
 */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "records",
    does: "stores, shares and erases a record",
    prints: [/^ok +files of it anywhere: \[\]$/m, /^[1-9]\d* checks passed, 0 failed$/m],
  },
  {
    rig: "copies",
    does: "keeps the copies within 1 MB of writes and of traffic a day",
    prints: [/^the treasurer, written: 0\.[1-9]\d MB a day/m, /^4 checks passed, 0 failed$/m],
  },
  {
    rig: "surplus-homes",
    does: "passes notes over libp2p, and lowers the cost of made-up homes",
    prints: [/^A note takes \d{3} bytes of a home's internet link/m, /^1 cases passed, 0 failed$/m],
  },
]);
