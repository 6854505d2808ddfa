/** Short runs of the rigs that put gateways behind routers and relays. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "homes", does: "settles every interval behind a NAT", prints: [/^2 passed, 0 failed$/m] },
  { rig: "auto-connect", does: "loads and prints its usage", prints: [/^npm run rig -- auto-connect/m] },
  { rig: "fleet", does: "loads and prints its usage", prints: [/^npm run rig -- fleet/m] },
  {
    rig: "bench-relay",
    does: "measures a relay with connected members",
    prints: [/^a block in each street: .* 2 connected/m],
  },
]);
