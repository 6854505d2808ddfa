/** Loads what a URL fragment names: an account, `all` or `totals`, and then a year, month or day. */

import type {
  AccountPageView,
  DayView,
  HousePageView,
  ReadProgress,
  SiteVisitor,
  TotalsView,
} from "../../web/site/siteViews.ts";
import { type Answer, askOwnerState, askSite } from "../gateway.ts";
import { errorText } from "./siteMessages.ts";

export type Content =
  | Readonly<{ kind: "sign-in"; isOpen: boolean }>
  | Readonly<{ kind: "failed"; text: string }>
  | Readonly<{ kind: "reading"; percent: number }>
  | Readonly<{ kind: "totals"; view: TotalsView }>
  | Readonly<{ kind: "house"; view: HousePageView }>
  | Readonly<{ kind: "account"; view: AccountPageView; hasBestTime: boolean }>
  | Readonly<{ kind: "day"; view: DayView; account: string; date: string }>;

/** `visitor` is null on the pages that need no sign-in. */
export type Page = { readonly visitor: SiteVisitor | null; readonly content: Content };

export async function loadPage(fragment: string): Promise<Answer<Page>> {
  const [answer, owner] = await Promise.all([askSite<SiteVisitor | null>("visitor"), askOwnerState()]);
  if (answer.kind !== "done") return answer;
  const [, named = "all", date = ""] = /^#\/(\w+)\/?([\d-]*)$/.exec(fragment) ?? [];
  const { right = null } = owner.kind === "done" ? owner.value : {};
  const isPublic = named === "totals" && right !== null;
  const visitor = isPublic ? null : answer.value;
  const own = visitor?.account ?? null;
  const content: Content =
    isPublic || visitor !== null
      ? await contentOf(own ?? named, date, own !== null)
      : { kind: "sign-in", isOpen: right !== null };
  return { kind: "done", value: { visitor, content } };
}

function contentOf(account: string, date: string, isTenant: boolean): Promise<Content> {
  const query = date === "" ? "" : `?period=${date}`;
  if (account === "totals") return load<TotalsView>(`totals${query}`, (view) => ({ kind: "totals", view }));
  if (account === "all") return load<HousePageView>(`accounts${query}`, (view) => ({ kind: "house", view }));
  const path = `accounts/${account}`;
  if (date.length > "2027-01".length)
    return load<DayView>(`${path}/day?date=${date}`, (view) => ({ kind: "day", view, account, date }));
  return load<AccountPageView>(`${path}${query}`, (view) => {
    const isSupplied =
      view.own.stays.some(({ to }) => to === null) && view.cuts.every(({ stage }) => stage !== "cut");
    return { kind: "account", view, hasBestTime: isTenant && date === "" && isSupplied };
  });
}

async function load<View extends object>(endpoint: string, wrap: (view: View) => Content): Promise<Content> {
  const answer = await askSite<View | ReadProgress>(endpoint);
  if (answer.kind !== "done") return { kind: "failed", text: errorText(answer) };
  const { value } = answer;
  return "readPercent" in value ? { kind: "reading", percent: value.readPercent } : wrap(value);
}
