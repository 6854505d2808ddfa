/** Renders an estimate as one HTML file for a residents' meeting. The file has no scripts and loads nothing. */
import { basename } from "node:path";
import type { EstimateView } from "../../../api/printed/estimate.ts";
import { type Child, h } from "../../../base/markup.ts";
import { type Bar, barChart, cellBar, legend } from "./charts.ts";
import { heading, list, reportPage, table, tile, unbroken } from "./reportParts.ts";
import {
  chargesSentence,
  dateText,
  daysText,
  fileSentence,
  gapSentences,
  headline,
  kwhText,
  type MoneyFormat,
  moneyFormat,
  percentText,
  priceRows,
  sharingSentences,
} from "./wording.ts";

/** A longer period is charted by month. */
const MAX_DAY_BARS = 92;
/** More labels would overlap on a phone. */
const MAX_LABELS = 6;

export function reportHtml(view: EstimateView): string {
  const money = moneyFormat(view.currency);
  const article = h(
    "article",
    {},
    h("small", {}, `Estimate of energy sharing, ${daysText(view)}`),
    h("h1", {}, unbroken(headline(view))),
    h("p", { class: "caution" }, view.condition),
    h(
      "p",
      {},
      "In a street that shares energy, homes with a surplus sell it to their neighbours before the rest goes to the grid. ",
      unbroken(sharingSentences(view).join(" ")),
    ),
    tiles(view, money),
    view.warnings.length > 0 &&
      h("div", { class: "caution" }, h("h2", {}, "Keep in mind"), list(view.warnings)),
    homesSection(view, money),
    h("div", { class: "pair" }, averageDaySection(view), savingsSection(view, money)),
    pricesSection(view, money),
    h("section", { class: "details" }, h("h2", {}, "What the estimate assumes"), list(view.assumptions)),
    dataSection(view),
  );
  return reportPage("en", `Estimate of energy sharing, ${daysText(view)}`, article);
}

function tiles(view: EstimateView, money: MoneyFormat): Child {
  const savers = view.homes.filter((home) => money.saving(home) > 0).length;
  return h(
    "div",
    { class: "tiles" },
    tile("Cost without sharing", money.amount(view.costAlone)),
    tile("Cost with sharing", money.amount(view.cost)),
    tile("Energy shared", `${kwhText(view.sharedWh)} kWh`),
    tile("Homes that save", `${savers} of ${view.homes.length}`),
  );
}

function homesSection(view: EstimateView, money: MoneyFormat): Child {
  const savings = view.homes.map(money.saving);
  const row = (
    home: Pick<EstimateView["homes"][number], "name" | "cost" | "costAlone" | "boughtWh" | "soldWh">,
    isSum = false,
  ) =>
    h(
      "tr",
      { class: isSum ? "sum" : undefined },
      h("th", { scope: "row" }, home.name),
      [home.costAlone, home.cost].map((amount) => h("td", {}, money.amount(amount))),
      h("td", {}, h("b", {}, money.amount(money.saving(home)))),
      h("td", { class: "gauge" }, !isSum && cellBar(money.saving(home), savings)),
      [home.boughtWh, home.soldWh].map((wh) => h("td", {}, kwhText(wh))),
    );
  const headings = [
    ["Home", "Without sharing", "With sharing", "Saving"].map(heading),
    h("td", { class: "gauge" }),
    ["kWh from neighbours", "kWh to neighbours"].map(heading),
  ];
  const all = { ...view, name: "All homes", boughtWh: view.sharedWh, soldWh: view.sharedWh };
  return h(
    "section",
    { class: "long" },
    h("h2", {}, "What each home would have paid"),
    h("p", {}, "Each cost is what the home pays for energy, less what it earns. A negative cost is income."),
    table("Costs by home", headings, [...view.homes.map((home) => row(home)), row(all, true)]),
  );
}

