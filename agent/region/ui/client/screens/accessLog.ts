/** The log of who has read the figures of a single street. */
import { type Child, h } from "../../../../ui/shared/dom.ts";
import { quiet } from "../../../../ui/shared/formControls.ts";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { Access, AccessLog } from "../../../reports/reportsApi.ts";
import { empty, head, section, userText } from "../components.ts";
import { areaFilter, toolbar } from "../controls.ts";
import { SEPARATOR } from "../download.ts";
import { PAGE_ROWS } from "../lists.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { whenLoaded } from "../queries.ts";
import { linkWith, parameter, withQuery } from "../route.ts";
import { type TableColumn, table, timeColumn } from "../table.ts";
import { daysText } from "../times.ts";

export function accessLogScreen({ areas }: SessionView): Child {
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
        h(
          "p",
          { class: "ways-out" },
          before !== "" && h("a", { href: linkWith({}) }, t.log.newest),
          next !== null && h("a", { href: linkWith({ page: String(next) }) }, t.log.older),
        ),
      ),
    ),
  ];
}

function columns(): readonly TableColumn<Access>[] {
  const text = (heading: string, cell: (entry: Access) => Child) => ({ heading, cell, isText: true });
  return [
    timeColumn(t.chart.time, ({ at }) => at),
    text(t.log.login, ({ login, role }) => [userText(login), h("small", {}, t.roles[role])]),
    text(t.street, ({ street }) => [userText(street.name), h("small", {}, street.area)]),
    text(t.log.read, ({ report, from, to }) => [
      t.log.reports[report] ?? report,
      h("small", {}, daysText(from, daysLater(to, -1))),
    ]),
    text(t.inquiry.reason, ({ reason }) => userText(reason ?? "")),
  ];
}
