/** The screens for a site's tenants, a street's households or a community's members: their list, and each one's details. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { Recipient } from "../../../web/accounts/accountsRequests.ts";
import type { AccountState, AccountsState } from "../../../web/accounts/accountsViews.ts";
import { toleranceText } from "../../admin/toleranceText.ts";
import { Field, type FieldProps, Select } from "../../shared/fields.tsx";
import { Button } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions } from "../actions.ts";
import { AccountLink, Head, Link, Noted, type ScreenProps } from "../components.tsx";
import { Confirmation, DetailsForm, useChangeFields } from "../forms.tsx";
import { accountText, dayText, staysText, t } from "../messages.ts";
import { MemberList } from "./members.tsx";
import { MoveForm, MoveList } from "./moves.tsx";

/** The last characters of an IBAN tell accounts apart without showing it to everyone who sees the screen. */
const SHOWN_OF_IBAN = 4;

export function People({ accounts, item }: ScreenProps): VNode {
  const { kind } = accounts;
  const isSite = kind === "site";
  const own = accounts.accounts.find(({ account }) => account === item);
  if (own !== undefined) return <Person {...own} kind={kind} />;
  if (isSite && item === "move") return <MoveForm accounts={accounts} />;
  if (isSite && item === "list") return <MoveList />;
  if (kind === "community" && item === "list") return <MemberList />;
  const vacant = accounts.flats.filter(({ account }) => account === null).map((flat) => flat.name);
  const columns: readonly Column<AccountState>[] = [
    { heading: t.people.columns.account, cell: (one) => <AccountLink {...one} /> },
    {
      heading: t.people.columns.address,
      cell: ({ recipient: { address } }) =>
        address === "" ? <small class="bad">{t.people.noAddress}</small> : <bdi>{address}</bdi>,
    },
    { heading: t.people.columns.payment, cell: ({ recipient }) => <PaymentMethod {...recipient} /> },
  ];
  return (
    <>
      <Head title={t.people.title[kind]}>
        {kind !== "street" && (
          <>
            {isSite && <Link to="people/move" text={t.people.move} class="button main" />}
            <Link to="people/list" text={t.people.list} class={isSite ? "button" : "button main"} />
          </>
        )}
      </Head>
      {!isSite && <p class="quiet">{kind === "street" ? t.people.joining : t.community.members.leaving}</p>}
      {vacant.length > 0 && <p class="quiet">{t.people.vacant(vacant.join(", "))}</p>}
      {accounts.accounts.length > 0 && <Table isList columns={columns} rows={accounts.accounts} />}
    </>
  );
}

function PaymentMethod({ iban, mandateId }: Recipient): VNode {
  const method = mandateId === "" ? t.people.byTransfer : t.people.byDebit;
  return <Noted note={iban && `IBAN …${iban.slice(-SHOWN_OF_IBAN)}`}>{method}</Noted>;
}

function Person({ kind, ...own }: AccountState & Pick<AccountsState, "kind">): VNode {
  const { labels, hints } = t.people;
  const { values, bind, reset } = useChangeFields(own.recipient);
  const entry = (id: keyof Recipient) => ({
    ...bind(id),
    label: labels[id],
    hint: hints[id],
    maxlength: 254,
  });
  return (
    <>
      <Head title={accountText(own.account)}>
        <Link to="people" text={t.back} class="button" />
      </Head>
      <p class="quiet">{staysText(own)}</p>
      <DetailsForm asked={{ kind: "recipient", account: own.account, recipient: values }} onDone={reset}>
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
      {kind === "street" && own.stays.some(({ to }) => to === null) && <MoveOut {...own} />}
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
  const options = ["", "exempt", "taxable"].map((one) => [one, nameOf(one)] as const);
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
  return (
    <section>
      <h2>{t.people.access}</h2>
      {code !== null && (
        <p>
          {t.people.accessText(`${location.origin}/site`, account)} <b>{code}</b>
        </p>
      )}
      <p class="buttons">
        <Button onClick={replaceCode}>{t.people.newCode}</Button>
        <a class="button" href={`/site#/${account}`}>
          {t.people.consumption}
        </a>
      </p>
    </section>
  );
}

function MoveOut({ account }: AccountState): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("move-out");
  const tolerance = open?.preview.lowerTolerance;
  const review = () => actions.review({ kind: "move-out", account });
  return (
    <section>
      <h2>{t.people.moveOut}</h2>
      <p class="quiet">{t.people.moveOutText}</p>
      {open === null ? (
        <p class="buttons">
          <Button onClick={review}>{t.people.reviewMoveOut}</Button>
        </p>
      ) : open.preview.isSigned ? (
        <p class="notice">{t.people.movedOut}</p>
      ) : (
        <>
          <p class="notice bad">{t.people.moveOutWarning(accountText(account))}</p>
          {open.preview.hasOpenGaps && <p class="notice bad">{t.people.unsettledEnergy}</p>}
          {tolerance && <p class="notice">{toleranceText(tolerance)}</p>}
          <Confirmation open={open} text={t.people.endMembership} done={t.people.movedOut} />
        </>
      )}
    </section>
  );
}
