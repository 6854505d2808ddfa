/** The parts that the screens of deployments, deficits and feed-in requests share. */

import type { VNode } from "preact";
import type { Deployment, DeploymentState, DeploymentStreet, EnergyTerms } from "../../../steering/api.ts";
import { Fact } from "../components.tsx";
import { count, ENERGY, PRICE } from "../measures.ts";
import { t } from "../messages.ts";
import { type TableColumn, textColumn } from "../table.tsx";
import { isoText, spanText, time } from "../times.ts";

// biome-ignore format: one tone per line
const TONES = {
  taken: "well",
  signed: "open", waiting: "open", fetched: "open",
  refused: "bad", overtaken: "bad", expired: "bad",
  cancelled: "none", "left-out": "none",
} as const satisfies Record<DeploymentState, string>;

/** The states in the order in which a bar shows them. */
export const STATES = Object.keys(TONES) as readonly DeploymentState[];

/** Returns the number of streets that the deployment was signed for. */
export function addressed({ streets }: Deployment): number {
  return STATES.reduce((sum, state) => sum + streets[state], 0) - streets["left-out"];
}

/** Returns the column that says how many streets have taken a deployment. */
export function takenColumn<Row>(deploymentOf: (row: Row) => Deployment): TableColumn<Row> {
  const text = (row: Row) =>
    t.of(count(deploymentOf(row).streets.taken), count(addressed(deploymentOf(row))));
  return textColumn(t.deployments.takenBy, text, (row) => [text(row), <StatesBar {...deploymentOf(row)} />]);
}

/** Returns the column with the period of a deficit or a request, which links to its details. */
export function periodColumn<Row>(
  termsOf: (row: Row) => EnergyTerms,
  hrefOf: (row: Row) => string,
): TableColumn<Row> {
  const text = (row: Row) => `${isoText(termsOf(row).from)}/${isoText(termsOf(row).to)}`;
  return textColumn(t.period, text, (row) => (
    <a class="unbroken" href={hrefOf(row)}>
      {periodOfTerms(termsOf(row))}
    </a>
  ));
}

export function periodOfTerms({ from, to }: EnergyTerms): string {
  return spanText({ fromMs: Date.parse(from), toMs: Date.parse(to) });
}

/** Returns the columns that name a street and its state. */
export function streetColumns(): readonly TableColumn<DeploymentStreet>[] {
  const stateText = ({ state, isProven }: DeploymentStreet) =>
    isProven ? t.deployments.proven : t.deployments.states[state];
  const why = ({ reason, code, detail }: DeploymentStreet) =>
    [reason && t.deployments.reasons[reason], code, detail].filter(Boolean).join(" · ");
  return [
    textColumn(
      t.street,
      ({ name }) => name,
      ({ name }) => <bdi>{name}</bdi>,
    ),
    textColumn(t.area, ({ area }) => area),
    textColumn(
      t.state,
      (row) => [stateText(row), why(row)].filter(Boolean).join(": "),
      (row) => (
        <>
          <span class={`badge ${TONES[row.state]}`}>{stateText(row)}</span>
          {why(row) !== "" && <small>{why(row)}</small>}
        </>
      ),
    ),
  ];
}

/** Describes what was signed, in one line. */
export function termsText({ terms }: Deployment): string {
  switch (terms.kind) {
    case "prices":
      return terms.options;
    case "supplier-key":
      return terms.key;
    case "deficit":
      return `${ENERGY.text(terms.energyWh)}, ${periodOfTerms(terms)}`;
    case "feed-in":
      return `${t.deployments.atPrice(ENERGY.text(terms.energyWh), PRICE.text(Number(terms.priceMicroPerKwh)))}, ${periodOfTerms(terms)}`;
    default:
      return terms satisfies never;
  }
}

export function DeploymentFacts(deployment: Deployment): VNode {
  const { terms, areas, createdAt, createdBy } = deployment;
  const [sells, buys] = terms.kind === "deficit" ? [terms.sellsMicroPerKwh, terms.buysMicroPerKwh] : [];
  return (
    <dl class="summary">
      <Fact name={t.deployments.terms}>
        <bdi>{termsText(deployment)}</bdi>
      </Fact>
      {sells && <Fact name={t.exchange.supplierSells}>{PRICE.text(Number(sells))}</Fact>}
      {buys && <Fact name={t.exchange.supplierBuys}>{PRICE.text(Number(buys))}</Fact>}
      <Fact name={t.areas}>{areas.join(", ")}</Fact>
      <Fact name={t.deployments.signed}>
        {time("fullMoment", createdAt)} · <bdi>{createdBy}</bdi>
      </Fact>
    </dl>
  );
}

/** Renders one bar that is divided by the states of the streets. */
function StatesBar(deployment: Deployment): VNode {
  const whole = Math.max(1, addressed(deployment));
  let reached = 0;
  const parts = STATES.filter((state) => state !== "left-out").map((state) => {
    const x = reached;
    const width = (100 * deployment.streets[state]) / whole;
    reached += width;
    return <rect class={TONES[state]} x={`${x}%`} width={`${width}%`} height="100%" />;
  });
  return (
    <svg class="progress" aria-hidden="true">
      {parts}
    </svg>
  );
}
