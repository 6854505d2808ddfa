/** The log of who has read the figures of a single street. */

import type { ComponentChildren } from "preact";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { Access, AccessLog } from "../../../reports/reportsApi.ts";
import { empty, head, section, userText } from "../components.tsx";
import { areaFilter, toolbar } from "../controls.tsx";
import { SEPARATOR } from "../download.tsx";
import { PAGE_ROWS } from "../lists.tsx";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { whenLoaded } from "../queries.tsx";
import { linkWith, parameter, withQuery } from "../route.ts";
import { type TableColumn, table, timeColumn } from "../table.tsx";
import { daysText } from "../times.ts";

export function accessLogScreen({ areas }: SessionView): ComponentChildren {
  // The log is paged by the number of an entry, so that new entries do not shift the pages.
  const [area, before] = [parameter("area"), parameter("page")];
  const download = withQuery("reports/access.csv", { area, separator: SEPARATOR });
  const path = withQuery("reports/access", { area, before, limit: PAGE_ROWS });
  return [
    head(t.screens.log, areaFilter(areas)),
    toolbar(quiet(t.log.lead)),
    whenLoaded<AccessLog>({ part: "log", path }, ({ entries, next }) =>
      section(
        "access-log",
        t.log.entries,
        download,
        entries.length === 0 ? empty(t.log.none) : table(t.log.entries, columns(), entries),
        <p class="ways-out">
          {before !== "" && <a href={linkWith({})}>{t.log.newest}</a>}
          {next !== null && <a href={linkWith({ page: String(next) })}>{t.log.older}</a>}
        </p>,
      ),
    ),
  ];
}

function columns(): readonly TableColumn<Access>[] {
  const text = (heading: string, cell: (entry: Access) => ComponentChildren) => ({
    heading,
    cell,
    isText: true,
  });
  return [
    timeColumn(t.chart.time, ({ at }) => at),
    text(t.log.login, ({ login, role }) => [userText(login), <small>{t.roles[role]}</small>]),
    text(t.street, ({ street }) => [userText(street.name), <small>{street.area}</small>]),
    text(t.log.read, ({ report, from, to }) => [
      t.log.reports[report] ?? report,
      <small>{daysText(from, daysLater(to, -1))}</small>,
    ]),
    text(t.inquiry.reason, ({ reason }) => userText(reason ?? "")),
  ];
}
