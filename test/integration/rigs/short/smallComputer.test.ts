/** Short runs of the rigs that work within a small computer's memory. */
import { controlGroupsLack } from "../../../rigs/smallComputer/controlGroups.ts";
import { leaveOut } from "../../../support/runner/leaveOut.ts";
import { testShortRuns } from "./shortRuns.ts";

const lack = controlGroupsLack();
if (lack !== null) leaveOut("the rigs of a small computer", lack);
else
  testShortRuns([
    {
      rig: "small-computer",
      does: "enforces the limit, and finishes the work of a street and a site",
      prints: [
        /ok +the kernel kills a process/,
        /^A gateway in a street/m,
        /^A site/m,
        /^\d+ passed, 0 failed$/m,
      ],
    },
    {
      rig: "bench-late-month",
      does: "settles the late readings and bills them within the limit",
      prints: [/ times the CPU time of edso ledger verify /, /^ok +the agent and a run of bills fit /m],
    },
  ]);
