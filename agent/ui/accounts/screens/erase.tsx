/** The screens that erase a former member's details, and that delete a former treasurer's accounts. */

import type { VNode } from "preact";
import { useContext, useEffect } from "preact/hooks";
import { useAdminKey } from "../../adminKey/useAdminKey.tsx";
import { Checkbox } from "../../shared/fields.tsx";
import { Button, type Children, LinkButton } from "../../shared/form.tsx";
import { Actions, type OpenReview, type Success } from "../actions.ts";
import { Head } from "../components.tsx";
import { ChangeForm } from "../forms.tsx";
import { accountText, t } from "../messages.ts";
import { ActionOutcome } from "../outcome.tsx";
import { latestAccounts } from "../session.ts";

type DeletionProps = Children &
  Success & { readonly open: OpenReview; readonly effects: readonly string[]; readonly text: string };

export function Erase({ account }: { readonly account: string }): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("erase");
  useEffect(() => actions.review({ kind: "erase", account }), []);
  return (
    <>
      <Head title={t.erasure.title(accountText(account))}>
        <LinkButton href={`#/accounts/people/${account}`} text={t.back} />
      </Head>
      {open && <Deletion open={open} effects={open.preview} text={t.erasure.confirm} done={t.erasure.done} />}
    </>
  );
}

/** Asks a former treasurer to delete the accounts. It shows nothing on any other gateway. */
export function FormerAccounts(): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("delete-accounts");
  const texts = t.erasure.accounts;
  const review = (acceptsLoss: boolean) => actions.review({ kind: "delete-accounts", acceptsLoss });
  return (
    <>
      <ActionOutcome />
      {latestAccounts.value?.asksToDeleteAccounts && (
        <section>
          <h2>{texts.title}</h2>
          <p>{texts.text}</p>
          {open === null ? (
            <p class="buttons">
              <Button kind="main" onClick={() => review(false)}>
                {texts.review}
              </Button>
            </p>
          ) : (
            <Deletion open={open} effects={open.preview.effects} text={texts.confirm} done={texts.done}>
              {open.preview.doubts.map((doubt) => (
                <p class="notice bad">{doubt}</p>
              ))}
              {open.preview.doubts.length > 0 && (
                <Checkbox label={texts.acceptLoss} isChecked={open.change.acceptsLoss} onChange={review} />
              )}
            </Deletion>
          )}
        </section>
      )}
    </>
  );
}

/** Says what a deletion does, and asks for the password where the server has one. */
function Deletion({ open, effects, text, done, children }: DeletionProps): VNode {
  const actions = useContext(Actions);
  const password = useAdminKey("password", "password");
  return (
    <ChangeForm submitText={text} onSubmit={() => actions.commit(open, password, { done })}>
      {effects.map((effect) => (
        <p>
          <bdi>{effect}</bdi>
        </p>
      ))}
      {children}
      <div>{open.needsPassword && password.fields}</div>
    </ChangeForm>
  );
}
