/** Renders a reconciliation as one HTML file that a community can send to its grid operator. */
import type { DateRange, ReadingFinding, ReconciliationView } from "../../../api/printed/reconciliation.ts";
import { type Child, h } from "../../../base/markup.ts";
import { laterDate } from "../../../input/calendar.ts";
import { type Bar, barChart, legend } from "../../estimate/report/charts.ts";
import { heading, list, reportPage, table, tile, unbroken } from "../../estimate/report/reportParts.ts";
import { moneyFormat } from "../../estimate/report/wording.ts";
import { total } from "../schemes/proportional.ts";
import { causeText, REPORT_TEXTS, type ReportLanguage } from "./reportTexts.ts";

const LOCALES = { en: "en-GB", de: "de" } as const;
/** More labels would overlap on a phone. */
const MAX_LABELS = 6;

type Formats = ReturnType<typeof formatsOf>;

/** Returns the report. `community` is the name under which the operator knows the community. */
export function reconciliationHtml(
  view: ReconciliationView,
  community: string,
  language: ReportLanguage,
): string {
  const formats = formatsOf(view, language);
  const { texts, kwh, money, dates, ranges } = formats;
  const first = view.days[0];
  const last = view.days.at(-1);
  const title = [texts.title, community, first && last && dates(first.date, last.date)]
    .filter(Boolean)
    .join(", ");
  const differing = new Set(view.findings.map(({ date }) => date)).size;
  const compared = view.members.filter(({ comparedHours }) => comparedHours > 0).length;
  const allClear =
    view.checkedDays.length > 0 ? texts.allClear(ranges(view.checkedDays)) : texts.noDayChecked;
  const article = h(
    "article",
    {},
    h("small", {}, `${title} (${view.timeZone})`),
    h("h1", {}, differing > 0 ? texts.differs(differing, view.days.length) : allClear),
    view.uncheckedDays.length > 0 && h("p", {}, texts.unchecked(ranges(view.uncheckedDays))),
    differing > 0 && h("p", {}, texts.request),
    h(
      "div",
      { class: "tiles" },
      tile(texts.energy, `${kwh(view.energyWh)} kWh`),
      tile(texts.amount, money(view.amount)),
      tile(texts.comparedMembers, `${compared} ${texts.of} ${view.members.length}`),
    ),
    differing > 0 && chartSection(view, formats),
    allocationSection(view, formats),
    readingsSection(view, formats),
    h("section", { class: "details" }, h("p", {}, texts.caveat)),
  );
  return reportPage(language, title, article);
}

function formatsOf({ currency }: ReconciliationView, language: ReportLanguage) {
  const locale = LOCALES[language];
  const dateFormat = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "UTC" });
  const dates = (from: string, to = from) => dateFormat.formatRange(new Date(from), new Date(to));
  return {
    language,
    locale,
    texts: REPORT_TEXTS[language],
    money: moneyFormat(currency, locale).amount,
    kwh: (wh: number) => (wh / 1_000).toLocaleString(locale, { minimumFractionDigits: 3 }),
    dates,
    ranges: (all: readonly DateRange[]) => all.map(({ first, last }) => dates(first, last)).join(", "),
  };
}

function row(
  [first = "", ...cells]: readonly string[],
  words?: { readonly at: number; readonly text: string },
): Child {
  const figures = cells.map((cell) => h("td", {}, cell));
  if (words !== undefined) figures.splice(words.at, 0, h("td", { class: "words" }, words.text));
  return h("tr", {}, h("th", { scope: "row" }, first), figures);
}

function wordsHeading(text: string): Child {
  return h("th", { scope: "col", class: "words" }, text);
}

function chartSection({ days }: ReconciliationView, { texts, kwh, money, dates, locale }: Formats): Child {
  const every = Math.ceil(days.length / MAX_LABELS);
  const labelFormat = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", timeZone: "UTC" });
  const bars = days.map(
    ({ date, allocationWh, readingWh, amount }, at): Bar => ({
      label: at % every === 0 ? labelFormat.format(new Date(date)) : "",
      title: `${dates(date)}: ${kwh(allocationWh + readingWh)} kWh, ${money(amount)}`,
      parts: [
        { kind: "loss", value: allocationWh / 1_000 },
        { kind: "supplier", value: readingWh / 1_000 },
      ],
    }),
  );
  return h(
    "section",
    {},
    h("h2", {}, texts.chart),
    barChart(bars, "kWh", texts.chart, locale),
    legend([
      ["loss", texts.allocation],
      ["supplier", texts.readings],
    ]),
  );
}

