/** Pieces that the screens share: headings, fields, buttons, notices. */
import { type Child, type Drawn, h } from "./dom.ts";
import type { Ui } from "./ui.ts";
import { t } from "./words.ts";

/** What a field is besides its label. */
export type FieldOptions = {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly hint?: string;
  readonly fault?: string | null;
  readonly type?: string;
  readonly class?: string;
  readonly autocomplete?: string;
  readonly maxlength?: number;
  onInput(text: string): void;
};

/** The heading takes the focus when a screen begins, so that it is read out. */
export function heading(at: 1 | 2 | 3, title: string): Child {
  const steps = t.steps.map((name, index) =>
    h("li", { "aria-current": index + 1 === at && "step", class: index + 1 < at && "past" }, name),
  );
  return [
    h("ol", { class: "steps", "aria-label": t.step(at) }, ...steps),
    h("h1", { tabindex: "-1", key: title }, title),
  ];
}

export function field(options: FieldOptions): Drawn {
  const {
    id,
    label,
    value,
    hint = "",
    fault = null,
    type = "text",
    autocomplete = "off",
    maxlength = 64,
  } = options;
  const input = h("input", {
    ...{ id, name: id, type, value, autocomplete, maxlength, spellcheck: "false", class: options.class },
    autocapitalize: "off",
    "aria-describedby": `${id}-hint`,
    "aria-invalid": fault !== null && "true",
    oninput: (event) => options.onInput((event.target as HTMLInputElement).value),
  });
  const below =
    fault === null ? h("p", { class: "quiet", id: `${id}-hint` }, hint) : faultText(fault, `${id}-hint`);
  return h("div", { class: "field", key: id }, h("label", { for: id }, label), input, below);
}

export function fileField(id: string, label: string, onChoose: (file: File | null) => void): Drawn {
  const onchange = (event: Event) => onChoose((event.target as HTMLInputElement).files?.[0] ?? null);
  return h(
    "div",
    { class: "field", key: id },
    h("label", { for: id }, label),
    h("input", { type: "file", id, onchange }),
  );
}

export function choice(
  id: string,
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  chosen: string,
  onChoose: (value: string) => void,
): Drawn {
  const listed = options.map(([value, text]) => h("option", { value }, text));
  const onchange = (event: Event) => onChoose((event.target as HTMLSelectElement).value);
  return h(
    "div",
    { class: "field", key: id },
    h("label", { for: id }, label),
    h("select", { id, value: chosen, onchange }, ...listed),
  );
}

export function faultText(text: string, id?: string): Drawn {
  return h("p", { class: "fault", role: "alert", id }, text);
}

/** What the last action of this kind came to, when it failed. */
export function faultOf(ui: Ui, action: string): Child {
  return ui.fault?.action === action && faultText(ui.fault.text);
}

export function button(text: string, onclick: () => void, kind: "main" | "plain" | "link" = "plain"): Drawn {
  return h("button", { type: "button", class: kind, onclick }, text);
}

/** For a form: sent by the keyboard's own key, too. */
export function submit(ui: Ui, text: string, action: string, kind: "main" | "plain" = "main"): Drawn {
  const isBusy = ui.busy === action;
  return h(
    "button",
    { type: "submit", class: kind, "aria-disabled": isBusy && "true" },
    isBusy ? t.busy : text,
  );
}

export function form(onSubmit: () => void, ...children: readonly Child[]): Drawn {
  const onsubmit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return h("form", { novalidate: true, onsubmit }, ...children);
}

export function notice(title: string, ...children: readonly Child[]): Drawn {
  return h("section", { class: "notice" }, h("h2", {}, title), ...children);
}

export function quiet(text: string): Drawn {
  return h("p", { class: "quiet" }, text);
}
