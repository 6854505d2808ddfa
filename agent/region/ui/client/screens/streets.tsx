/** The GridAdmin's view: first the streets that need attention, and then all streets. */

import type { ComponentChildren } from "preact";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { Filter, Street, StreetCounts, StreetList } from "../../../streets/streetsApi.ts";
import { answerOf, ask, valueOrThrow } from "../api.ts";
import { empty, head, section, tiles, userText } from "../components.tsx";
import { areaFilter, filter, toolbar } from "../controls.tsx";
import { SEPARATOR } from "../download.tsx";
import { icon } from "../icons.tsx";
import { pageQuery, pager, searchField } from "../lists.tsx";
import { count } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, linkWith, type Parameters, parameter, withQuery } from "../route.ts";
import { countColumn, type TableColumn, table, timeColumn } from "../table.tsx";
import { addStreetScreen } from "./addStreet.tsx";
import { streetScreen } from "./street.tsx";
import {
  advice,
  conditionBadges,
  PROBLEMS,
  problemBadge,
  problemFact,
  problemsOf,
} from "./streetProblems.tsx";

/** About so many streets in trouble are shown. The others are left to the list, which has pages. */
const ATTENTION_ROWS = 6;
const USUAL_TILES: readonly Filter[] = ["running", "stopped", "forked", "never-uploaded", "lagging"];
const RARE_TILES: readonly Filter[] = ["gap", "other-currency", "clock-ahead"];

export function streetsScreen(view: SessionView, item: string): ComponentChildren {
  if (item === "add") return addStreetScreen(view);
  if (item !== "") return streetScreen(item);
  const query = { area: parameter("area"), filter: "attention" };
  const path = withQuery("streets", query);
  return [
    head(
      t.screens.streets,
      areaFilter(view.areas),
      <a class="button" href={linkTo("streets/add")}>
        {t.add.title}
      </a>,
    ),
    whenLoaded<StreetList>(
      { part: "attention", path, read: () => answerOf(() => mostSerious(query.area)) },
      (list) =>
        list.counts.all === 0
          ? empty(t.streets.none)
          : [
              summary(list.counts),
              section("attention", t.streets.filters.attention, csvPath(query), attentionList(list)),
            ],
    ),
    allStreets(),
  ];
}

/** Loads a few streets with each problem, so that many streets with a minor one cannot hide a serious one. */
async function mostSerious(area: string): Promise<StreetList> {
  const list = async (name: Filter, limit: number) =>
    valueOrThrow(await ask<StreetList>(withQuery("streets", { area, filter: name, limit })));
  const first = await list("attention", ATTENTION_ROWS);
  const present = PROBLEMS.filter((problem) => first.counts[problem] > 0);
  const share = Math.ceil(ATTENTION_ROWS / present.length);
  const lists =
    first.total <= ATTENTION_ROWS
      ? [first]
      : await Promise.all(present.map((problem) => list(problem, share)));
  const found = new Map(lists.flatMap(({ streets }) => streets.map((street) => [street.id, street])));
  const streets = PROBLEMS.flatMap((problem) =>
    [...found.values()].filter((street) => problemsOf(street)[0] === problem),
  );
  return { ...first, streets };
}

function allStreets(): ComponentChildren {
  const query = { area: parameter("area"), search: parameter("search"), filter: parameter("filter") };
  const path = withQuery("streets", { ...query, ...pageQuery() });
  const title = t.streets.all;
  return section(
    "streets",
    title,
    csvPath(query),
    toolbar(
      searchField(),
      filter("filter", t.state, [["", t.allStates], ...Object.entries(t.streets.filters)]),
    ),
    whenLoaded<StreetList>({ part: "list", path }, ({ streets, total }) => (
      <div>
        {total === 0 ? empty(t.list.noMatch) : table(title, columns(), streets)}
        {pager(title, total)}
      </div>
    )),
  );
}

function csvPath(query: Parameters): string {
  return withQuery("reports/streets.csv", { ...query, separator: SEPARATOR });
}

function summary(counts: StreetCounts): ComponentChildren {
  const shown = [...USUAL_TILES, ...RARE_TILES.filter((name) => counts[name] > 0)];
  return tiles(
    { name: t.screens.streets, value: count(counts.all), href: listLink("") },
    ...shown.map((name) => ({
      name: t.streets.filters[name],
      value: count(counts[name]),
      isBad: counts[name] > 0 && name !== "running" && name !== "never-uploaded",
      href: listLink(name),
    })),
  );
}

function attentionList({ streets, total }: StreetList): ComponentChildren {
  if (total === 0)
    return (
      <p class="all-well">
        {icon("well")}
        {t.streets.allWell}
      </p>
    );
  const entries = streets.flatMap((street) =>
    problemsOf(street)
      .slice(0, 1)
      .map((problem) => (
        <li>
          <div>
            {streetLink(street)}
            <small>{street.area}</small>
          </div>
          <div>
            {problemBadge(problem)}
            <small>{problemFact(street, problem)}</small>
          </div>
          <div>{advice(street, problem)}</div>
        </li>
      )),
  );
  const more = total > streets.length && (
    <a class="aside" href={listLink("attention")}>
      {t.streets.showAll(count(total))}
    </a>
  );
  return [<ul class="attention">{entries}</ul>, more];
}

function columns(): readonly TableColumn<Street>[] {
  return [
    { heading: t.street, cell: streetLink },
    { heading: t.area, cell: ({ area }) => area, isText: true },
    { heading: t.state, cell: conditionBadges, isText: true },
    countColumn(t.streets.height, ({ height }) => height),
    countColumn(t.streets.policy, ({ policyVersion }) => policyVersion),
    timeColumn(t.streets.settledUntil, ({ settledUntil }) => settledUntil),
    timeColumn(t.streets.seenAt, ({ seenAt }) => seenAt),
  ];
}

function streetLink({ id, name }: Street): ComponentChildren {
  return <a href={linkTo(`streets/${id}`)}>{userText(name)}</a>;
}

function listLink(name: Filter | ""): string {
  return linkWith({ filter: name, search: "", at: "streets" });
}