function averageDaySection({ hours, intervals, intervalSeconds, sharedWh, deficitWh }: EstimateView): Child {
  const days = Math.max(1, (intervals * intervalSeconds) / 86_400);
  const bars = hours.map((hour): Bar => {
    const local = hour.sharedWh;
    const supplier = hour.deficitWh - hour.sharedWh;
    const spare = hour.excessWh - hour.sharedWh;
    return {
      label: hour.hour % 6 === 0 ? `${hour.hour}:00` : "",
      title: `${hour.hour}:00: ${kwhText(local / days)} kWh shared, ${kwhText(supplier / days)} kWh from the supplier, ${kwhText(spare / days)} kWh to the grid`,
      parts: Object.entries({ local, supplier, spare: -spare }).map(([kind, wh]) => ({
        kind,
        value: wh / days / 1_000,
      })),
    };
  });
  const description = `Energy in each hour of an average day. Neighbours supply ${percentText(sharedWh, deficitWh) || "none"} of what the homes need.`;
  return h(
    "section",
    {},
    h("h2", {}, "An average day"),
    h(
      "p",
      {},
      "Above the line is the energy that the homes buy. Below it is the surplus that no neighbour needs.",
    ),
    barChart(bars, "kWh", description),
    legend([
      ["local", "From neighbours"],
      ["supplier", "From the supplier"],
      ["spare", "To the grid"],
    ]),
  );
}

function savingsSection(view: EstimateView, money: MoneyFormat): Child {
  const isDaily = view.days.length <= MAX_DAY_BARS;
  const periods = isDaily ? view.days : view.months;
  const every = Math.ceil(periods.length / MAX_LABELS);
  const bars = periods.map(
    ({ date, saving, sharedWh }, at): Bar => ({
      label:
        at % every === 0
          ? dateText(date).replace(/([A-Z][a-z]{2})[a-z]* \d\d(\d\d)/, isDaily ? "$1" : "$1 ’$2")
          : "",
      title: `${dateText(date)}: ${money.amount(saving)} saved, ${kwhText(sharedWh)} kWh shared`,
      parts: [{ kind: saving < 0 ? "loss" : "saving", value: saving }],
    }),
  );
  const savings = periods.map(({ saving }) => saving);
  const unit = isDaily ? "day" : "month";
  const range = `All homes together save between ${money.amount(Math.min(...savings))} and ${money.amount(Math.max(...savings))} in a ${unit}, depending on the sun and the demand.`;
  return h(
    "section",
    {},
    h("h2", {}, `Savings by ${unit}`),
    h("p", {}, range),
    barChart(bars, view.currency ?? "Saving", range),
  );
}

function pricesSection(view: EstimateView, money: MoneyFormat): Child {
  const headings = [
    `${view.currency ?? "Price"} per kWh`,
    "Between neighbours",
    "From the supplier",
    "To the grid",
  ];
  const rows = priceRows(view).map(([time = "", ...prices]) =>
    h(
      "tr",
      {},
      h("th", { scope: "row" }, time),
      prices.map((price) => h("td", {}, price)),
    ),
  );
  const charges = Object.entries({ fees: view.fees, "network charges": view.networkCharges })
    .filter(([, amount]) => amount > 0)
    .map(([name, amount]) => `${money.amount(amount)} of ${name}`)
    .join(" and ");
  return h(
    "section",
    {},
    h("h2", {}, "Prices"),
    h("p", {}, chargesSentence(view), charges && ` The costs with sharing include ${charges}.`),
    table("Prices", headings.map(heading), rows),
  );
}

function dataSection(view: EstimateView): Child {
  // A whole path could show the folders of the computer on which the report was written.
  const files = view.files.map((file) => [h("b", {}, basename(file.path)), `: ${fileSentence(file)}`]);
  return h(
    "section",
    { class: "details long" },
    h("h2", {}, "The meter data"),
    h(
      "p",
      {},
      `edso applied ${view.scheme === null ? "the market rules of a real street" : "the grid operator's rule"} to the readings from ${view.from} to ${view.to} (${view.timeZone}).`,
    ),
    list([...files, ...gapSentences(view)]),
  );
}
