/** The forms that describe a change of the accounts, and those that confirm it. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { ChangeRequest } from "../../web/accounts/accountsRequests.ts";
import { UpgradeNotice } from "../adminKey/upgradeNotice.tsx";
import { useAdminKey } from "../adminKey/useAdminKey.tsx";
import type { Action } from "../shared/action.ts";
import { type Fields, useFields } from "../shared/fields.tsx";
import { type Children, Form, Submit } from "../shared/form.tsx";
import { Actions, type OpenReview, type Success } from "./actions.ts";
import { progress } from "./jobs.ts";
import { t } from "./messages.ts";
import { latestAccounts } from "./session.ts";

type FormProps = Children & {
  /** False hides the button. */
  readonly submitText: string | false;
  onSubmit(): void;
};

const MAX_TEXT_CHARACTERS = 160;

/** The screen queues its actions and shows their refusals, so a form is busy while any action runs. */
const QUEUED: Action = {
  get isBusy() {
    return progress.value !== null;
  },
  fault: null,
  run: async (task) => void task(),
  clearFault() {},
};

/** Holds the fields that describe a change. An edit closes the review, which no longer matches them. */
export function useChangeFields<Id extends string>(defaults: Readonly<Record<Id, string>>): Fields<Id> {
  const actions = useContext(Actions);
  const fields = useFields(defaults);
  const bind = (id: Id) => ({
    ...fields.bind(id),
    maxlength: MAX_TEXT_CHARACTERS,
    fault: actions.refusal.value?.detail.field === id ? t.faults[id] : null,
    onChange(value: string) {
      fields.bind(id).onChange(value);
      actions.clear();
    },
  });
  return { ...fields, bind };
}

/** Returns the values that the user has changed, so that saving an old tab cannot undo a change from elsewhere. */
export function changedOf<Values extends Readonly<Record<string, string>>>(
  values: Values,
  shown: Values,
): Partial<Values> {
  return Object.fromEntries(
    Object.entries(values).filter(([id, value]) => value !== shown[id]),
  ) as Partial<Values>;
}

export function ChangeForm({ submitText, onSubmit, children }: FormProps): VNode {
  return (
    <Form action={QUEUED} onSubmit={onSubmit}>
      {children}
      {submitText && <Submit busyText={submitText}>{submitText}</Submit>}
    </Form>
  );
}

/** Renders the button that makes a reviewed change, and asks for the password or the key if it must sign. */
export function Confirmation(props: Success & { readonly open: OpenReview; readonly text: string }): VNode {
  const actions = useContext(Actions);
  const key = useAdminKey("secret", latestAccounts.value?.signer);
  return (
    <div class="confirmation">
      <ChangeForm submitText={props.text} onSubmit={() => actions.commit(props.open, key, props)}>
        {props.open.upgrade && <UpgradeNotice {...props.open.upgrade} />}
        <div>{props.open.signs && key.fields}</div>
      </ChangeForm>
    </div>
  );
}

/** Renders the form for details. Once a review is open, it asks for the password before it saves them. */
export function DetailsForm(
  props: Children &
    Pick<Success, "notes"> & { readonly asked: ChangeRequest; readonly hint?: string; onDone(): void },
): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf(props.asked.kind);
  const password = useAdminKey("password", "password");
  const success = { done: t.saved, notes: props.notes ?? [], onDone: props.onDone };
  const save = () =>
    open === null
      ? actions.saveDetails(props.asked, success, password)
      : actions.commit(open, password, success);
  return (
    <ChangeForm submitText={open === null ? t.save : t.sign.confirm} onSubmit={save}>
      {props.children}
      <div>
        {open && <p class="quiet">{props.hint ?? t.sign.bankDetails}</p>}
        {open && password.fields}
      </div>
    </ChangeForm>
  );
}
