/** Components that the accounts screens share. */
import type { ColumnsQuestion } from "../../app/billing/bank/columnsError.ts";
import type { ChangeRequest } from "../../web/accounts/accountsRequests.ts";
import type { AccountsState, JobRefusal } from "../../web/accounts/accountsViews.ts";
import { type Child, h, type MarkupElement } from "../shared/dom.ts";
import { choice, type FieldOptions, field, fileField, form, quiet } from "../shared/formControls.ts";
import { commit, saveDetails } from "./actions.ts";
import { accountText, t } from "./messages.ts";
import { change, type OpenReview, reviewOf, state, type UNTOUCHED } from "./state.ts";

/** A column's heading. A heading in an array marks a column of figures, which is aligned to the right. */
export type Heading = string | readonly [figures: string];

type FileFault = Readonly<Record<"key" | "message" | "fix", string>> & { readonly line: number };

const MAX_TEXT_CHARACTERS = 160;
const MAX_SECRET_CHARACTERS = 256;

export function head(title: string, ...links: readonly Child[]): MarkupElement {
  const buttons = links.length > 0 && h("p", { class: "buttons" }, ...links);
  return h("div", { class: "head" }, h("h1", { tabindex: "-1" }, title), buttons);
}

export function section(heading: string, ...children: readonly Child[]): MarkupElement {
  return h("section", { key: heading }, h("h2", {}, heading), ...children);
}

export function link(route: string, text: Child, className?: string): MarkupElement {
  return h("a", { href: `#/accounts/${route}`, class: className }, text);
}

/** Renders named figures side by side. */
export function figures(...entries: readonly (readonly [name: string, value: string])[]): MarkupElement {
  const parts = entries.map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", {}, value)));
  return h("dl", { class: "figures" }, parts);
}

/** Renders a table whose first cell names its row. On a phone, each row becomes a block of labelled values. */
export function table(
  headings: readonly Heading[],
  rows: readonly (readonly Child[])[],
  foot?: readonly Child[],
): MarkupElement {
  const classOf = (at: number) => (Array.isArray(headings[at]) ? "number" : undefined);
  const row = (cells: readonly Child[]) =>
    h(
      "tr",
      {},
      cells.map((cell, at) =>
        at === 0
          ? h("th", { scope: "row" }, cell)
          : h(
              "td",
              { class: classOf(at), "data-label": String(headings[at]) },
              cell !== false && cell !== "" && h("div", {}, cell),
            ),
      ),
    );
  const top = headings.map((text, at) => h("th", { scope: "col", class: classOf(at) }, String(text)));
  return h(
    "table",
    { class: "list" },
    h("thead", {}, h("tr", {}, top)),
    h("tbody", {}, rows.map(row)),
    foot !== undefined && h("tfoot", {}, row(foot)),
  );
}

/** Renders text from a user or a file, so that its writing direction does not affect the text around it. */
export function written(text: string): Child {
  return text !== "" && h("bdi", {}, text);
}

export function note(text: Child, className?: string): Child {
  return text !== "" && text !== false && h("small", { class: className }, text);
}

/** Stores what was typed into a field. An open review no longer matches the form then, so it is closed. */
export function type(id: string, text: string): void {
  change({ typed: { ...state.typed, [id]: text }, review: null, refusal: null, done: [] });
}

/** Renders an input field. `first` is its value until the user types. */
export function input(options: Omit<FieldOptions, "value" | "onInput">, first = ""): MarkupElement {
  const { id } = options;
  const value = state.typed[id] ?? first;
  const onInput = (text: string) => type(id, text);
  return field({ maxlength: MAX_TEXT_CHARACTERS, ...options, value, fault: faultOf(id), onInput });
}

export function textArea(id: string, label: string, hint: string, first: string): MarkupElement {
  const fault = faultOf(id);
  const area = h("textarea", {
    ...{ id, rows: 4, value: state.typed[id] ?? first, "aria-describedby": `${id}-hint` },
    "aria-invalid": fault !== null && "true",
    oninput: (event) => type(id, (event.target as HTMLTextAreaElement).value),
  });
  const below = h("p", { class: fault === null ? "quiet" : "fault", id: `${id}-hint` }, fault ?? hint);
  return h("div", { class: "field", key: id }, h("label", { for: id }, label), area, below);
}

