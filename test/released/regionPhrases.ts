/** The commands, routes and metrics of the regional service, which is a program of its own. */
import type { RegionDependencies } from "../../agent/region/cli/dependencies.ts";
import { regionProgram } from "../../agent/region/cli/program.ts";
import { ROUTES } from "../../agent/region/http/routes.ts";
import type { Region } from "../../agent/region/region.ts";
import { frontApp } from "../../agent/region/service/frontApp.ts";
import { RegionMetrics } from "../../agent/region/service/metrics.ts";
import { treePhrases } from "./commandPhrases.ts";
import { metricTypes } from "./metricPhrases.ts";
import { endpointsOf, nameOf, STUB } from "./routePhrases.ts";
import type { Surface } from "./surface.ts";

/** Returns the phrases of the regional program. Its error codes and log events are listed with the gateway's. */
export async function regionPhrases(): Promise<Surface> {
  const program = await regionProgram({ version: "0.0.0", env: {}, terminal: STUB } as RegionDependencies);
  const metrics = new RegionMetrics([]);
  const routes = [
    ...ROUTES.flatMap((routesOf) => routesOf(STUB as Region)),
    ...endpointsOf(frontApp(STUB as never, metrics)).map((route) => ({ ...route, roles: null })),
  ];
  return {
    ...Object.fromEntries(program.commands.flatMap((region) => treePhrases(region, "edso region"))),
    ...Object.fromEntries(
      routes.flatMap((route) =>
        (route.roles ?? ["anyone"]).map((role) => [`endpoint ${nameOf(route)} of a region for ${role}`, ""]),
      ),
    ),
    ...metricTypes(await (await metrics.response(null)).text()),
  };
}
