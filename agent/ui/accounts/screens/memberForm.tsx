/** The form that adds a member of a community, or changes its metering points. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import { laterDate } from "../../../input/calendar.ts";
import type { MemberRow } from "../../../web/accounts/accountsRequests.ts";
import type { AccountState } from "../../../web/accounts/accountsViews.ts";
import { type Binding, Field, Select } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { Actions } from "../actions.ts";
import { Head } from "../components.tsx";
import { ChangeForm, useChangeFields } from "../forms.tsx";
import { accountText, t } from "../messages.ts";
import { MembersReview } from "./members.tsx";
import { decimalText, tariffOptions } from "./tariffs.tsx";

const POINT_COLUMNS = ["point", "direction", "from", "until", "tariff"] as const;

/** @param own the member to change, or undefined to add one */
export function MemberForm({ own }: { readonly own: AccountState | undefined }): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("member-rows");
  const texts = t.community.form;
  const stored = storedRows(own);
  const [added, setAdded] = useState(own === undefined ? 1 : 0);
  const count = stored.length + added;
  const numbers = Array.from({ length: count }, (_, at) => at);
  const { values, bind, reset } = useChangeFields<string>({
    account: own?.account ?? "",
    name: own?.recipient.name ?? "",
    address: "",
    openingBalance: decimalText(own?.member?.openingBalance ?? ""),
    ...Object.fromEntries(
      numbers.flatMap((at) => POINT_COLUMNS.map((column) => [`${column}${at}`, stored[at]?.[column] ?? ""])),
    ),
  });
  const review = () => {
    const rows = typedRows(values, numbers, own);
    const shown = own?.member;
    actions.review({
      kind: "member-rows",
      form: shown ? { rows, purpose: "change", shown } : { rows, purpose: "new" },
    });
  };
  const onDone = () => {
    reset();
    setAdded(own === undefined ? 1 : 0);
  };
  return (
    <>
      <Head title={own === undefined ? texts.add : accountText(own.account)}>
        <LinkButton href={own ? `#/accounts/people/${own.account}` : "#/accounts/balances"} text={t.back} />
      </Head>
      <ChangeForm submitText={open === null && texts.review} onSubmit={review}>
        {own === undefined && (
          <div class="fields">
            <Field {...bind("name")} label={t.people.labels.name} />
            <Field {...bind("address")} label={t.people.labels.address} hint={t.people.hints.address} />
            <Field {...bind("account")} label={texts.account} hint={texts.accountHint} />
          </div>
        )}
        <p class="quiet">{texts.text}</p>
        {numbers.map((at) => (
          <PointFields key={at} number={at + 1} bind={(column) => bind(`${column}${at}`)} />
        ))}
        <p class="buttons">
          <Button onClick={() => setAdded(added + 1)}>{texts.addPoint}</Button>
        </p>
        <div class="fields">
          <Field {...bind("openingBalance")} label={texts.openingBalance} hint={texts.openingHint} />
        </div>
      </ChangeForm>
      {open && <MembersReview open={open} onDone={onDone} />}
    </>
  );
}

function PointFields(props: {
  readonly number: number;
  bind(column: (typeof POINT_COLUMNS)[number]): Binding;
}): VNode {
  const { number, bind } = props;
  const texts = t.community.form;
  const directions = [["", texts.bothDirections] as const, ...Object.entries(t.community.directions)];
  return (
    <section>
      <div class="fields">
        <Field {...bind("point")} label={texts.point(number)} />
        <Select {...bind("direction")} label={texts.direction} options={directions} />
      </div>
      <div class="fields">
        <Field {...bind("from")} label={texts.from} type="date" />
        <Field {...bind("until")} label={texts.until} type="date" />
        <Select {...bind("tariff")} label={t.community.tariffs.one} options={tariffOptions()} />
      </div>
    </section>
  );
}

function storedRows(own: AccountState | undefined): readonly MemberRow[] {
  return (own?.member?.holdings ?? []).map(({ point, direction, from, to, tariff = "" }) => ({
    point,
    tariff,
    direction: direction ?? "",
    from: from ?? "",
    until: to === null ? "" : laterDate(to, -1),
  }));
}

/** Leaves out the rows without a number. An emptied opening balance becomes 0, because an empty cell would keep it. */
function typedRows(
  values: Readonly<Record<string, string>>,
  numbers: readonly number[],
  own: AccountState | undefined,
): MemberRow[] {
  const { account = "", name = "", address = "", openingBalance = "" } = values;
  const points = numbers
    .filter((at) => values[`point${at}`]?.trim())
    .map((at) => Object.fromEntries(POINT_COLUMNS.map((column) => [column, values[`${column}${at}`] ?? ""])));
  const member = { account, name, address, openingBalance: openingBalance || (own ? "0" : "") };
  return (points.length === 0 ? [{}] : points).map((point) => ({ ...member, ...point }));
}
