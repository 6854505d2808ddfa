/** The log of who has read the figures of a single street. */

import type { VNode } from "preact";
import type { Access, AccessLog } from "../../../reports/reportsApi.ts";
import { Head, type ScreenProps, Section } from "../components.tsx";
import { AreaFilter } from "../controls.tsx";
import { SEPARATOR } from "../download.tsx";
import { PAGE_ROWS } from "../lists.tsx";
import { Loaded } from "../loaded.tsx";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { linkWith, parameter, withQuery } from "../route.ts";
import { type TableColumn, timeColumn, WideTable } from "../table.tsx";
import { daysText } from "../times.ts";

export function AccessLogScreen({ view }: ScreenProps): VNode {
  // The log is paged by the number of an entry, so that new entries do not shift the pages.
  const [area, before] = [parameter("area"), parameter("page")];
  const download = withQuery("reports/access.csv", { area, separator: SEPARATOR });
  return (
    <>
      <Head title={t.screens.log}>
        <AreaFilter areas={view.areas} />
      </Head>
      <div class="toolbar">
        <p class="quiet">{t.log.lead}</p>
      </div>
      <Loaded<AccessLog> path={withQuery("reports/access", { area, before, limit: PAGE_ROWS })}>
        {({ entries, next }) => (
          <Section id="access-log" title={t.log.entries} download={download}>
            <WideTable title={t.log.entries} columns={columns()} rows={entries} emptyText={t.log.none} />
            <p class="ways-out">
              {before !== "" && <a href={linkWith({})}>{t.log.newest}</a>}
              {next !== null && <a href={linkWith({ page: String(next) })}>{t.log.older}</a>}
            </p>
          </Section>
        )}
      </Loaded>
    </>
  );
}

function columns(): readonly TableColumn<Access>[] {
  const text = (heading: string, cell: TableColumn<Access>["cell"]) => ({ heading, cell, class: "text" });
  return [
    timeColumn(t.chart.time, ({ at }) => at),
    text(t.log.login, ({ login, role }) => [<bdi>{login}</bdi>, <small>{t.roles[role]}</small>]),
    text(t.street, ({ street }) => [<bdi>{street.name}</bdi>, <small>{street.area}</small>]),
    text(t.log.read, ({ report, from, to }) => [
      t.log.reports[report] ?? report,
      <small>{daysText(from, daysLater(to, -1))}</small>,
    ]),
    text(t.inquiry.reason, ({ reason }) => <bdi>{reason}</bdi>),
  ];
}
