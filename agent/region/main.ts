/** The entry point of the regional service's program. */
import { runRegion } from "./cli/runRegion.ts";

process.exitCode = await runRegion(process.argv.slice(2));
