/** The Neighbours screen. It lists every home with this household's trades, and says who settles them. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { StreetInfoView } from "../../../api/streetInfo.ts";
import { onDemand } from "../../frame/onDemand.tsx";
import { right } from "../../frame/session.ts";
import { Field, useFields } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { energy } from "../../shared/format.ts";
import { type Column, Table, type TableProps } from "../../shared/table.tsx";
import { type House, housesOf, tradedWh } from "../charts/houses.ts";
import { DsoBadge, HouseIcon, roleText } from "../charts/streetPicture.tsx";
import { Head, intervalText, type ScreenProps, Section, WhenLoaded } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type LiveProps } from "../live.ts";
import { t } from "../messages.ts";
import { useLedger, useTrades } from "../queries.ts";
import { hasLeft } from "../situation.ts";
import { total } from "../sums.ts";
import { Settlement } from "./street.tsx";

/** The number of rows that are shown until the user expands the list. */
const FEW = 12;

const STREET_INFO = "/api/v1/charter";

/** The Votes screen is loaded on first use, because not every street has member voting. */
const WithVotes = onDemand(async () => (await import("./votes.tsx")).loadVotes());

export function Neighbours({ live, route }: ScreenProps): VNode {
  if (hasLeft(live)) return <Head screen="neighbours" />;

  // A guest may read neither the votes nor the list of homes with priority.
  const isOwner = right.value === "change";
  const hasVotes = live.home.ownVote !== undefined;
  if (route[0] === "votes" && hasVotes && isOwner)
    return <WithVotes>{(Votes) => <Votes live={live} />}</WithVotes>;
  const period = route[0] === "last" ? "last" : "today";
  return (
    <>
      <Head screen="neighbours" periods={["today", "last"]} chosen={period} />
      {hasVotes && <LinkButton href={isOwner ? "#/neighbours/votes" : "#/sign-in"} text={t.votes.title} />}
      <Trades live={live} period={period} />
      {isOwner && <CriticalHomes live={live} />}
    </>
  );
}

function Trades({ live, period }: LiveProps & { readonly period: "last" | "today" }): VNode {
  const query = useTrades(live, period);
  const texts = laterTexts.neighbours;
  return (
    <WhenLoaded live={live} query={query}>
      {(street, settled) => {
        const when = period === "last" ? intervalText(live, street.from) : t.periods.today;
        const isKnown = street.homes.length + street.neighbours.length > 0;
        return (
          <>
            <p class="lead">{isKnown ? texts.summary(when, energy(street.tradedWh)) : t.nothing}</p>
            <p class="quiet">{settled}</p>
            <div class="columns">
              <AllHomes houses={housesOf(live.home, street.pairs)} />
              <Section title={texts.keeper}>
                <Settlement live={live} />
              </Section>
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

function AllHomes({ houses }: { readonly houses: readonly House[] }): VNode {
  const texts = laterTexts.neighbours;
  const fields = useFields({ find: "" });
  const wanted = fields.values.find.trim().toLowerCase();

  // A long list is cut short, so the homes that matter to this household come first.
  const rank = (house: House) => Number(house.isOwn) * 4 + Number(!house.isOnline) * 2 + Number(house.isDso);
  const rows = houses
    .filter(({ name }) => `${name} ${homeName(name)}`.toLowerCase().includes(wanted))
    .sort((one, other) => rank(other) - rank(one) || tradedWh(other) - tradedWh(one));

  const figure = (side: "soldWh" | "boughtWh") => (house: House) =>
    house.isOwn ? <b>{energy(total(houses.map((one) => one[side])))}</b> : energy(house[side]);
  const [home = "", sold = "", bought = ""] = texts.columns;
  const columns: Column<House>[] = [
    { heading: home, cell: (house) => <HomeName house={house} /> },
    { heading: sold, cell: figure("soldWh") },
    { heading: bought, cell: figure("boughtWh") },
  ];
  return (
    <Section title={texts.all(houses.length)}>
      {houses.length > FEW && <Field {...fields.bind("find")} label={texts.find} type="search" />}
      {rows.length === 0 ? (
        <p class="quiet">{texts.notFound}</p>
      ) : (
        <div class="homes-table">
          <ShortTable columns={columns} rows={rows} />
        </div>
      )}
    </Section>
  );
}

function HomeName({ house }: { readonly house: House }): VNode {
  return (
    <div class="house-row">
      <HouseIcon house={house} height={0} />
      <div>
        {house.isOwn ? <b>{t.street.you}</b> : homeName(house.name)} {house.isDso && <DsoBadge />}
        <small>{roleText(house)}</small>
      </div>
    </div>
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
