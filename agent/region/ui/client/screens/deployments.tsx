/** Lists the deployments, and shows which streets have taken one. */

import type { ComponentChildren } from "preact";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type {
  Deployment,
  DeploymentDetail,
  DeploymentList,
  DeploymentState,
  DeploymentStreet,
} from "../../../steering/api.ts";
import { commandsFor } from "../commands.tsx";
import { backLink, empty, head, notice, section, tiles, userText } from "../components.tsx";
import { areaFilter, filter, toolbar } from "../controls.tsx";
import { allRows, pageQuery, pager } from "../lists.tsx";
import { count, ENERGY } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, linkWith, parameter, withQuery } from "../route.ts";
import {
  countColumn,
  csvRowsOf,
  measureColumn,
  type TableColumn,
  table,
  textColumn,
  timeColumn,
} from "../table.tsx";
import { deploymentFacts, STATES, streetColumns, takenColumn, termsText } from "./deploymentParts.tsx";

export function deploymentsScreen(view: SessionView, item: string): ComponentChildren {
  if (item !== "") return [backLink("deployments"), deploymentDetail(item)];
  const query = { area: parameter("area"), kind: parameter("kind") };
  const [title, columns] = [t.deployments.newestFirst, listColumns()];
  const download = async () =>
    csvRowsOf(columns, await allRows("deployments", query, (list: DeploymentList) => list.deployments));
  const path = withQuery("deployments", { ...query, ...pageQuery() });
  return [
    head(t.screens.deployments),
    toolbar(
      areaFilter(view.areas),
      filter("kind", t.deployments.kind, [
        ["", t.deployments.allKinds],
        ...Object.entries(t.deployments.kinds),
      ]),
    ),
    whenLoaded<DeploymentList>({ part: "list", path }, ({ deployments, total }) => [
      deployments.some(({ streets }) => streets.signed > 0) && notice(t.deployments.needsAdmin),
      section(
        "deployments",
        title,
        download,
        total === 0 ? empty(t.deployments.none) : table(title, columns, deployments),
        pager(title, total),
      ),
    ]),
    commandsFor(view, view.login.role === "regulator" ? ["prices", "nameSupplier"] : ["prices", "deploy"]),
  ];
}

/** Renders one deployment with its streets. */
export function deploymentDetail(id: string): ComponentChildren {
  const path = withQuery(`deployments/${id}`, { state: parameter("state"), ...pageQuery() });
  return [
    head(t.deployments.numbered(id)),
    whenLoaded<DeploymentDetail>({ part: "detail", path }, (detail) => {
      const { deployment } = detail;
      const { streets, terms } = deployment;
      const states = STATES.filter((state) => state === "taken" || streets[state] > 0);
      const tile = (state: DeploymentState) => ({
        name: t.deployments.states[state],
        value: count(streets[state]),
        href: linkWith({ state }),
      });
      const cancel = <code>{`edso region cancel ${deployment.id}`}</code>;
      return [
        section("terms", t.deployments.kinds[terms.kind], null, deploymentFacts(deployment)),
        tiles(...states.map(tile)),
        streetList(detail, states),
        streets.signed + streets.waiting > 0 && (
          <p class="quiet">
            {t.deployments.cancel}
            {cancel}
          </p>
        ),
      ];
    }),
  ];
}

function streetList(
  { deployment, streets, total }: DeploymentDetail,
  states: readonly DeploymentState[],
): ComponentChildren {
  const [title, columns] = [t.screens.streets, detailColumns(deployment)];
  const rows = () =>
    allRows(
      `deployments/${deployment.id}`,
      { state: parameter("state") },
      (detail: DeploymentDetail) => detail.streets,
    );
  const options = states.map((state) => [state, t.deployments.states[state]] as const);
  return section(
    "deployment",
    title,
    async () => csvRowsOf(columns, await rows()),
    toolbar(filter("state", t.state, [["", t.allStates], ...options])),
    total === 0 ? empty(t.list.noMatch) : table(title, columns, streets),
    pager(title, total),
  );
}

function listColumns(): readonly TableColumn<Deployment>[] {
  const name = ({ id, terms }: Deployment) => `${id} · ${t.deployments.kinds[terms.kind]}`;
  return [
    textColumn(t.deployments.one, name, (row) => (
      <a class="unbroken" href={linkTo(`deployments/${row.id}`)}>
        {name(row)}
      </a>
    )),
    textColumn(t.deployments.terms, termsText, (row) => (
      <span class="terms">{userText(termsText(row))}</span>
    )),
    textColumn(t.areas, ({ areas }) => areas.join(", ")),
    takenColumn((row) => row),
    countColumn(t.deployments.states["left-out"], ({ streets }) => streets["left-out"]),
    timeColumn(t.deployments.signed, ({ createdAt }) => createdAt),
  ];
}

function detailColumns({ terms }: Deployment): readonly TableColumn<DeploymentStreet>[] {
  return [
    ...streetColumns(),
    "energyWh" in terms
      ? measureColumn(t.energy.share, ENERGY, ({ shareWh }) => shareWh)
      : countColumn(
          terms.kind === "prices" ? t.streets.policy : t.deployments.number,
          ({ number }) => number,
        ),
    countColumn(t.streets.height, ({ height }) => height),
    timeColumn(t.deployments.startsAt, ({ startsAt }) => startsAt),
  ];
}
