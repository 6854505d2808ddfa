/** Lists the supplier's deficits and the Regulator's feed-in requests, with the energy that the streets delivered. */

import type { VNode } from "preact";
import type { DeploymentList } from "../../../steering/api.ts";
import { answerOf, ask, valueOrThrow } from "../api.ts";
import { Commands } from "../commands.tsx";
import { Head, type ScreenProps } from "../components.tsx";
import { AreaFilter } from "../controls.tsx";
import { allRows, pageQuery } from "../lists.tsx";
import { Loaded } from "../loaded.tsx";
import { ENERGY } from "../measures.ts";
import { t } from "../messages.ts";
import { linkTo, parameter, withQuery } from "../route.ts";
import { csvRowsOf, measureColumn, type TableColumn, TableSection, textColumn } from "../table.tsx";
import { type Delivered, sumOf, withDeliveries } from "./deliveries.ts";
import { DeliveryScreen } from "./delivery.tsx";
import { periodColumn, takenColumn } from "./deploymentParts.tsx";
import { DeploymentScreen } from "./deployments.tsx";

/** Each row needs a request of its own, so a page is short. */
const ROWS = 10;
/** What precedes the number of a deficit in the URL. */
const DEFICIT = "deficit-";
const COMMANDS = { "grid-admin": "deploy", regulator: "request", supplier: "deficit" } as const;

type Kind = "deficit" | "feed-in";

export function RequestsScreen({ view, item }: ScreenProps): VNode {
  if (item.startsWith(DEFICIT)) return <DeploymentScreen id={item.slice(DEFICIT.length)} back="requests" />;
  if (item !== "") return <DeliveryScreen id={item} />;
  const isSupplier = view.login.role === "supplier";
  return (
    <>
      <Head title={t.requests.title}>
        <AreaFilter areas={view.areas} />
      </Head>
      <List kind={isSupplier ? "deficit" : "feed-in"} />
      <List kind={isSupplier ? "feed-in" : "deficit"} />
      <Commands view={view} names={[COMMANDS[view.login.role]]} />
    </>
  );
}

function List({ kind }: { readonly kind: Kind }): VNode {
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
  const table = { id: kind, title, download, columns, emptyText: none };
  return (
    <Loaded path={path} read={read}>
      {({ total, rows }) => (
        <TableSection {...table} rows={rows} paging={{ total, name: page, limit: ROWS }} />
      )}
    </Loaded>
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
