/** The log of who has read the figures of a single street. */

import type { VNode } from "preact";
import type { Access, AccessLog } from "../../../reports/reportsApi.ts";
import { Head, type ScreenProps, Section } from "../components.tsx";
import { AreaFilter } from "../controls.tsx";
import { SEPARATOR } from "../download.tsx";
import { PAGE_ROWS } from "../lists.tsx";
import { Loaded } from "../loaded.tsx";
import { count } from "../measures.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { linkWith, parameter, withQuery } from "../route.ts";
import { type TableColumn, timeColumn, WideTable } from "../table.tsx";
import { daysText, spanText } from "../times.ts";

export function AccessLogScreen({ view }: ScreenProps): VNode {
  // The log is paged by the number of an entry, so that new entries do not shift the pages.
  const area = parameter("area");
  const entry = parameter("entry");
  const before = parameter("page");
  const download = withQuery("reports/access.csv", { area, entry, separator: SEPARATOR });
  return (
    <>
      <Head title={t.screens.log}>
        <AreaFilter areas={view.areas} />
      </Head>
      <div class="toolbar">
        <p class="quiet">{t.log.lead}</p>
      </div>
      <Loaded<AccessLog> path={withQuery("reports/access", { area, entry, before, limit: PAGE_ROWS })}>
        {({ entries, next }) => (
          <Section id="access-log" title={t.log.entries} download={download}>
            <WideTable title={t.log.entries} columns={columns()} rows={entries} emptyText={t.log.none} />
            <p class="ways-out">
              {before + entry !== "" && <a href={linkWith({ entry: "" })}>{t.log.newest}</a>}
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
    text(t.street, ({ id, street, streetCount }) =>
      streetCount === 1 ? (
        [<bdi>{street.name}</bdi>, <small>{street.area}</small>]
      ) : (
        <a href={linkWith({ entry: String(id) })}>{t.log.streets(count(streetCount))}</a>
      ),
    ),
    text(t.log.read, ({ report, from, to, times }) => [
      t.log.reports[report] ?? report,
      <small>
        {times === null
          ? daysText(from, daysLater(to, -1))
          : spanText({ fromMs: Date.parse(times.from), toMs: Date.parse(times.to) })}
      </small>,
    ]),
    text(t.inquiry.reason, ({ reason }) => <bdi>{reason}</bdi>),
  ];
}
