/**
 * `npm run rig -- invitations` founds a street in one home. Three more join from behind their own routers with only an
 * invitation. docs/guides/installer/invitations.md has the figures. The exit code is 0 only if every check passed.
 */
import "../../../../agent/base/compat.ts";
import { rm } from "node:fs/promises";
import { buildProgram, removeProgram } from "../../chaos/program.ts";
import { cheapDirectory, endOfRun, leftOut, oneOf, parseFlags, runRig, type Totals } from "../../rig.ts";
import { Lab } from "../lab.ts";
import { InvitationRun, WAYS, type Way } from "./scenario.ts";
import { Site } from "./site.ts";

/** The fifth home only makes attempts that must be refused. */
const OTHERS = ["nat", "cgnat", "symmetric", "nat"] as const;

type Options = { readonly ways: readonly Way[]; readonly isFirstOnly: boolean };

process.exitCode = await runRig({
  name: "invitations",
  usage: `npm run rig -- invitations [--through ${WAYS.join("|")}] [--first-join]
--first-join ends the run when the second home has joined and started.`,
  read: (args) => {
    const options = {
      through: { type: "string" },
      "first-join": { type: "boolean", default: false },
    } as const;
    const { through, "first-join": isFirstOnly } = parseFlags({ args: [...args], options }).values;
    return { ways: through === undefined ? WAYS : [oneOf("through", through, WAYS)], isFirstOnly };
  },
  run,
});

async function run({ ways, isFirstOnly }: Options): Promise<Totals | number> {
  const lack = Lab.lack(ways.includes("door") ? ["upnp"] : []);
  if (lack !== null) return leftOut("invitations", lack);
  const signal = endOfRun();
  const checks: boolean[] = [];
  await buildProgram();
  try {
    for (const way of ways) checks.push(...(await runOnce(way, isFirstOnly, signal)));
  } finally {
    await removeProgram();
  }
  const passed = checks.filter(Boolean).length;
  return { passed, failed: checks.length - passed, what: "checks" };
}

/** Runs one scenario, and always stops the street afterwards. */
async function runOnce(way: Way, isFirstOnly: boolean, signal: AbortSignal): Promise<readonly boolean[]> {
  const kinds = [way === "door" ? "upnp" : "cgnat", ...OTHERS.slice(0, isFirstOnly ? 1 : undefined)] as const;
  console.log(`through a ${way}: ${kinds.join(" ")}`);
  const directory = await cheapDirectory("invitations");
  const lab = await Lab.build(kinds);
  const site = new Site(lab, directory, signal);
  try {
    const checks = await new InvitationRun(site, way).run(isFirstOnly).finally(() => site.close());
    if (checks.every(Boolean)) await rm(directory, { recursive: true });
    else console.error(`kept: ${directory}`);
    return checks;
  } finally {
    await lab.remove();
  }
}
