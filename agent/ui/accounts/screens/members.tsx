/** The screen on which a community imports the list of its members. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { MembersPreview } from "../../../api/printed/community.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions } from "../actions.ts";
import { Noted } from "../components.tsx";
import { Confirmation } from "../forms.tsx";
import { dayText, lastDayText, t } from "../messages.ts";
import { ColumnMeanings } from "./moves.tsx";
import { useListFile } from "./useListFile.tsx";

type Member = MembersPreview["members"][number];

export function MemberList(): VNode {
  const open = useContext(Actions).reviewOf("members");
  const texts = t.community.members;
  const list = useListFile("members", texts);
  const changed = open?.preview.members.filter(({ standing }) => standing !== "same").length ?? 0;
  return (
    <>
      {list.fields}
      <p class="quiet">{texts.leaving}</p>
      {open && <ColumnMeanings {...open.preview.report} />}
      {open && (
        <section>
          <h2>{t.moves.toRecord}</h2>
          <Table isList columns={memberColumns()} rows={open.preview.members} />
          {open.preview.notes.map((note) => (
            <p class="notice">
              <bdi>{note}</bdi>
            </p>
          ))}
          {open.preview.unlisted.length > 0 && (
            <p class="quiet">{texts.unlisted(open.preview.unlisted.join(", "))}</p>
          )}
          {changed === 0 ? (
            <p class="quiet">{t.moves.nothing}</p>
          ) : (
            <Confirmation
              open={open}
              text={texts.store(changed)}
              done={texts.stored(changed)}
              onDone={list.clear}
            />
          )}
        </section>
      )}
    </>
  );
}

function memberColumns(): readonly Column<Member>[] {
  const { columns, standings } = t.community.members;
  const pointText = ({ point, direction, from, to }: Member["holdings"][number]) => {
    const named = direction === null ? point : `${point} (${t.community.directions[direction]})`;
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
      cell: ({ holdings }) => holdings.map((one) => <div class="point">{pointText(one)}</div>),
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
