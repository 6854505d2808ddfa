/** Form controls and notices that the setup wizard and the dashboard share. */
import { type Child, h, type MarkupElement } from "./dom.ts";

/** The options of a text input field. */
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
  /** The kind of keyboard that a phone shows. */
  readonly inputmode?: "decimal" | "text";
  onInput(text: string): void;
};

export function field(options: FieldOptions): MarkupElement {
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
    inputmode: options.inputmode,
    "aria-describedby": `${id}-hint`,
    "aria-invalid": fault !== null && "true",
    oninput: (event) => options.onInput((event.target as HTMLInputElement).value),
  });
  const below =
    fault === null ? h("p", { class: "quiet", id: `${id}-hint` }, hint) : faultText(fault, `${id}-hint`);
  return h("div", { class: "field", key: id }, h("label", { for: id }, label), input, below);
}

export function fileField(id: string, label: string, onChoose: (file: File | null) => void): MarkupElement {
  const onchange = (event: Event) => onChoose((event.target as HTMLInputElement).files?.[0] ?? null);
  return h(
    "div",
    { class: "field", key: id },
    h("label", { for: id }, label),
    h("input", { type: "file", id, onchange }),
  );
}

/** Renders a labelled drop-down list. */
export function choice(
  id: string,
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  chosen: string,
  onChoose: (value: string) => void,
): MarkupElement {
  const listed = options.map(([value, text]) => h("option", { value }, text));
  const onchange = (event: Event) => onChoose((event.target as HTMLSelectElement).value);
  return h(
    "div",
    { class: "field", key: id },
    h("label", { for: id }, label),
    h("select", { id, value: chosen, onchange }, ...listed),
  );
}

/** Renders one answer to a question, as a radio button with a title and an explanation. */
export function radioOption(
  option: Readonly<Record<"name" | "value" | "title" | "text", string>> & {
    readonly isChosen: boolean;
    onChoose(): void;
  },
): MarkupElement {
  const { name, value, title, text, isChosen: checked, onChoose: onchange } = option;
  const input = h("input", { type: "radio", name, value, checked, onchange });
  return h("label", { class: "option" }, input, h("span", {}, h("b", {}, title), h("small", {}, text)));
}

export function faultText(text: string, id?: string): MarkupElement {
  return h("p", { class: "fault", role: "alert", id }, text);
}

export function button(
  text: string,
  onclick: () => void,
  kind: "main" | "plain" | "link" = "plain",
): MarkupElement {
  return h("button", { type: "button", class: kind, onclick }, text);
}

export function form(onSubmit: () => void, ...children: readonly Child[]): MarkupElement {
  const onsubmit = (event: Event) => {
    event.preventDefault();
    onSubmit();
  };
  return h("form", { novalidate: true, onsubmit }, ...children);
}

export function notice(title: string, ...children: readonly Child[]): MarkupElement {
  return h("section", { class: "notice" }, h("h2", {}, title), ...children);
}

/** Renders a paragraph of secondary text. */
export function quiet(text: string): MarkupElement {
  return h("p", { class: "quiet" }, text);
}
