/** Short runs of the rigs that compute the market and the ledger without a gateway process. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CODES } from "../../../../agent/codes/codes.ts";
import { testShortRuns } from "./shortRuns.ts";

testShortRuns([
  { rig: "grid", does: "checks random intervals", prints: [/^10 passed, 0 failed$/m] },
  { rig: "campaign", does: "checks each property", prints: [/^8 passed, 0 failed$/m] },
  { rig: "second-market", does: "finds that both markets agree", prints: [/^12 passed, 0 failed$/m] },
  {
    rig: "day-ahead",
    does: "finds the same balances as Python across a clock change and a missing day",
    prints: [
      /^ +100 {2}market prices on 2027-10-31$/m,
      /^ +0 {2}refused/m,
      /^14 balances passed, 0 failed$/m,
    ],
  },
  {
    rig: "exchange",
    does: "finds the same statements as Python, also after a late upload",
    prints: [
      /^ +2972 {2}quarter hours in the month$/m,
      /^ +[1-9]\d* {2}divisions that the lot/m,
      /^8 checks passed, 0 failed$/m,
    ],
  },
  { rig: "mutation", does: "finds that the tests catch its mutations", prints: [/^total: 3 of 3 caught/m] },
  { rig: "site-sim", does: "checks the accounts of one site", prints: [/^1 seeds, 0 failed$/m] },
  {
    rig: "case-study",
    does: "verifies its chain and writes its files",
    prints: [/^verified from the genesis: 9 blocks/m, /^7 files in /m],
  },
  {
    rig: "bench-operator-files",
    does: "imports what it wrote",
    prints: [/^2 points: /m, /^20 points: .* MiB resident$/m],
  },
  {
    rig: "bench-catch-up",
    does: "catches up in both ways",
    prints: [/by blocks +│ \d/, /by snapshot +│ \d/],
  },
  {
    rig: "unreached-codes",
    does: "passes when every code was reached",
    prints: [/^([1-9]\d*) of \1 codes are reached$/m],
    prepare: (directory) => writeFile(join(directory, "codes"), Object.keys(CODES).join("\n")),
  },
  { rig: "spin", does: "finds the fork that a missing rule allows", prints: [/ fork +fork +ok$/m] },
  { rig: "pi-os", does: "loads and prints its usage", prints: [/^npm run rig -- pi-os$/m] },
  { rig: "pi-5", does: "loads and prints its usage", prints: [/^npm run rig -- pi-5$/m] },
  { rig: "systemd", does: "loads and prints its usage", prints: [/^npm run rig -- systemd/m] },
  { rig: "street-systemd", does: "loads and prints its usage", prints: [/^npm run rig -- street-systemd/m] },
  { rig: "card-writes", does: "loads and prints its usage", prints: [/^npm run rig -- card-writes/m] },
  { rig: "region-systemd", does: "loads and prints its usage", prints: [/^npm run rig -- region-systemd/m] },
  { rig: "from-zip", does: "loads and prints its usage", prints: [/^npm run rig -- from-zip$/m] },
  { rig: "debian-13", does: "loads and prints its usage", prints: [/^npm run rig -- debian-13/m] },
  { rig: "wifi", does: "loads and prints its usage", prints: [/^npm run rig -- wifi/m] },
  { rig: "counter-check", does: "raises no false alarm", prints: [/^26 meters passed, 0 failed$/m] },
  { rig: "apt", does: "loads and prints its usage", prints: [/^npm run rig -- apt$/m] },
]);