export function select(
  id: string,
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  first: string,
): MarkupElement {
  return choice(id, label, options, state.typed[id] ?? first, (value) => type(id, value));
}

export function accountOptions({ accounts }: AccountsState): readonly (readonly [string, string])[] {
  return accounts.map(({ account }) => [account, accountText(account)]);
}

/** Lays out fields side by side where there is room. */
export function fields(...children: readonly Child[]): MarkupElement {
  return h("div", { class: "fields" }, ...children);
}

export function submit(text: string, className = "main"): MarkupElement {
  return h("button", { class: className, "aria-disabled": state.busy !== null && "true" }, text);
}

/** Renders the button that makes a reviewed change, and asks for the password or the key if it must sign. */
export function confirmation(
  { signer }: AccountsState,
  open: OpenReview,
  text: string,
  after: () => Promise<Partial<typeof UNTOUCHED>>,
): MarkupElement {
  const secret = field({
    id: "secret",
    label: signer === "password" ? t.sign.password : t.sign.passphrase,
    type: "password",
    autocomplete: signer === "password" ? "current-password" : "off",
    maxlength: MAX_SECRET_CHARACTERS,
    value: state.secret,
    onInput: (typed) => change({ secret: typed }),
  });
  const keyFile = fileField("keyFile", t.sign.keyFile, (file) => change({ keyFile: file }));
  const asks = open.signs && !state.isUnlocked;
  return h(
    "div",
    { class: "confirmation" },
    form(
      () => void commit(open, after),
      h("div", {}, asks && [fields(signer === "key-file" && keyFile, secret), quiet(t.sign.kept)]),
      submit(text),
    ),
  );
}

/** Renders the form for details. Once a review is open, it asks for the password before it saves them. */
export function detailsForm(asked: ChangeRequest, ...children: readonly Child[]): MarkupElement {
  const open = reviewOf(asked.kind);
  const password = field({
    ...{ id: "password", label: t.sign.password, type: "password", autocomplete: "current-password" },
    hint: t.sign.bankDetails,
    maxlength: MAX_SECRET_CHARACTERS,
    value: state.password,
    onInput: (typed) => change({ password: typed }),
  });
  return form(
    () => void (open === null ? saveDetails(asked) : commit(open, async () => ({ done: [t.saved] }))),
    ...children,
    h("div", {}, open !== null && fields(password)),
    submit(open === null ? t.save : t.sign.confirm),
  );
}

/** Renders a refusal. The gateway explains details in English only. */
export function refusalNotice({ code, detail }: JobRefusal): MarkupElement {
  const { faults, why, fix, field: name, question } = detail;
  if (question !== undefined)
    return h("p", { class: "notice ask", role: "alert" }, questionText(question as ColumnsQuestion));
  const lines = (Array.isArray(faults) ? (faults as readonly FileFault[]) : []).map(
    ({ line, key, message, fix }) =>
      h(
        "li",
        {},
        h("b", {}, t.line(line)),
        " ",
        h("span", { lang: "en" }, [`${key} ${message}`.trim(), ...adviceIn(fix)].join("; ")),
      ),
  );
  const explanation = [...(typeof why === "string" ? [why] : []), ...adviceIn(fix)].join("; ");
  const text = (typeof name === "string" && t.faults[name]) || (t.refusals[code] ?? t.refused(code));
  return h(
    "div",
    { class: "notice bad", role: "alert" },
    h("b", {}, text),
    explanation !== "" &&
      h(
        "p",
        { lang: "en" },
        explanation.replace(/^./, (first) => first.toUpperCase()),
      ),
    lines.length > 0 && h("ul", {}, lines),
  );
}

function questionText(question: ColumnsQuestion): string {
  return question.kind === "missing"
    ? t.bank.whichColumns(question.fields.map((name) => t.bank.fields[name]).join(", "))
    : t.bank.isDirection(question.key);
}

/** Returns the clauses of the gateway's advice that do not refer to a command or one of its options. */
function adviceIn(fix: unknown): readonly string[] {
  return typeof fix === "string"
    ? fix.split("; ").filter((clause) => !/(^| )--[a-z]|`edso |^$/.test(clause))
    : [];
}

function faultOf(id: string): string | null {
  const { field: name } = state.refusal?.detail ?? {};
  return name === id ? (t.faults[id] ?? null) : null;
}
