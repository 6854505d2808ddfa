/** `edso clock vouch`: an installer's word that the clock is right, where no time server can give its own. */
import { Command } from "commander";
import type { CliDependencies } from "../dependencies.ts";
import { CliError, usageError } from "../failures/cliError.ts";
import { type GatewayFlags, placesOf, withGateway } from "../options/gatewayOption.ts";
import { print } from "../terminal/answer.ts";

type VouchFlags = GatewayFlags & { readonly time: string; readonly json?: boolean };

/** Time to press the key and to start this program; two clocks that are off by as much are within the longest grace. */
const MOST_OFF_MS = 10_000;
/** With its offset: the time zone of a gateway is seldom that of the watch. */
const INSTANT = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$/;
const EXAMPLE = "2026-03-14T09:30:00+01:00";

export function clockCommand(dependencies: CliDependencies): Command {
  const vouch = withGateway(new Command("vouch"))
    .description("say that the clock is right: readings are signed by it until the next boot")
    .requiredOption("--time <instant>", `what your own watch shows, such as ${EXAMPLE}`)
    .option("--json", "print it as JSON")
    .action((flags: VouchFlags) => vouchFor(flags, dependencies));
  return new Command("clock").description("go on without a time server").addCommand(vouch);
}

async function vouchFor(flags: VouchFlags, dependencies: CliDependencies): Promise<void> {
  const saidMs = INSTANT.test(flags.time) ? Date.parse(flags.time) : Number.NaN;
  if (Number.isNaN(saidMs))
    throw usageError(
      `--time is ${JSON.stringify(flags.time)}`,
      `give day, time and offset from UTC: ${EXAMPLE}`,
    );
  const shown = new Date();
  const [now, aheadMs] = [shown.toISOString(), shown.getTime() - saidMs];
  if (Math.abs(aheadMs) > MOST_OFF_MS) {
    const off = `${Math.round(Math.abs(aheadMs) / 1000)} s ${aheadMs > 0 ? "more" : "less"}`;
    throw new CliError("CLOCK_DIFFERS", { why: `it shows ${now}, ${off} than your watch` });
  }
  const { dataDirectory } = placesOf(flags, dependencies);
  await dependencies.rememberClockSet(dataDirectory).catch((cause: NodeJS.ErrnoException) => {
    throw new CliError("CLI_FILE_UNWRITABLE", { path: dataDirectory, why: cause.message }, cause);
  });
  const text = `the clock shows ${now} and counts as set until the next boot\nnext: do the same on any other gateway of the street; none needs a restart\n`;
  print(flags, dependencies, { schema: "edso.clock-vouch/1", now, aheadMs }, () => text);
}
