/** `npm run rig -- standstill-gateways` lets four real gateways catch up after a standstill. */
import { resolve } from "node:path";
import { PROGRAM } from "../../../support/processes/demoProcess.ts";
import { withRewiredStreet } from "../../../support/processes/rewiredStreet.ts";
import { IGNORE_TIMING, parseFlags, runRig, valueFlag, whole } from "../../rig.ts";
import { seconds } from "../cases.ts";
import { INTERVALS_PER_DAY, LONGEST_STANDSTILL } from "../plan.ts";
import { type CatchUp, type CatchUpPlan, catchUp } from "./catchUp.ts";

/** The memory that the rig `small-computer` gives edso. */
const LIMIT_MIB = 326;
/** A gateway may need this many times the CPU time of validating the blocks. */
const CPU_FACTOR = 2.5;

type Check = readonly [holds: boolean, text: string];

process.exitCode = await runRig({
  name: "standstill-gateways",
  usage: `npm run rig -- standstill-gateways [--intervals N] [--earlier PROGRAM] [--ignore-timing]
The standstill lasts 38 days by default. PROGRAM is the dist/edso.js of an earlier release.
With it, the rig runs two streets in which half of the gateways have that release: once with the DSO, and once without.`,
  read: (args) => {
    const options = {
      intervals: valueFlag(38 * INTERVALS_PER_DAY),
      earlier: { type: "string" },
      ...IGNORE_TIMING,
    } as const;
    const { values } = parseFlags({ args: [...args], options });
    return {
      intervals: whole("intervals", values.intervals, 2, LONGEST_STANDSTILL),
      earlier: values.earlier === undefined ? null : resolve(values.earlier),
      isTimed: !values["ignore-timing"],
    };
  },
  run: async ({ intervals, earlier, isTimed }) => {
    const checks =
      earlier === null
        ? await check({ intervals, founder: PROGRAM, programOf: () => PROGRAM }, (result) =>
            ownChecks(result, isTimed),
          )
        : [
            ...(await check(mixedPlan(intervals, earlier, true))),
            ...(await check(mixedPlan(intervals, earlier, false))),
          ];
    const passed = checks.filter(([holds]) => holds).length;
    return { passed, failed: checks.length - passed, what: "checks" };
  },
});

/** The earlier release runs either on the first two candidates, or on the remaining two. */
function mixedPlan(intervals: number, earlier: string, isDsoEarlier: boolean): CatchUpPlan {
  const programOf = (mayBeDso: boolean) => (mayBeDso === isDsoEarlier ? earlier : PROGRAM);
  return { intervals, founder: earlier, programOf };
}

/** Runs one street, and prints its figures and its checks. */
async function check(
  plan: CatchUpPlan,
  further = (_: CatchUp): readonly Check[] => [],
): Promise<readonly Check[]> {
  const checks: Check[] = [];
  await withRewiredStreet(async (street) => {
    const result = await catchUp(street, plan);
    console.log(reportOf(plan, result));
    checks.push(
      [result.isOneChain, "all gateways have the same chain"],
      [result.gateways.every(({ unsettledWh }) => unsettledWh === 0), "every watt-hour is settled once"],
      ...further(result),
    );
  });
  for (const [holds, text] of checks) console.log(`${holds ? "ok" : "FAILED"}: ${text}`);
  return checks;
}

/** Returns the checks that hold only if every gateway runs this build. */
function ownChecks(result: CatchUp, isTimed: boolean): readonly Check[] {
  const { gateways, validationCpuMs, tradableWh } = result;
  const factor = Math.max(...gateways.map(({ cpuMs }) => cpuMs)) / validationCpuMs;
  const peakMiB = Math.max(...gateways.map(({ peakResidentMiB }) => peakResidentMiB));
  const cpu: Check = [
    factor <= CPU_FACTOR,
    `the busiest gateway needs ${factor.toFixed(1)} times the CPU time of the validation, and may need ${CPU_FACTOR}`,
  ];
  return [
    [tradedWh(result) === tradableWh && gateways.every(({ lateWh }) => lateWh === 0), "no trade is lost"],
    [peakMiB <= LIMIT_MIB, `resident memory peaks at ${Math.round(peakMiB)} of ${LIMIT_MIB} MiB`],
    ...(isTimed ? [cpu] : []),
  ];
}

function reportOf({ intervals }: CatchUpPlan, result: CatchUp): string {
  const gateways = result.gateways.map((gateway) => {
    const release = gateway.program === PROGRAM ? "this build" : "earlier release";
    const facts = [
      `built ${gateway.built} blocks`,
      `${seconds(gateway.cpuMs)} of CPU`,
      `${Math.round(gateway.peakResidentMiB)} MiB`,
      `sold ${gateway.soldWh} Wh`,
      `bought ${gateway.boughtWh} Wh`,
      `${gateway.lateWh} Wh late`,
    ];
    return `  ${gateway.name} (${release}): ${facts.join(", ")}`;
  });
  return [
    `The street caught up on ${intervals} intervals in ${seconds(result.durationMs)}, with ${result.recalls} blocks after a recall.`,
    `It traded ${tradedWh(result)} of ${result.tradableWh} Wh. Validating its blocks takes ${seconds(result.validationCpuMs)} of CPU.`,
    ...gateways,
  ].join("\n");
}

function tradedWh({ gateways }: CatchUp): number {
  return gateways.reduce((sum, { soldWh }) => sum + soldWh, 0);
}
