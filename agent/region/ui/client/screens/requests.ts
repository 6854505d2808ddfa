/** Lists the supplier's deficits and the Regulator's feed-in requests, with the energy that the streets delivered. */

import type { ComponentChildren } from "preact";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { DeploymentList } from "../../../steering/api.ts";
import { answerOf, ask, valueOrThrow } from "../api.ts";
import { commandsFor } from "../commands.tsx";
import { backLink, empty, head, section } from "../components.tsx";
import { areaFilter } from "../controls.tsx";
import { allRows, pageQuery, pager } from "../lists.tsx";
import { ENERGY } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, parameter, withQuery } from "../route.ts";
import { csvRowsOf, measureColumn, type TableColumn, table, textColumn } from "../table.tsx";
import { type Delivered, sumOf, withDeliveries } from "./deliveries.ts";
import { deliveryScreen } from "./delivery.ts";
import { periodColumn, takenColumn } from "./deploymentParts.tsx";
import { deploymentDetail } from "./deployments.tsx";

/** Each row needs a request of its own, so a page is short. */
const ROWS = 10;
/** What precedes the number of a deficit in the URL. */
const DEFICIT = "deficit-";
const COMMANDS = { "grid-admin": "deploy", regulator: "request", supplier: "deficit" } as const;

type Kind = "deficit" | "feed-in";

export function requestsScreen(view: SessionView, item: string): ComponentChildren {
  if (item.startsWith(DEFICIT)) return [backLink("requests"), deploymentDetail(item.slice(DEFICIT.length))];
  if (item !== "") return deliveryScreen(item);
  const kinds: readonly Kind[] =
    view.login.role === "supplier" ? ["deficit", "feed-in"] : ["feed-in", "deficit"];
  return [
    head(t.requests.title, areaFilter(view.areas)),
    kinds.map(list),
    commandsFor(view, [COMMANDS[view.login.role]]),
  ];
}

function list(kind: Kind): ComponentChildren {
  const query = { kind, area: parameter("area") };
  const [title, none, page] =
    kind === "deficit"
      ? [t.requests.deficits, t.requests.noDeficits, "deficitsPage"]
      : [t.requests.requests, t.requests.noRequests, "page"];
  const columns = columnsOf(kind);
  const read = (path: string) =>
    answerOf(async () => {
      const { total, deployments } = valueOrThrow(await ask<DeploymentList>(path));
      return { total, rows: await withDeliveries(deployments, query.area) };
    });
  const download = async () => {
    const deployments = await allRows("deployments", query, (all: DeploymentList) => all.deployments);
    return csvRowsOf(columns, await withDeliveries(deployments, query.area));
  };
  const path = withQuery("deployments", { ...query, ...pageQuery(page, ROWS) });
  return whenLoaded({ part: kind, path, read }, ({ total, rows }) =>
    section(
      kind,
      title,
      download,
      total === 0 ? empty(none) : table(title, columns, rows),
      pager(title, total, page, ROWS),
    ),
  );
}

function columnsOf(kind: Kind): readonly TableColumn<Delivered>[] {
  const href = ({ deployment }: Delivered) =>
    linkTo(`requests/${kind === "deficit" ? DEFICIT : ""}${deployment.id}`);
  return [
    periodColumn(({ terms }) => terms, href),
    textColumn(t.areas, ({ deployment }) => deployment.areas.join(", ")),
    takenColumn(({ deployment }) => deployment),
    measureColumn(
      kind === "deficit" ? t.deployments.kinds.deficit : t.requests.wanted,
      ENERGY,
      ({ terms }) => terms.energyWh,
    ),
    measureColumn(t.requests.asked, ENERGY, ({ figures }) => sumOf(figures, "askedWh")),
    measureColumn(t.requests.promised, ENERGY, ({ figures }) => sumOf(figures, "promisedWh")),
    measureColumn(t.requests.delivered, ENERGY, ({ figures }) => sumOf(figures, "deliveredWh")),
  ];
}
