/** The screen on which a street's treasurer enters the day on which a household has moved in. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { AccountState } from "../../../web/accounts/accountsViews.ts";
import { Field, type Option, Select } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { type AccountsProps, Head } from "../components.tsx";
import { ChangeForm, useChangeFields } from "../forms.tsx";
import { accountText, t } from "../messages.ts";
import { CorrectionReview } from "./history.tsx";

type Props = AccountsProps & { readonly own: AccountState };

export function StreetMove({ accounts, own }: Props): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("street-move");
  const { account, stays } = own;
  const earlier = formerAccounts({ accounts, own });
  const namesake = earlier.findLast((one) => one.stays[0]?.point === stays[0]?.point);
  const { values, bind } = useChangeFields({ former: namesake?.account ?? "", day: stays[0]?.from ?? "" });
  const options = earlier.map((one): Option => [one.account, accountText(one.account)]);
  const back = `#/accounts/people/${account}`;
  const texts = t.streetMove;
  return (
    <>
      <Head title={texts.title(accountText(account))}>
        <LinkButton href={back} text={t.back} />
      </Head>
      <p class="quiet">{texts.text}</p>
      <ChangeForm
        submitText={open === null && t.moves.review}
        onSubmit={() => actions.review({ kind: "street-move", account, ...values })}
      >
        <div class="fields">
          <Select {...bind("former")} label={texts.former} options={[["", t.choose], ...options]} />
          <Field {...bind("day")} label={texts.day} type="date" />
        </div>
      </ChangeForm>
      {open && <CorrectionReview open={open} text={t.save} onDone={() => location.replace(back)} />}
    </>
  );
}

/** Returns the households of a street that a household may have followed. */
export function formerAccounts({ accounts, own }: Props): readonly AccountState[] {
  const hasLeft = ({ stays }: AccountState) => stays.every(({ to }) => to !== null);
  return accounts.kind === "street"
    ? accounts.accounts.filter((one) => one.account < own.account && hasLeft(one))
    : [];
}
