/** Components that the accounts screens share. */

import type { ComponentChildren, VNode } from "preact";
import type { ColumnsQuestion } from "../../app/billing/bank/columnsError.ts";
import type { ChangeRequest } from "../../web/accounts/accountsRequests.ts";
import type { AccountsState, JobRefusal } from "../../web/accounts/accountsViews.ts";
import { choice, type FieldOptions, field, fileField, form, quiet } from "../shared/formControls.tsx";
import { commit, saveDetails } from "./actions.ts";
import { accountText, t } from "./messages.ts";
import { change, type OpenReview, reviewOf, state, type UNTOUCHED } from "./state.ts";

/** A column's heading. A heading in an array marks a column of figures, which is aligned to the right. */
export type Heading = string | readonly [figures: string];

type FileFault = Readonly<Record<"key" | "message" | "fix", string>> & { readonly line: number };

const MAX_TEXT_CHARACTERS = 160;
const MAX_SECRET_CHARACTERS = 256;

export function head(title: string, ...links: readonly ComponentChildren[]): VNode {
  const buttons = links.length > 0 && <p class="buttons">{links}</p>;
  return (
    <div class="head">
      <h1 tabindex={-1}>{title}</h1>
      {buttons}
    </div>
  );
}

export function section(heading: string, ...children: readonly ComponentChildren[]): VNode {
  return (
    <section key={heading}>
      <h2>{heading}</h2>
      {children}
    </section>
  );
}

export function link(route: string, text: ComponentChildren, className?: string): VNode {
  return (
    <a href={`#/accounts/${route}`} class={className}>
      {text}
    </a>
  );
}

/** Renders named figures side by side. */
export function figures(...entries: readonly (readonly [name: string, value: string])[]): VNode {
  const parts = entries.map(([name, value]) => (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  ));
  return <dl class="figures">{parts}</dl>;
}

/** Renders a table whose first cell names its row. On a phone, each row becomes a block of labelled values. */
export function table(
  headings: readonly Heading[],
  rows: readonly (readonly ComponentChildren[])[],
  foot?: readonly ComponentChildren[],
): VNode {
  const classOf = (at: number) => (Array.isArray(headings[at]) ? "number" : undefined);
  const row = (cells: readonly ComponentChildren[]) => (
    <tr>
      {cells.map((cell, at) =>
        at === 0 ? (
          <th scope="row">{cell}</th>
        ) : (
          <td class={classOf(at)} data-label={String(headings[at])}>
            {cell !== false && cell !== "" && <div>{cell}</div>}
          </td>
        ),
      )}
    </tr>
  );
  const top = headings.map((text, at) => (
    <th scope="col" class={classOf(at)}>
      {String(text)}
    </th>
  ));
  return (
    <table class="list">
      <thead>
        <tr>{top}</tr>
      </thead>
      <tbody>{rows.map(row)}</tbody>
      {foot !== undefined && <tfoot>{row(foot)}</tfoot>}
    </table>
  );
}

/** Renders text from a user or a file, so that its writing direction does not affect the text around it. */
export function written(text: string): ComponentChildren {
  return text !== "" && <bdi>{text}</bdi>;
}

export function note(text: ComponentChildren, className?: string): ComponentChildren {
  return text !== "" && text !== false && <small class={className}>{text}</small>;
}

/** Stores what was typed into a field. An open review no longer matches the form then, so it is closed. */
export function type(id: string, text: string): void {
  change({ typed: { ...state.typed, [id]: text }, review: null, refusal: null, done: [] });
}

/** Renders an input field. `first` is its value until the user types. */
export function input(options: Omit<FieldOptions, "value" | "onInput">, first = ""): VNode {
  const { id } = options;
  const value = state.typed[id] ?? first;
  const onInput = (text: string) => type(id, text);
  return field({ maxlength: MAX_TEXT_CHARACTERS, ...options, value, fault: faultOf(id), onInput });
}

export function textArea(id: string, label: string, hint: string, first: string): VNode {
  const fault = faultOf(id);
  const area = (
    <textarea
      id={id}
      rows={4}
      value={state.typed[id] ?? first}
      aria-describedby={`${id}-hint`}
      aria-invalid={fault !== null ? "true" : undefined}
      onInput={(event) => type(id, (event.target as HTMLTextAreaElement).value)}
    />
  );
  const below = (
    <p class={fault === null ? "quiet" : "fault"} id={`${id}-hint`}>
      {fault ?? hint}
    </p>
  );
  return (
    <div class="field" key={id}>
      <label for={id}>{label}</label>
      {area}
      {below}
    </div>
  );
}

export function select(
  id: string,
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  first: string,
): VNode {
  return choice(id, label, options, state.typed[id] ?? first, (value) => type(id, value));
}

export function accountOptions({ accounts }: AccountsState): readonly (readonly [string, string])[] {
  return accounts.map(({ account }) => [account, accountText(account)]);
}

/** Lays out fields side by side where there is room. */
export function fields(...children: readonly ComponentChildren[]): VNode {
  return <div class="fields">{children}</div>;
}

export function submit(text: string, className = "main"): VNode {
  return (
    <button class={className} aria-disabled={state.busy !== null ? "true" : undefined}>
      {text}
    </button>
  );
}

/** Renders the button that makes a reviewed change, and asks for the password or the key if it must sign. */
export function confirmation(
  { signer }: AccountsState,
  open: OpenReview,
  text: string,
  after: () => Promise<Partial<typeof UNTOUCHED>>,
): VNode {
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
  return (
    <div class="confirmation">
      {form(
        () => void commit(open, after),
        <div>{asks && [fields(signer === "key-file" && keyFile, secret), quiet(t.sign.kept)]}</div>,
        submit(text),
      )}
    </div>
  );
}

/** Renders the form for details. Once a review is open, it asks for the password before it saves them. */
export function detailsForm(asked: ChangeRequest, ...children: readonly ComponentChildren[]): VNode {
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
    <div>{open !== null && fields(password)}</div>,
    submit(open === null ? t.save : t.sign.confirm),
  );
}

/** Renders a refusal. The gateway explains details in English only. */
export function refusalNotice({ code, detail }: JobRefusal): VNode {
  const { faults, why, fix, field: name, question } = detail;
  if (question !== undefined)
    return (
      <p class="notice ask" role="alert">
        {questionText(question as ColumnsQuestion)}
      </p>
    );
  const lines = (Array.isArray(faults) ? (faults as readonly FileFault[]) : []).map(
    ({ line, key, message, fix }) => (
      <li>
        <b>{t.line(line)}</b>{" "}
        <span lang="en">{[`${key} ${message}`.trim(), ...adviceIn(fix)].join("; ")}</span>
      </li>
    ),
  );
  const explanation = [...(typeof why === "string" ? [why] : []), ...adviceIn(fix)].join("; ");
  const text = (typeof name === "string" && t.faults[name]) || (t.refusals[code] ?? t.refused(code));
  return (
    <div class="notice bad" role="alert">
      <b>{text}</b>
      {explanation !== "" && <p lang="en">{explanation.replace(/^./, (first) => first.toUpperCase())}</p>}
      {lines.length > 0 && <ul>{lines}</ul>}
    </div>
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
