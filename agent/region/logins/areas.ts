/** Keeps each login within its areas. */
import * as z from "zod";
import type { Login } from "../region.ts";
import { RegionError } from "../regionError.ts";

/** The name of an area. It is safe in a URL, a file name and a CSV cell. */
export const areaName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9-]{0,39}$/, "must be 1 to 40 lower-case letters, digits and hyphens");

/** Returns true if the login may see the area. */
export function hasArea({ areas }: Login, area: string): boolean {
  return areas === null || areas.includes(area);
}

/**
 * Refuses an area that is not the login's.
 *
 * @throws RegionError `REGION_AREA_FORBIDDEN`
 */
export function requireArea(login: Login, area: string): void {
  if (!hasArea(login, area)) throw new RegionError("REGION_AREA_FORBIDDEN", { area });
}

/**
 * Returns the areas that a request covers, or null for all. A request that names no area covers all of the login's.
 *
 * @throws RegionError `REGION_AREA_FORBIDDEN`
 */
export function coveredAreas(login: Login, area: string | null | undefined): readonly string[] | null {
  if (area === undefined || area === null) return login.areas;
  requireArea(login, area);
  return [area];
}
