/** The screen with the details of one tenant, household or member. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { Recipient } from "../../../web/accounts/accountsRequests.ts";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { owner } from "../../frame/session.ts";
import { Field, type FieldProps, Select } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { Head } from "../components.tsx";
import { changedOf, DetailsForm, useChangeFields } from "../forms.tsx";
import { accountText, dayText, staysText, t } from "../messages.ts";

type PersonProps = AccountState & Pick<AccountsState, "kind"> & { readonly hasPredecessor: boolean };

export function Person({ kind, hasPredecessor, ...own }: PersonProps): VNode {
  const { labels, hints } = t.people;
  const { values, bind, reset } = useChangeFields(own.recipient);
  const changed = changedOf(values, own.recipient);
  // A new IBAN or tax status without its companion would clear the one that the form shows.
  const recipient = {
    ...changed,
    ...("iban" in changed && { bic: values.bic }),
    ...("taxStatus" in changed && { taxFrom: values.taxFrom }),
  };
  const hasLeft = own.stays.every(({ to }) => to !== null);
  const canMoveOut = kind === "street" && !hasLeft;
  const entry = (id: keyof Recipient) => ({
    ...bind(id),
    label: labels[id],
    hint: hints[id],
    maxlength: 254,
  });
  return (
    <>
      <Head title={accountText(own.account)}>
        <LinkButton href="#/accounts/balances" text={t.back} />
        {own.member && (
          <LinkButton href={`#/accounts/member/${own.account}`} text={t.community.form.change} />
        )}
        {hasLeft && <LinkButton href={`#/accounts/erase/${own.account}`} text={t.erasure.erase} />}
        {hasPredecessor && (
          <LinkButton href={`#/accounts/moved-in/${own.account}`} text={t.streetMove.open} />
        )}
        {canMoveOut && <LinkButton href={`#/admin/move/${own.account}`} text={t.people.moveOut} />}
      </Head>
      <p class="quiet">{staysText(own)}</p>
      <DetailsForm asked={{ kind: "recipient", account: own.account, recipient }} onDone={reset}>
        <div class="fields">
          <Field {...entry("name")} />
          <Field {...entry("email")} type="email" />
        </div>
        <div class="fields">
          <Field {...entry("address")} />
        </div>
        <section>
          <h2>{t.people.bank}</h2>
          <p class="quiet">{t.people.bankText}</p>
          <div class="fields">
            <Field {...entry("iban")} />
            <Field {...entry("bic")} />
            <Field {...entry("holder")} />
          </div>
          <div class="fields">
            <Field {...entry("mandateId")} />
            <Field {...entry("mandateDate")} type="date" />
          </div>
        </section>
        <TaxFields entry={entry} earlierTax={own.earlierTax} />
      </DetailsForm>
      {kind === "site" && <Access {...own} />}
    </>
  );
}

function TaxFields({
  entry,
  earlierTax,
}: Pick<AccountState, "earlierTax"> & { entry(id: keyof Recipient): FieldProps }): VNode {
  const nameOf = (status: string) => t.people.statuses[status || "private"] ?? status;
  const status = entry("taxStatus");
  const from = entry("taxFrom");
  const options = ["", "exempt", "flat-rate", "taxable", "reverse-charge"].map(
    (one) => [one, nameOf(one)] as const,
  );
  // The day of the previous status would apply the new one to periods that are already billed.
  const onChange = (value: string) => {
    status.onChange(value);
    from.onChange("");
  };
  return (
    <section>
      <h2>{t.people.tax}</h2>
      <p class="quiet">{t.people.taxText}</p>
      <div class="fields">
        <Select
          {...status}
          value={status.value === "private" ? "" : status.value}
          options={options}
          onChange={onChange}
        />
        <Field {...from} type="date" />
        <Field {...entry("taxNumber")} />
      </div>
      {earlierTax.map(({ taxStatus, taxFrom }) => (
        <p key={taxFrom} class="quiet">
          {t.people.earlierTax(nameOf(taxStatus), taxFrom && dayText(taxFrom))}
        </p>
      ))}
    </section>
  );
}

function Access({ account, code }: AccountState): VNode {
  const actions = useContext(Actions);
  const replaceCode = () => actions.save("tenant-code", { account }, t.people.codeReplaced);
  // The plain address first explains the browser's warning to the tenant.
  const origin = owner.value.isOverTls ? new URL(`http://${location.host}`).origin : location.origin;
  return (
    <section>
      <h2>{t.people.access}</h2>
      {code !== null && (
        <p>
          {t.people.accessText(`${origin}/site`, account)} <b>{code}</b>
        </p>
      )}
      <p class="buttons">
        <Button onClick={replaceCode}>{t.people.newCode}</Button>
        <LinkButton href={`/site#/${account}`} text={t.people.consumption} />
      </p>
    </section>
  );
}
