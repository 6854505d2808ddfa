/** The agents of every configuration file among its arguments, in one process and with one log. Bundled by crowd.ts. */
import "../../../agent/compat.ts";
import { CONFIG_FILE_NAME, configOf } from "../../../agent/cli/options/gatewayOption.ts";
import { superviseAgent } from "../../../agent/composition/runGateway.ts";
import { startDependencies } from "../../../agent/composition/startOnly.ts";

process.on("disconnect", () => process.exit());
for (const config of process.argv.filter((argument) => argument.endsWith(CONFIG_FILE_NAME)))
  void (await superviseAgent(configOf({ config }, startDependencies))).done;
