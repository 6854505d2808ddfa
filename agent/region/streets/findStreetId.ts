/** Lets a command take a street's name in place of its id. */
import type { ApiClient } from "../cli/apiClient.ts";
import { parseStreetId } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { MAX_PAGE, type StreetNameList } from "./streetsApi.ts";

/**
 * Returns an id as it is, and otherwise asks the service for the one street with this name.
 *
 * @throws RegionError `REGION_STREET_UNKNOWN`, `REGION_STREET_AMBIGUOUS`
 */
export async function findStreetId(api: ApiClient, street: string): Promise<string> {
  if (parseStreetId(street) !== null) return street;
  const ids: string[] = [];
  for (let offset = 0, total = 1; offset < total; offset += MAX_PAGE) {
    const page = await api.get<StreetNameList>("/street-names", { search: street, offset, limit: MAX_PAGE });
    ids.push(...page.streets.filter(({ name }) => name === street).map(({ id }) => id));
    total = page.streets.length === 0 ? 0 : page.total;
  }
  if (ids[0] === undefined)
    throw new RegionError("REGION_STREET_UNKNOWN", { why: `none is named ${street}` });
  if (ids.length > 1)
    throw new RegionError("REGION_STREET_AMBIGUOUS", { why: `their ids are ${ids.join(", ")}` });
  return ids[0];
}
