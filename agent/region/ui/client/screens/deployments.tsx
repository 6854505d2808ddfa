/** Lists the deployments, and shows which streets have taken one. */

import type { VNode } from "preact";
import type {
  Deployment,
  DeploymentDetail,
  DeploymentList,
  DeploymentStreet,
} from "../../../steering/api.ts";
import { Commands } from "../commands.tsx";
import { BackLink, Head, Remark, type ScreenProps, Section, Tile } from "../components.tsx";
import { AreaFilter, FilterSelect } from "../controls.tsx";
import { allRows, pageQuery } from "../lists.tsx";
import { Loaded } from "../loaded.tsx";
import { count, ENERGY } from "../measures.ts";
import { t } from "../messages.ts";
import { linkTo, linkWith, parameter, withQuery } from "../route.ts";
import {
  countColumn,
  csvRowsOf,
  measureColumn,
  type TableColumn,
  TableSection,
  textColumn,
  timeColumn,
} from "../table.tsx";
import { DeploymentFacts, STATES, streetColumns, takenColumn, termsText } from "./deploymentParts.tsx";

export function DeploymentsScreen({ view, item }: ScreenProps): VNode {
  if (item !== "") return <DeploymentScreen id={item} back="deployments" />;
  const query = { area: parameter("area"), kind: parameter("kind") };
  const columns = listColumns();
  const download = async () =>
    csvRowsOf(columns, await allRows("deployments", query, (list: DeploymentList) => list.deployments));
  const kinds = Object.entries({ "": t.deployments.allKinds, ...t.deployments.kinds });
  return (
    <>
      <Head title={t.screens.deployments} />
      <div class="toolbar">
        <AreaFilter areas={view.areas} />
        <FilterSelect name="kind" label={t.deployments.kind} options={kinds} />
      </div>
      <Loaded<DeploymentList> path={withQuery("deployments", { ...query, ...pageQuery() })}>
        {({ deployments, total }) => (
          <>
            {deployments.some(({ streets }) => streets.signed > 0) && (
              <Remark>{t.deployments.needsAdmin}</Remark>
            )}
            <TableSection
              id="deployments"
              title={t.deployments.newestFirst}
              download={download}
              columns={columns}
              rows={deployments}
              paging={{ total }}
              emptyText={t.deployments.none}
            />
          </>
        )}
      </Loaded>
      <Commands view={view} names={["prices", view.login.role === "regulator" ? "nameSupplier" : "deploy"]} />
    </>
  );
}

/** Renders one deployment with its streets. */
export function DeploymentScreen(props: {
  readonly id: string;
  readonly back: "deployments" | "requests";
}): VNode {
  const path = withQuery(`deployments/${props.id}`, { state: parameter("state"), ...pageQuery() });
  return (
    <>
      <BackLink to={props.back} />
      <Head title={t.deployments.numbered(props.id)} />
      <Loaded<DeploymentDetail> path={path}>{(detail) => <Details {...detail} />}</Loaded>
    </>
  );
}

function Details({ deployment, streets, total }: DeploymentDetail): VNode {
  const { id, streets: counts, terms } = deployment;
  const states = STATES.filter((state) => state === "taken" || counts[state] > 0);
  const options = states.map((state) => [state, t.deployments.states[state]] as const);
  const columns = detailColumns(deployment);
  const rows = () =>
    allRows(`deployments/${id}`, { state: parameter("state") }, (all: DeploymentDetail) => all.streets);
  return (
    <>
      <Section id="terms" title={t.deployments.kinds[terms.kind]}>
        <DeploymentFacts {...deployment} />
      </Section>
      <dl class="tiles">
        {options.map(([state, name]) => (
          <Tile name={name} value={count(counts[state])} href={linkWith({ state })} />
        ))}
      </dl>
      <TableSection
        id="deployment"
        title={t.screens.streets}
        download={async () => csvRowsOf(columns, await rows())}
        columns={columns}
        rows={streets}
        paging={{ total }}
        emptyText={t.list.noMatch}
      >
        <div class="toolbar">
          <FilterSelect name="state" label={t.state} options={[["", t.allStates], ...options]} />
        </div>
      </TableSection>
      {counts.signed + counts.waiting > 0 && (
        <p class="quiet">
          {t.deployments.cancel}
          <code>edso region cancel {id}</code>
        </p>
      )}
    </>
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
      <span class="terms">
        <bdi>{termsText(row)}</bdi>
      </span>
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