function allocationSection(view: ReconciliationView, { texts, kwh, money, dates }: Formats): Child {
  const findings = view.findings.filter((finding) => finding.kind === "allocation");
  const days = findings.map(({ date, intervals, boughtWh, soldWh, expectedWh, energyWh, amount }) =>
    row([
      dates(date),
      `${intervals}`,
      ...[boughtWh, soldWh, expectedWh, energyWh].map((wh) => (wh === null ? "–" : kwh(wh))),
      money(amount),
    ]),
  );
  const points = findings.flatMap(({ date, points }) =>
    points.map(({ point, direction, member, officialWh, expectedWh }) =>
      row([dates(date), kwh(officialWh), kwh(expectedWh)], {
        at: 0,
        text: `${point} (${member === null ? "" : `${member}, `}${texts.directions[direction]})`,
      }),
    ),
  );
  const sentences = [texts.rule[view.rule], days.length > 0 && texts.allocationNote];
  const pointHeadings = texts.pointHeadings.map((text, at) =>
    at === 1 ? wordsHeading(text) : heading(text),
  );
  return h(
    "section",
    { class: "long" },
    h("h2", {}, texts.allocation),
    h("p", {}, sentences.filter(Boolean).join(" ")),
    days.length > 0 && table(texts.allocation, texts.allocationHeadings.map(heading), days),
    points.length > 0 &&
      h(
        "section",
        { class: "details long" },
        h("h3", {}, texts.pointsTitle),
        table(texts.pointsTitle, pointHeadings, points),
      ),
  );
}

function readingsSection(view: ReconciliationView, formats: Formats): Child {
  const { texts, locale } = formats;
  const findings = view.findings.filter((finding) => finding.kind === "reading");
  const members = view.members
    .filter(({ basis }) => basis !== null)
    .map(({ name, points, basis, hours, comparedHours }) => {
      const runs = runsOf(findings.filter(({ member }) => member === name));
      const sentences = [
        texts.coverage(comparedHours.toLocaleString(locale), hours.toLocaleString(locale)),
        basis === "net" && texts.net,
        comparedHours > 0 && runs.length === 0 && texts.agrees,
      ];
      const headings = [...texts.readingHeadings.map(heading), wordsHeading(texts.likelyCause)];
      const rows = runs.map((run) => runRow(run, formats));
      return [
        h("b", {}, name),
        ` (${points.join(", ")}): ${sentences.filter(Boolean).join(" ")}`,
        rows.length > 0 && table(name, headings, rows),
      ];
    });
  return (
    members.length > 0 &&
    h(
      "section",
      { class: "long" },
      h("h2", {}, texts.readings),
      h("p", {}, unbroken(texts.readingsNote)),
      list(members),
    )
  );
}

/** Groups one member's consecutive days that have the same cause. */
function runsOf(findings: readonly ReadingFinding[]): readonly (readonly ReadingFinding[])[] {
  const runs: ReadingFinding[][] = [];
  for (const finding of findings) {
    const last = runs.at(-1)?.at(-1);
    const continues =
      last !== undefined &&
      laterDate(last.date, 1) === finding.date &&
      causeText(last.cause, "en") === causeText(finding.cause, "en");
    if (continues) runs.at(-1)?.push(finding);
    else runs.push([finding]);
  }
  return runs;
}

function runRow(run: readonly ReadingFinding[], { kwh, money, dates, language }: Formats): Child {
  const [first] = run;
  if (first === undefined) return null;
  const sum = (figureOf: (finding: ReadingFinding) => number) => total(run.map(figureOf));
  const flows = (["official", "signed"] as const).map(
    (source) => `${kwh(sum((one) => one[source].importWh))} / ${kwh(sum((one) => one[source].exportWh))}`,
  );
  const cells = [...flows, kwh(sum(({ energyWh }) => energyWh)), money(sum(({ amount }) => amount))];
  return row([dates(first.date, run.at(-1)?.date), ...cells], {
    at: cells.length,
    text: causeText(first.cause, language),
  });
}
