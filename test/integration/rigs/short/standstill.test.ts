/** Short runs of the simulated and the real streets with a standstill. */
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  {
    rig: "standstill",
    does: "changes no balance in a few seeded streets",
    prints: [/^random, seed \d+: ok/m],
  },
  {
    rig: "standstill",
    does: "is held up by no misbehaving member for longer than the wait",
    args: ["misbehaviours", "--seeds", "1", "--intervals", "100"],
    prints: [/^longest delay: /m],
  },
  { rig: "standstill-gateways", does: "loses no trade of real gateways", prints: [/^ok: no trade is lost/m] },
]);
