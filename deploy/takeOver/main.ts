/**
 * The entry point of `edso-take-over`, which moves a manually run gateway's data folder to the installed
 * service.
 */
import { parseArgs } from "node:util";
import { runProgram, usageError } from "../deployError.ts";
import { takeOver } from "./takeOver.ts";

const USAGE = "edso-take-over [--root DIR] FOLDER";

await runProgram(async () => {
  const { folder, root } = argumentsOf(process.argv.slice(2));
  const { name, oldData, adminKeys, next } = await takeOver(folder, root);
  const kept = adminKeys === null ? "" : `, except the GridAdmin's keys in ${adminKeys}, which you must keep`;
  console.log(
    [
      `took over ${name}: the keys, ledger and journals are now in /var/lib/edso, and the configuration is in /etc/edso/edso.yaml`,
      `the gateway's keys were removed from ${oldData}; delete its other files there once the service is running${kept}`,
      `next: ${next}`,
    ].join("\n"),
  );
});

function argumentsOf(args: readonly string[]): { folder: string; root: string } {
  try {
    const options = { root: { type: "string", default: "/" } } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const [folder, ...others] = positionals;
    if (folder === undefined || others.length > 0) throw new Error("exactly one folder is required");
    return { folder, root: values.root };
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
