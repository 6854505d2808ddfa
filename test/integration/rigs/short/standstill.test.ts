/** Short runs of the simulated and the real streets with a standstill or outages. */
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
  {
    rig: "twin",
    does: "checks each property in one street",
    prints: [/^bills, seed 3: ok/m, /^energy, seed 3: ok/m, /^in 1 runs, with no limit/m],
  },
  { rig: "standstill-gateways", does: "loses no trade of real gateways", prints: [/^ok: no trade is lost/m] },
]);
