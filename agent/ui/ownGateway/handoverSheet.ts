/** The handover sheet: one printed page with everything that a household needs after the installer has left. */
import { renderSVG } from "uqr";
import { shownName } from "../../core/membership/displayName.ts";
import type { GatewayView } from "../../web/gateway/gatewayView.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { locale } from "../shared/locale.ts";
import { sheetAddresses } from "./sheetAddresses.ts";

export function handoverSheet(view: GatewayView): Child {
  const { sheet } = t;
  const date = new Date().toLocaleDateString(locale, { dateStyle: "long" });
  const roles: Readonly<Record<string, string>> = t.roles;
  return h(
    "article",
    { class: "sheet", "aria-label": sheet.title },
    h("p", { class: "quiet" }, `${sheet.title} · ${date}`),
    h("h2", { class: "home", dir: "auto" }, shownName(view.name, { [view.name]: view.displayName })),
    h("p", {}, sheet.street(view.street, view.name)),
    addressPart(view),
    h(
      "div",
      { class: "codes" },
      codePart(
        sheet.ownerCode,
        view.ownerCode,
        view.ownerCode === null ? sheet.ownerCodeUsed : sheet.ownerCodeText,
      ),
      codePart(sheet.setupCode, view.setupCode, sheet.setupCodeText),
    ),
    h("p", { class: "quiet" }, sheet.keep),
    h("h3", {}, t.settled.meters),
    h(
      "ul",
      { class: "rows" },
      view.meters.map(({ role, serial }) =>
        h("li", {}, roles[role] ?? role, h("span", {}, sheet.serial(serial))),
      ),
    ),
    h("h3", {}, sheet.fault),
    h(
      "ol",
      {},
      sheet.faultSteps.map((step) => h("li", {}, step)),
    ),
    h("h3", {}, sheet.installer),
    h("p", { class: "contact", dir: "auto" }, view.contact),
  );
}

function addressPart(view: GatewayView): Child {
  const [main = "", ...others] = sheetAddresses(view, location);
  const picture = `data:image/svg+xml,${encodeURIComponent(renderSVG(main, { border: 4 }))}`;
  return h(
    "div",
    { class: "address" },
    h("img", { src: picture, alt: t.sheet.picture, width: 148, height: 148 }),
    h(
      "div",
      {},
      h("h3", {}, t.sheet.dashboard),
      h("p", {}, h("b", {}, main)),
      h("p", {}, view.origin === null ? t.sheet.atHome : t.sheet.anywhere),
      others.length > 0 && h("p", { class: "quiet" }, t.sheet.otherwise(others.join(", "))),
    ),
  );
}

function codePart(title: string, code: string | null, text: string): Child {
  return h("div", {}, h("h3", {}, title), code !== null && h("p", { class: "code" }, code), h("p", {}, text));
}
