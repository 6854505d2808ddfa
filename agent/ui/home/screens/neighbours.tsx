/** The Neighbours screen. It shows the trades between homes and which gateway is the DSO. */

import type { ComponentChildren } from "preact";
import type { StreetView } from "../../../api/household/accounts.ts";
import type { StreetInfoView } from "../../../api/streetInfo.ts";
import { energy } from "../../shared/format.ts";
import { button, quiet } from "../../shared/formControls.tsx";
import { tradeDiagram } from "../charts/tradeDiagram.tsx";
import {
  columns,
  head,
  intervalText,
  lead,
  row,
  section,
  table,
  typedField,
  whenLoaded,
} from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type Live } from "../live.ts";
import { t } from "../messages.ts";
import { ask, askStreet } from "../queries.ts";
import { total } from "../sums.ts";
import { change, redraw, view } from "../view.ts";

/** The number of rows that are shown until the user expands the list. */
const FEW = 12;
const STREET_INFO = "/api/v1/charter";

/** The Votes screen is loaded on first use, because not every street has member voting. */
let votes: ((live: Live) => ComponentChildren) | null = null;

export function neighbours(live: Live, route: readonly string[]): ComponentChildren {
  if (route[0] === "votes" && live.home.ownVote) return votesScreen(live);
  const period = route[0] === "last" ? "last" : "today";
  const { name, dso } = live.home;
  const keeper =
    dso === null
      ? laterTexts.neighbours.noKeeper
      : laterTexts.neighbours.keeperText(dso === name ? t.title : homeName(dso));
  return [
    head("neighbours", ["today", "last"], period),
    live.home.ownVote !== undefined && (
      <a class="button" href="#/neighbours/votes">
        {t.votes.title}
      </a>
    ),
    whenLoaded(live, askStreet(live, period), (street, settled) => {
      if (street.homes.length === 0) return lead(t.nothing);
      const when = period === "last" ? intervalText(live, street.from) : t.periods.today;
      return [
        lead(laterTexts.neighbours.summary(when, energy(total(street.homes.map(({ gaveWh }) => gaveWh))))),
        quiet(settled),
        columns(
          [section(laterTexts.neighbours.whom, tradeDiagram(street, name)), ownTrades(street, name)],
          [allHomes(street, name), section(laterTexts.neighbours.keeper, <p>{keeper}</p>)],
        ),
      ];
    }),
    criticalHomes(live),
  ];
}

function criticalHomes(live: Live): ComponentChildren {
  const critical = ask<StreetInfoView>(live, STREET_INFO, STREET_INFO).value?.critical;
  const messages = laterTexts.neighbours;
  return (
    critical !== undefined &&
    section(messages.critical, <p>{messages.criticalText(critical.map(homeName).join(", "))}</p>)
  );
}

function votesScreen(live: Live): ComponentChildren {
  if (votes !== null) return votes(live);
  void import("./votes.tsx").then(async ({ loadVotes }) => {
    votes = await loadVotes();
    redraw();
  });
  return quiet(t.busy);
}

function ownTrades({ pairs }: StreetView, own: string): ComponentChildren {
  const rows = pairs
    .filter(({ from, to }) => from === own || to === own)
    .map(({ from, to, wh }) =>
      row(
        from === own ? laterTexts.money.soldTo(homeName(to)) : laterTexts.money.boughtFrom(homeName(from)),
        energy(wh),
      ),
    );
  return rows.length > 0 && section(laterTexts.neighbours.yours, folded([], rows));
}

function allHomes({ homes }: StreetView, own: string): ComponentChildren {
  const wanted = (view.typed.find ?? "").trim().toLowerCase();
  const rows = homes
    .filter(({ name }) => `${name} ${homeName(name)}`.toLowerCase().includes(wanted))
    .sort(
      (one, other) =>
        Number(other.name === own) - Number(one.name === own) ||
        one.name.localeCompare(other.name, "en", { numeric: true }),
    )
    .map(({ name, gaveWh, gotWh, isSilent }) =>
      row(
        name === own ? <b>{t.neighbours.you}</b> : homeName(name),
        ...[gaveWh, gotWh].map((wh) => (isSilent ? t.unknown : energy(wh))),
      ),
    );
  return section(
    laterTexts.neighbours.all(homes.length),
    homes.length > FEW && typedField({ id: "find", label: laterTexts.neighbours.find, type: "search" }),
    rows.length === 0 ? quiet(laterTexts.neighbours.notFound) : folded(laterTexts.neighbours.columns, rows),
  );
}

function folded(headings: readonly string[], rows: readonly ComponentChildren[]): ComponentChildren {
  const shown = view.isOn ? rows : rows.slice(0, FEW);
  return [
    table(headings, shown),
    shown.length < rows.length &&
      button(laterTexts.neighbours.more(rows.length), () => change({ isOn: true })),
  ];
}
