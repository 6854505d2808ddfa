/** `npm run rig -- releases PROGRAM` runs current gateways beside those of the previous release. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { buildProgram, PROGRAM } from "../../support/processes/demoProcess.ts";
import { closingLine, optionsOrExit, parseFlags, UsageError, valueFlag, whole } from "../rig.ts";
import { billCommunity } from "./billedCommunity.ts";
import { billSite, billStreet } from "./billedUpdate.ts";
import { runSameVersion } from "./sameVersion.ts";

const { earlier, blocks, bills, hasOutages } = optionsOrExit({
  name: "releases",
  usage: `npm run rig -- releases PROGRAM [--blocks 20] [--outages]
npm run rig -- releases PROGRAM --bills
PROGRAM is the dist/edso.js of the previous release. --outages needs the program ip.`,
  read: (args) => {
    const options = {
      blocks: valueFlag(20),
      bills: { type: "boolean" },
      outages: { type: "boolean" },
    } as const;
    const { values, positionals } = parseFlags({ args: [...args], allowPositionals: true, options });
    const [program] = positionals;
    if (program === undefined || !existsSync(program))
      throw new UsageError("give the path of a built program");
    return {
      bills: values.bills === true,
      hasOutages: values.outages === true,
      earlier: resolve(program),
      blocks: whole("blocks", values.blocks, 1),
    };
  },
});
await buildProgram();

const scenarios = bills
  ? [billCommunity, billSite, billStreet].map((bill) => () => bill(earlier))
  : [() => runSameVersion(earlier, PROGRAM, { blocks, hasOutages })];
for (const scenario of scenarios) await scenario();
console.log(closingLine({ passed: scenarios.length, failed: 0 }));
