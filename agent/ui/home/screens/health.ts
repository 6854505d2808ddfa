/** The Health screen. It lists problems first, with advice and a summary for the installer. */
import type { FindingView } from "../../../api/household/now.ts";
import { type Child, h } from "../../shared/dom.ts";
import { quiet } from "../../shared/formControls.ts";
import { head, icon, lead, settledText } from "../components.ts";
import { isLost, type LastEvent, liveOf } from "../live.ts";
import { age, number, t } from "../messages.ts";
import { clockLink } from "../notices.ts";
import { noPricesText } from "./prices.ts";

const GIGABYTE = 1e9;
/** A home that is not a member yet cannot tell that these parts are well. */
const OF_MEMBERS = ["neighbours", "books", "prices"];

export function health(status: LastEvent): Child {
  const lines = status.health.map(({ part, state, causes, since }) =>
    [part, state, ...causes.map(({ code }) => code), since].join(" "),
  );
  const shown = status.health.filter(
    ({ part, state }) => !(status.home?.admission && state === "well" && OF_MEMBERS.includes(part)),
  );
  return [
    head("health"),
    !isLost && lead(t.health[status.health[0]?.state ?? "well"]),
    quiet(t.health.checked(age(status.seconds))),
    h("ul", { class: "parts" }, ...shown.map((finding) => part(finding, status))),
    h(
      "details",
      {},
      h("summary", {}, t.health.installer),
      quiet(t.health.summary),
      h("code", {}, [`edso ${status.home?.version ?? ""}`, ...lines].join("\n")),
      h("a", { class: "button", href: "#code=" }, t.door.installer),
    ),
  ];
}

function part({ part, state, since, causes }: FindingView, status: LastEvent): Child {
  const texts = t.parts[part];
  const began =
    since !== null && t.health.since(age((status.nowMs - Date.parse(since)) / 1_000 + status.seconds));
  const isUnpriced = part === "prices" && status.home?.prices === null;
  const about = [
    h(
      "h2",
      {},
      state === "unusual" && !causes.some(({ code }) => code === "PEER_OFFLINE") && !isUnpriced
        ? t.health.noted[part]
        : texts[state],
    ),
    h("p", { class: "quiet" }, factOf(part, status), " ", began),
    state === "bad" && [h("p", {}, texts.means), h("p", {}, h("b", {}, `${t.health.todo}: `), texts.todo)],
    part === "prices" && state !== "well" && h("a", { class: "button", href: "#/prices" }, t.prices.set),
    part === "clock" && state === "bad" && h("p", {}, clockLink()),
    causes.some(({ code }) => code.startsWith("CHANGE_")) &&
      h("a", { class: "button", href: "#/changes" }, t.notices.changes),
    causes.map(({ code, what, next }) =>
      h("p", { class: "quiet", lang: "en" }, h("b", {}, code), what !== null && ` ${what}: ${next}`),
    ),
  ];
  return h("li", { class: state }, icon(state === "well" ? state : "warn"), h("div", {}, about));
}

function factOf(part: FindingView["part"], status: LastEvent): Child {
  const live = liveOf(status);
  if (live === null) return null;
  const { home, power, seconds } = live;
  return {
    agent: null,
    clock: null,
    region: null,
    prices: home.prices === null && noPricesText(live),
    meters: power && `${t.now.measured(age(power.ageSeconds + seconds))}.`,
    neighbours: t.health.reach(home.voters.connected, home.voters.total),
    books: settledText(live),
    disk: t.health.free(home.freeBytes === null ? t.unknown : `${number(home.freeBytes / GIGABYTE, 1)} GB`),
    software: `edso ${home.version}`,
  }[part];
}
