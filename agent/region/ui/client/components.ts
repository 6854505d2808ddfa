/** Components that the screens share. */
import { type Child, h } from "../../../ui/shared/dom.ts";
import { csvButton, type Download } from "./download.ts";
import { icon } from "./icons.ts";
import { t } from "./messages.ts";
import { linkTo, type Parameters } from "./route.ts";

/** A named figure, with a line that explains it. */
export type Tile = {
  readonly name: string;
  readonly value: string;
  readonly note?: string;
  readonly isBad?: boolean;
  readonly href?: string;
};

/** Renders a screen's title, with controls beside it. */
export function head(title: Child, ...controls: readonly Child[]): Child {
  return h(
    "div",
    { class: "head" },
    h("h1", { tabindex: "-1" }, title),
    h("div", { class: "toolbar" }, controls),
  );
}

export function backLink(screen: keyof typeof t.screens, parameters: Parameters = {}): Child {
  return h("a", { class: "back", href: linkTo(screen, parameters) }, icon("back"), t.screens[screen]);
}

/** Renders a name that a user chose. Its text direction does not affect the text around it. */
export function userText(text: string): Child {
  return h("bdi", {}, text);
}

export function tiles(...entries: readonly (Tile | false)[]): Child {
  const tile = ({ name, value, note, isBad, href }: Tile) =>
    h(
      "div",
      { class: isBad === true && "bad" },
      h("dt", {}, href === undefined ? name : h("a", { href }, name)),
      h("dd", { class: "value" }, value),
      note !== undefined && h("dd", { class: "note" }, note),
    );
  return h(
    "dl",
    { class: "tiles" },
    entries.map((entry) => entry && tile(entry)),
  );
}

/** Renders named values, one below the other. */
export function facts(...entries: readonly (readonly [name: string, value: Child] | false)[]): Child {
  const rows = entries.map((entry) => entry && h("div", {}, h("dt", {}, entry[0]), h("dd", {}, entry[1])));
  return h("dl", { class: "summary" }, rows);
}

/** Renders a section with the button that saves its content. `id` names the file. */
export function section(
  id: string,
  title: string,
  download: Download | null,
  ...children: readonly Child[]
): Child {
  const top = h(
    "div",
    { class: "section-head" },
    h("h2", {}, title),
    download !== null && csvButton(id, title, download),
  );
  return h("section", { key: id, id }, top, children);
}

export function empty(text: string): Child {
  return h("p", { class: "empty" }, text);
}

export function notice(...children: readonly Child[]): Child {
  return h("div", { class: "notice" }, h("p", {}, children));
}

/** Renders a short status. Only one that needs action is red. */
export function badge(tone: "well" | "open" | "bad" | "none", text: string): Child {
  return h("span", { class: `badge ${tone}` }, text);
}
