/**
 * `npm run invitations`: a street begins in one home, and three join it from behind their own routers by invitation
 * alone. docs/invitations.md has the figures; the exit code is 0 only when every check passed.
 */
import "../../../../agent/compat.ts";
import { rm } from "node:fs/promises";
import { buildProgram, removeProgram } from "../../chaos/program.ts";
import { cheapDirectory, endOfRun, leftOut, oneOf, parseFlags, runRig, type Totals } from "../../rig.ts";
import { Lab } from "../lab.ts";
import { InvitationRun, WAYS, type Way } from "./scenario.ts";
import { Site } from "./site.ts";

/** The fifth home only tries what must be refused. */
const OTHERS = ["nat", "cgnat", "symmetric", "nat"] as const;

process.exitCode = await runRig({
  name: "invitations",
  usage: `npm run invitations -- [--through ${WAYS.join("|")}]`,
  read: (args) => {
    const { through } = parseFlags({ args: [...args], options: { through: { type: "string" } } }).values;
    return through === undefined ? WAYS : [oneOf("through", through, WAYS)];
  },
  run,
});

async function run(ways: readonly Way[]): Promise<Totals | number> {
  const lack = Lab.lack(ways.includes("door") ? ["upnp"] : []);
  if (lack !== null) return leftOut("invitations", lack);
  const signal = endOfRun();
  const checks: boolean[] = [];
  await buildProgram();
  try {
    for (const way of ways) checks.push(...(await runOnce(way, signal)));
  } finally {
    await removeProgram();
  }
  const passed = checks.filter(Boolean).length;
  return { passed, failed: checks.length - passed, what: "checks" };
}

/** Whatever happens, nothing of the street runs afterwards. */
async function runOnce(way: Way, signal: AbortSignal): Promise<readonly boolean[]> {
  const kinds = [way === "door" ? "upnp" : "cgnat", ...OTHERS] as const;
  console.log(`through a ${way}: ${kinds.join(" ")}`);
  const directory = await cheapDirectory("invitations");
  const lab = await Lab.build(kinds);
  const site = new Site(lab, directory, signal);
  try {
    const checks = await new InvitationRun(site, way).run().finally(() => site.close());
    if (checks.every(Boolean)) await rm(directory, { recursive: true });
    else console.error(`kept: ${directory}`);
    return checks;
  } finally {
    await lab.remove();
  }
}
