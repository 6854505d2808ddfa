/**
 * The public keys to which a region asks its streets to delegate.
 *
 * @source docs/reference/region/steering.md, "Delegation"
 */
import * as z from "zod";
import type { RegionIdentity } from "../../api/regionIdentity.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import type { RegionDelegates } from "../../core/ledger/state/regionState.ts";
import { isPublicKey, PUBLIC_KEY_HEX } from "../../core/signature.ts";
import type { Queries } from "../database/database.ts";
import { API_BASE, publicRoute, type Route, route } from "../http/route.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";

const key = z
  .string()
  .refine((text) => PUBLIC_KEY_HEX.test(text) && isPublicKey(fromHex(text)), "must be a public key");
const publication = z.strictObject({ gridAdminKey: key, regulatorKey: key });
export type Publication = z.infer<typeof publication>;

export function identityRoutes(): readonly Route[] {
  return [
    publicRoute({ method: "get", path: `${API_BASE}/identity` }, ({ region }) => identityView(region)),
    route(
      { method: "put", path: "/identity", roles: ["grid-admin"], body: publication },
      ({ region, login, body }) => publishKeys(region, login, body),
    ),
  ];
}

/** Returns null until the region has published keys. */
export async function publishedKeys(queries: Queries): Promise<RegionDelegates | null> {
  const [newest] = await queries.query<RegionDelegates>(
    `select grid_admin_key as "gridAdminKey", regulator_key as "regulatorKey" from published_keys
     order by publication_id desc limit 1`,
  );
  return newest ?? null;
}

async function identityView({ database, settings: { name, currency } }: Region): Promise<RegionIdentity> {
  const keys = await publishedKeys(database);
  return {
    name,
    currency,
    gridAdminKey: keys && toHex(keys.gridAdminKey),
    regulatorKey: keys && toHex(keys.regulatorKey),
  };
}

async function publishKeys(region: Region, login: Login, keys: Publication): Promise<RegionIdentity> {
  if (login.areas !== null)
    throw new RegionError("REGION_ROLE_FORBIDDEN", {
      why: "the keys apply to all areas, so this needs a login for all",
    });
  await region.database.query(
    "insert into published_keys (grid_admin_key, regulator_key, published_at, published_by) values ($1, $2, $3, $4)",
    [fromHex(keys.gridAdminKey), fromHex(keys.regulatorKey), new Date(region.now()), login.name],
  );
  region.log.info("region.keys.published", { name: login.name, ...keys });
  return identityView(region);
}
