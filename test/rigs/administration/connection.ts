/** Changes the street's connection to a region. The service is never contacted, and its identity is fixed. */

import type { RegionConnectionView } from "../../../agent/api/printed/regionConnection.ts";
import type { RegionIdentity } from "../../../agent/api/regionIdentity.ts";
import type { LinkChange } from "../../../agent/app/region/planLink.ts";
import { toHex } from "../../../agent/core/bytes.ts";
import { identityNamed } from "./homes.ts";
import { linkLabel } from "./labels.ts";
import { type Told, toldBy } from "./model.ts";
import type { User } from "./operations.ts";

export const REGION_URL = "https://region.test";
export const REGION_IDENTITY: RegionIdentity = {
  name: "Valley",
  currency: "EUR",
  gridAdminKey: toHex(identityNamed("region-admin").publicKey),
  regulatorKey: toHex(identityNamed("region-regulator").publicKey),
};

const STEPS = ["end-delegation", "disconnect", "forbid", "allow"] as const;

/** Uses the web UI if the gateway has one, and the command otherwise. */
export async function changeConnection({ gateway, ui, draw }: User): Promise<Told> {
  const { link, waiting } = (await gateway.edso("street region show")).json() as RegionConnectionView;
  const newest = waiting ?? link;
  const url = `https://region-${draw.unused()}.test`;
  const change: LinkChange = draw.chance(0.4)
    ? { kind: "connect", url, caPem: null, delegate: draw.chance(0.7) }
    : { kind: draw.one(STEPS) ?? "forbid" };
  const labels = [labelAfter(change, newest.kind === "connected" ? newest.url : "")];
  if (ui !== null) return { labels, error: await ui.changeConnection(change) };
  const words =
    change.kind === "connect" ? `connect ${url}${change.delegate ? "" : " --no-delegation"}` : change.kind;
  const run = await gateway.sign(`street region ${words}`, { askRegion: async () => REGION_IDENTITY });
  return toldBy(run, ...labels);
}

function labelAfter(change: LinkChange, currentUrl: string): string {
  if (change.kind === "connect") return linkLabel(change.url, change.delegate);
  if (change.kind === "end-delegation") return linkLabel(currentUrl, false);
  return linkLabel(change.kind === "forbid" ? "forbidden" : "none", false);
}
