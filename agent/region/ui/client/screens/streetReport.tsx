/** Lets the Regulator choose one street and read its figures. The service logs each request with its reason. */

import type { ComponentChildren } from "preact";
import { field, form } from "../../../../ui/shared/formControls.tsx";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { OneStreetReport, StreetReportRequest } from "../../../reports/reportsApi.ts";
import type { StreetName, StreetNameList } from "../../../streets/streetsApi.ts";
import { ask } from "../api.ts";
import { backLink, empty, head, notice, section, userText } from "../components.tsx";
import { areaFilter, chosenPeriod, type PeriodChoice, periodControls, toolbar } from "../controls.tsx";
import { allRows, pageQuery, pager, searchField } from "../lists.tsx";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, parameter, withQuery } from "../route.ts";
import { change, faultOf, state, type } from "../state.ts";
import { csvRowsOf, type TableColumn, table, textColumn } from "../table.tsx";
import { energyFigures } from "./energyFigures.tsx";

export const ENERGY_PERIODS: PeriodChoice = { units: ["week", "month", "year"], usual: "month" };
/** The length of a reason that the service accepts. */
const REASON_CHARACTERS = { least: 10, most: 500 } as const;

export function streetChoiceScreen({ areas }: SessionView): ComponentChildren {
  const query = { area: parameter("area"), search: parameter("search") };
  const columns: readonly TableColumn<StreetName>[] = [
    textColumn(
      t.street,
      ({ name }) => name,
      ({ id, name }) => <a href={linkTo(`energy/${id}`)}>{userText(name)}</a>,
    ),
    textColumn(t.area, ({ area }) => area),
    textColumn(t.streets.id, ({ id }) => id),
  ];
  const title = t.screens.streets;
  const download = async () =>
    csvRowsOf(columns, await allRows("street-names", query, (list: StreetNameList) => list.streets));
  return [
    backLink("energy"),
    head(t.inquiry.open),
    notice(t.inquiry.logged),
    toolbar(areaFilter(areas), searchField()),
    whenLoaded<StreetNameList>(
      { part: "names", path: withQuery("street-names", { ...query, ...pageQuery() }) },
      ({ streets, total }) =>
        section(
          "streets",
          title,
          download,
          total === 0 ? empty(t.list.noMatch) : table(title, columns, streets),
          pager(title, total),
        ),
    ),
  ];
}

/** Asks for a reason first, also for another period, so that opening a link never causes an entry in the log. */
export function streetReportScreen(street: string): ComponentChildren {
  const { first: from, after: to } = chosenPeriod(ENERGY_PERIODS);
  // The page can be drawn after the URL has changed, but before `hashchange` has cleared the reason.
  const reason = state.reason?.hash === location.hash ? state.reason.text : null;
  const read = () =>
    ask<OneStreetReport>("reports/street", "POST", {
      street,
      from,
      to,
      reason: reason ?? "",
    } satisfies StreetReportRequest);
  return [
    backLink("energy"),
    head(t.inquiry.title),
    whenLoaded<StreetNameList>(
      { part: "name", path: withQuery("street-names", { search: street }) },
      ({ streets }) => {
        const named = streets.find(({ id }) => id === street);
        return (
          <p class="lead">{named === undefined ? street : [userText(named.name), ` · ${named.area}`]}</p>
        );
      },
    ),
    toolbar(periodControls(ENERGY_PERIODS)),
    reason === null
      ? reasonForm()
      : whenLoaded(
          { part: "report", path: `${street}/${from}/${to}`, read, isLogged: () => true },
          (report) => [
            notice(t.inquiry.recorded, " ", <a href={linkTo("log")}>{t.screens.log}</a>),
            energyFigures(report),
          ],
        ),
  ];
}

function reasonForm(): ComponentChildren {
  const typed = state.typed.reason ?? "";
  const submit = () =>
    typed.trim().length < REASON_CHARACTERS.least
      ? change({ fault: { action: "reason", text: t.inquiry.tooShort(REASON_CHARACTERS.least) } })
      : change({ reason: { text: typed.trim(), hash: location.hash } });
  return form(
    submit,
    notice(t.inquiry.logged),
    field({
      id: "reason",
      label: t.inquiry.reason,
      hint: t.inquiry.reasonHint,
      maxlength: REASON_CHARACTERS.most,
      value: typed,
      fault: faultOf("reason"),
      onInput: (text) => type("reason", text),
    }),
    <button class="main">{t.inquiry.submit}</button>,
  );
}
