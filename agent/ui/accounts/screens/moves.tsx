/** The screens on which a site's manager records one move, or imports a list of moves. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { ColumnReport } from "../../../input/columnReport.ts";
import type { AccountsState, Previews } from "../../../web/accounts/accountsViews.ts";
import { Field, type Fields, type Option, Select } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { kwh } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { type AccountsProps, accountColumn, accountOptions, Head, Noted } from "../components.tsx";
import { ChangeForm, Confirmation, useChangeFields } from "../forms.tsx";
import { accountText, dayText, money, t } from "../messages.ts";
import { useListFile } from "./useListFile.tsx";

type TenancyProps = AccountsProps & Pick<Fields<"flat" | "who" | "day">, "bind">;

const NEW = "new";
const VACANT = "vacant";
const ACCOUNT_DIGITS = 4;

export function MoveForm({ accounts }: AccountsProps): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("move");
  const empty = { flat: "", who: NEW, day: accounts.today, name: "", address: "", register: "" };
  const { values, bind, reset } = useChangeFields({ ...empty, account: nextAccount(accounts) });
  const { flat, who, day, register, account, name, address } = values;
  const { labels, hints } = t.people;
  const isNew = who === NEW;
  const tenant = isNew ? { to: account, name, address } : { to: who, name: "", address: "" };
  const review = () => actions.review({ kind: "move", move: { flat, on: day, register, ...tenant } });
  return (
    <>
      <Head title={t.people.move}>
        <LinkButton href="#/accounts/balances" text={t.back} />
      </Head>
      <ChangeForm submitText={open === null && t.moves.review} onSubmit={review}>
        <TenancyFields accounts={accounts} bind={bind} />
        <div class="fields">
          {isNew && <Field {...bind("name")} label={labels.name} />}
          {isNew && <Field {...bind("address")} label={labels.address} hint={hints.address} />}
        </div>
        <div class="fields">
          {isNew && <Field {...bind("account")} label={t.moves.account} hint={t.moves.accountHint} />}
          <Field
            {...bind("register")}
            label={t.moves.register}
            hint={t.moves.registerHint}
            inputmode="decimal"
          />
        </div>
      </ChangeForm>
      {open && <MovesReview open={open} onDone={reset} />}
    </>
  );
}

export function MoveList(): VNode {
  const open = useContext(Actions).reviewOf("moves");
  const list = useListFile("moves", t.moves);
  return (
    <>
      {list.fields}
      {open?.preview.report && <ColumnMeanings {...open.preview.report} />}
      {open && <MovesReview open={open} onDone={list.clear} />}
    </>
  );
}

function TenancyFields({ accounts, bind }: TenancyProps): VNode {
  const holder = (account: string | null) => (account === null ? t.moves.isVacant : accountText(account));
  const flats = accounts.flats.map(({ name, account }): Option => [name, `${name} (${holder(account)})`]);
  const others = Object.entries({ [NEW]: t.moves.newTenant, [VACANT]: t.moves.nobody });
  const dayLabel = bind("who").value === VACANT ? t.moves.firstVacantDay : t.moves.firstDay;
  return (
    <div class="fields">
      <Select {...bind("flat")} label={t.moves.flat} options={[["", t.choose], ...flats]} />
      <Select {...bind("who")} label={t.moves.who} options={[...others, ...accountOptions(accounts)]} />
      <Field {...bind("day")} label={dayLabel} type="date" />
    </div>
  );
}

function nextAccount({ accounts }: AccountsState): string {
  const highest = Math.max(0, ...accounts.map(({ account }) => Number(account)));
  return String(highest + 1).padStart(ACCOUNT_DIGITS, "0");
}

function MovesReview(props: { readonly open: OpenReview<"move" | "moves">; onDone(): void }): VNode {
  const { moves, details, backdated } = props.open.preview;
  const toHouse = { account: "house", cents: backdated.reduce((left, { cents }) => left - cents, 0) };
  // Each amount is rounded, so a few cents may be left although the house's account does not change.
  const charges = Math.abs(toHouse.cents) > backdated.length / 2 ? [...backdated, toHouse] : backdated;
  const [text, done] =
    moves.length > 0 ? [t.moves.record(moves.length), t.moves.recorded(moves.length)] : [t.save, t.saved];
  const detailColumns: readonly Column<(typeof details)[number]>[] = [
    accountColumn(t.balances.columns.account),
    { heading: t.moves.newDetails, cell: (one) => <Tenant {...one} /> },
  ];
  return (
    <section>
      <h2>{t.moves.toRecord}</h2>
      {moves.length > 0 && <Table isList columns={moveColumns()} rows={moves} />}
      {details.length > 0 && <Table isList columns={detailColumns} rows={details} />}
      {backdated.length > 0 && <p class="quiet">{t.moves.backdated}</p>}
      {charges.map(({ account, cents }) => (
        <p class="quiet">
          {(cents > 0 ? t.moves.charged : t.moves.credited)(accountText(account), money(Math.abs(cents)))}
        </p>
      ))}
      {moves.length + details.length + backdated.length === 0 ? (
        <p class="quiet">{t.moves.nothing}</p>
      ) : (
        <Confirmation {...props} text={text} done={done} />
      )}
    </section>
  );
}

function moveColumns(): readonly Column<Previews["moves"]["moves"][number]>[] {
  const { columns, isVacant } = t.moves;
  const holder = (account: string, name: string) =>
    account === "house" ? isVacant : [account, name].filter(Boolean).join(" · ");
  return [
    { heading: columns.flat, cell: ({ flat }) => flat },
    {
      heading: columns.from,
      cell: ({ from, registerWh: wh }) => <Noted note={wh !== null && kwh(wh)}>{dayText(from)}</Noted>,
    },
    {
      heading: columns.before,
      cell: ({ before }) => (before === "house" ? isVacant : <bdi>{accountText(before)}</bdi>),
    },
    { heading: columns.after, cell: (move) => <Tenant {...move} name={holder(move.account, move.name)} /> },
  ];
}

function Tenant({ name, address }: Readonly<Record<"name" | "address", string>>): VNode {
  return (
    <Noted note={address && <bdi>{address}</bdi>}>
      <bdi>{name}</bdi>
    </Noted>
  );
}

export function ColumnMeanings({ columns }: ColumnReport): VNode {
  return (
    <section>
      <h2>{t.columns.title}</h2>
      <ul class="meanings">
        {columns.map(({ heading, readAs }) => (
          <li>
            <bdi>{heading}</bdi>
            {readAs === null && <small class="bad">{t.columns.ignored}</small>}
            {readAs !== null && <small>{t.moves.meanings[readAs] ?? readAs}</small>}
          </li>
        ))}
      </ul>
    </section>
  );
}
