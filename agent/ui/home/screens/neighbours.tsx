/** The Neighbours screen. It shows the trades between homes and which gateway is the DSO. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { StreetView } from "../../../api/household/accounts.ts";
import type { StreetInfoView } from "../../../api/streetInfo.ts";
import { onDemand } from "../../frame/onDemand.tsx";
import { Field, useFields } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { energy } from "../../shared/format.ts";
import { type Column, Table, type TableProps } from "../../shared/table.tsx";
import { TradeDiagram } from "../charts/tradeDiagram.tsx";
import { Head, intervalText, type ScreenProps, Section, WhenLoaded } from "../components.tsx";
import { dsoOutlook } from "../dsoOutlook.ts";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type LiveProps } from "../live.ts";
import { t } from "../messages.ts";
import { useLedger, useTrades } from "../queries.ts";
import { total } from "../sums.ts";

/** The number of rows that are shown until the user expands the list. */
const FEW = 12;

const STREET_INFO = "/api/v1/charter";

type TradesProps = StreetView & { readonly own: string };

/** The Votes screen is loaded on first use, because not every street has member voting. */
const WithVotes = onDemand(async () => (await import("./votes.tsx")).loadVotes());

export function Neighbours({ live, route }: ScreenProps): VNode {
  if (route[0] === "votes" && live.home.ownVote)
    return <WithVotes>{(Votes) => <Votes live={live} />}</WithVotes>;
  const period = route[0] === "last" ? "last" : "today";
  return (
    <>
      <Head screen="neighbours" periods={["today", "last"]} chosen={period} />
      {live.home.ownVote !== undefined && <LinkButton href="#/neighbours/votes" text={t.votes.title} />}
      <Trades live={live} period={period} />
      <CriticalHomes live={live} />
    </>
  );
}

function Trades({ live, period }: LiveProps & { readonly period: "last" | "today" }): VNode {
  const query = useTrades(live, period);
  const texts = laterTexts.neighbours;
  const { name, dso } = live.home;
  const dsoText = texts.dso[dsoOutlook(live.home, live.health)](dso === name ? t.title : homeName(dso ?? ""));
  return (
    <WhenLoaded live={live} query={query}>
      {(street, settled) => {
        if (street.homes.length === 0) return <p class="lead">{t.nothing}</p>;
        const when = period === "last" ? intervalText(live, street.from) : t.periods.today;
        return (
          <>
            <p class="lead">{texts.summary(when, energy(total(street.homes.map(({ gaveWh }) => gaveWh))))}</p>
            <p class="quiet">{settled}</p>
            <div class="columns">
              <div class="stack">
                <Section title={texts.whom}>
                  <TradeDiagram {...street} own={name} />
                </Section>
                <OwnTrades {...street} own={name} />
              </div>
              <div class="stack">
                <AllHomes {...street} own={name} />
                <Section title={texts.keeper}>
                  <p>{dsoText}</p>
                </Section>
              </div>
            </div>
          </>
        );
      }}
    </WhenLoaded>
  );
}

function CriticalHomes({ live }: LiveProps): VNode | null {
  const critical = useLedger<StreetInfoView>(live, STREET_INFO).value?.critical;
  if (critical === undefined) return null;
  return (
    <Section title={laterTexts.neighbours.critical}>
      <p>{laterTexts.neighbours.criticalText(critical.map(homeName).join(", "))}</p>
    </Section>
  );
}

function OwnTrades({ pairs, own }: TradesProps): VNode | null {
  const rows = pairs.filter(({ from, to }) => from === own || to === own);
  if (rows.length === 0) return null;
  const { soldTo, boughtFrom } = laterTexts.money;
  const columns: Column<(typeof rows)[number]>[] = [
    { cell: ({ from, to }) => (from === own ? soldTo(homeName(to)) : boughtFrom(homeName(from))) },
    { cell: ({ wh }) => energy(wh) },
  ];
  return (
    <Section title={laterTexts.neighbours.yours}>
      <ShortTable columns={columns} rows={rows} />
    </Section>
  );
}

function AllHomes({ homes, own }: TradesProps): VNode {
  const texts = laterTexts.neighbours;
  const fields = useFields({ find: "" });
  const wanted = fields.values.find.trim().toLowerCase();
  const rows = homes
    .filter(({ name }) => `${name} ${homeName(name)}`.toLowerCase().includes(wanted))
    .sort(
      (one, other) =>
        Number(other.name === own) - Number(one.name === own) ||
        one.name.localeCompare(other.name, "en", { numeric: true }),
    );
  const [home = "", gave = "", got = ""] = texts.columns;
  const columns: Column<(typeof rows)[number]>[] = [
    { heading: home, cell: ({ name }) => (name === own ? <b>{t.neighbours.you}</b> : homeName(name)) },
    { heading: gave, cell: ({ isSilent, gaveWh }) => (isSilent ? t.unknown : energy(gaveWh)) },
    { heading: got, cell: ({ isSilent, gotWh }) => (isSilent ? t.unknown : energy(gotWh)) },
  ];
  return (
    <Section title={texts.all(homes.length)}>
      {homes.length > FEW && <Field {...fields.bind("find")} label={texts.find} type="search" />}
      {rows.length === 0 ? (
        <p class="quiet">{texts.notFound}</p>
      ) : (
        <ShortTable columns={columns} rows={rows} />
      )}
    </Section>
  );
}

/** Shows the first rows of a table until the user expands it. */
function ShortTable<Row>({ columns, rows }: TableProps<Row>): VNode {
  const [isExpanded, setExpanded] = useState(false);
  const shown = isExpanded ? rows : rows.slice(0, FEW);
  return (
    <>
      <Table columns={columns} rows={shown} />
      {shown.length < rows.length && (
        <Button onClick={() => setExpanded(true)}>{laterTexts.neighbours.more(rows.length)}</Button>
      )}
    </>
  );
}
