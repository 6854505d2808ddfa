/**
 * Keeps the household's measurements from a setup session, unless the household has allowed them.
 *
 * @source docs/reference/access.md, "The installer's access"
 */

import type { Context, MiddlewareHandler } from "hono";
import { measurementsAllowedUntil } from "../../app/access/installerAccess.ts";
import { refuse } from "../guards.ts";
import type { PageParts } from "../pageParts.ts";
import type { PageState } from "../pageState.ts";
import { visitorOf } from "./visitors.ts";

/** Returns true if the owner or installer who has sent the request may read power and registers. */
export async function readsMeasurements(context: Context, parts: PageParts): Promise<boolean> {
  const { household, clock } = parts.modules;
  const choices = await household.files.choices();
  if (choices.password === null || measurementsAllowedUntil(choices, clock.nowMs()) !== null) return true;

  return (await visitorOf(context, parts))?.as === "owner";
}

/** Guards the routes that read a meter, or whose refusals quote its registers. */
export function measurementsOnly(parts: PageParts): MiddlewareHandler {
  return async (context, next) =>
    (await readsMeasurements(context, parts)) ? next() : refuse(context, 403, "PAGE_MEASUREMENTS_PRIVATE");
}

/** Returns the wizard's state as this browser may see it. */
export async function setupStateFor(context: Context, parts: PageParts): Promise<PageState> {
  const state = await parts.installer.state();
  if (await readsMeasurements(context, parts)) return state;

  const { agent, meters } = state;
  return {
    ...state,
    agent: agent && { ...agent, meters: agent.meters.map((meter) => ({ ...meter, powerW: null })) },
    // A household can have a password before it has a street, while the wizard still scans.
    meters: meters.map(({ observations: _, notes: __, ...meter }) => ({
      ...meter,
      powerW: null,
      importWh: null,
      exportWh: null,
    })),
  };
}
