/** The screen on which a community imports the list of its members. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { MembersPreview } from "../../../api/printed/community.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { Noted } from "../components.tsx";
import { Confirmation } from "../forms.tsx";
import { dayText, lastDayText, t } from "../messages.ts";
import { ColumnMeanings } from "./moves.tsx";
import { decimalText } from "./tariffs.tsx";
import { useListFile } from "./useListFile.tsx";

type Member = MembersPreview["members"][number];

export function MemberList(): VNode {
  const open = useContext(Actions).reviewOf("members");
  const list = useListFile("members", t.community.members);
  return (
    <>
      {list.fields}
      {open && <ColumnMeanings {...open.preview.report} />}
      {open && <MembersReview open={open} onDone={list.clear} />}
    </>
  );
}

export function MembersReview(props: {
  readonly open: OpenReview<"members"> | OpenReview<"member-rows">;
  onDone(): void;
}): VNode {
  const { open, onDone } = props;
  const { members, notes, unlisted } = open.preview;
  const texts = t.community.members;
  const changed = members.filter(({ standing }) => standing !== "same").length;
  return (
    <section>
      <h2>{t.moves.toRecord}</h2>
      <Table isList columns={memberColumns()} rows={members} />
      {notes.map((note) => (
        <p class="notice">
          <bdi>{note}</bdi>
        </p>
      ))}
      {unlisted.length > 0 && <p class="quiet">{texts.unlisted(unlisted.join(", "))}</p>}
      {changed === 0 ? (
        <p class="quiet">{t.moves.nothing}</p>
      ) : (
        <Confirmation open={open} text={texts.store(changed)} done={texts.stored(changed)} onDone={onDone} />
      )}
    </section>
  );
}

function memberColumns(): readonly Column<Member>[] {
  const { columns, standings } = t.community.members;
  const pointText = ({ point, direction, from, to, tariff }: Member["holdings"][number]) => {
    const terms = [direction && t.community.directions[direction], tariff].filter(Boolean).join(", ");
    const named = terms === "" ? point : `${point} (${terms})`;
    const since = from === null ? named : t.since(named, dayText(from));
    return to === null ? since : t.until(since, lastDayText(to));
  };
  return [
    {
      heading: columns.member,
      cell: ({ account, name, address }) => (
        <Noted note={address && <bdi>{address}</bdi>}>
          <bdi>{`${account} · ${name}`}</bdi>
        </Noted>
      ),
    },
    {
      heading: columns.points,
      cell: ({ holdings, openingBalance }) => (
        <Noted note={openingBalance && `${t.community.form.openingBalance}: ${decimalText(openingBalance)}`}>
          {holdings.map((one) => (
            <div class="point">{pointText(one)}</div>
          ))}
        </Noted>
      ),
    },
    { heading: "IBAN", cell: ({ iban }) => <span class="point">{iban || "–"}</span> },
    {
      heading: columns.standing,
      cell: ({ standing, dropped }) => (
        <Noted
          note={
            dropped.length > 0 && <span class="point">{t.community.members.dropped(dropped.join(", "))}</span>
          }
        >
          {standings[standing]}
        </Noted>
      ),
    },
  ];
}
