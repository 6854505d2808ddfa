/** Components that the accounts screens share. */

import type { ComponentChildren, VNode } from "preact";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import { Title } from "../home/components.tsx";
import type { Option } from "../shared/fields.tsx";
import type { Children } from "../shared/form.tsx";
import type { Column } from "../shared/table.tsx";
import { accountText } from "./messages.ts";

export type AccountsProps = { readonly accounts: AccountsState };

/** A screen also gets the item that follows its name in the URL. */
export type ScreenProps = AccountsProps & { readonly item: string };

export function Head({ title, children }: Children & { readonly title: string }): VNode {
  return (
    <div class="head">
      <Title>{title}</Title>
      {children && <p class="buttons">{children}</p>}
    </div>
  );
}

/** Renders a named figure in a `dl.figures`. */
export function Figure({ name, value }: Readonly<Record<"name" | "value", string>>): VNode {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

/** Renders a table cell's content, and a smaller line below it unless `note` is empty. */
export function Noted(
  props: Children & { readonly note: ComponentChildren; readonly isBad?: boolean },
): VNode {
  return (
    <>
      {props.children}
      {props.note && <small class={props.isBad ? "bad" : undefined}>{props.note}</small>}
    </>
  );
}

/** Says what the user has to do first, and links to the screen for it. */
export function NextStep({ text, to, action }: Readonly<Record<"text" | "to" | "action", string>>): VNode {
  return (
    <div class="notice ask">
      <p>{text}</p>
      <a href={`#/accounts/${to}`}>{action}</a>
    </div>
  );
}

/** Returns a column of figures, which is aligned to the right. */
export function numberColumn<Row>(heading: string, cell: Column<Row>["cell"], foot?: string): Column<Row> {
  return { heading, class: "number", cell, foot };
}

export function accountColumn(heading: string, foot?: string): Column<{ readonly account: string }> {
  return { heading, cell: ({ account }) => <bdi>{accountText(account)}</bdi>, foot };
}

export function accountOptions({ accounts }: AccountsState): readonly Option[] {
  return accounts.map(({ account }) => [account, accountText(account)]);
}
