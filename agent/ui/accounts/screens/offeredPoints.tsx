/** Offers the metering points of an operator's file that no member holds, with the names that the file gives them. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { laterDate } from "../../../input/calendar.ts";
import { Field, Select, useFields } from "../../shared/fields.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { ChangeForm } from "../forms.tsx";
import { dayText, t } from "../messages.ts";
import { tariffOptions } from "./tariffs.tsx";

export function OfferedPoints({ open }: { readonly open: OpenReview<"operator-file"> }): VNode {
  const actions = useContext(Actions);
  const { offered } = open.preview;
  const texts = t.community.offered;
  const tariffs = tariffOptions();
  // These fields do not close the preview of the file, as those of a change would.
  const { values, bind } = useFields<string>(
    Object.fromEntries(
      offered.flatMap(({ name }, at) => [
        [`holder${at}`, name],
        [`tariff${at}`, ""],
      ]),
    ),
  );
  const rows = offered.map(({ point, direction, from, to }, at) => ({
    point,
    direction,
    from,
    until: to === null ? "" : laterDate(to, -1),
    name: values[`holder${at}`] ?? "",
    tariff: values[`tariff${at}`] ?? "",
  }));
  const onDone = () => actions.review(open.change, open.file);
  const add = () =>
    actions.saveDetails(
      { kind: "member-rows", form: { rows, purpose: "offered" } },
      { done: t.saved, onDone },
    );
  return (
    <ChangeForm submitText={texts.add} onSubmit={add}>
      <h2>{texts.title}</h2>
      <p class="notice ask">{texts.text}</p>
      {offered.map(({ point, direction, from }, at) => (
        <div key={`${point} ${direction}`} class="fields">
          <Field
            {...bind(`holder${at}`)}
            label={texts.holder(at + 1, point)}
            hint={t.since(t.community.directions[direction], dayText(from))}
            maxlength={160}
          />
          {tariffs.length > 1 && (
            <Select {...bind(`tariff${at}`)} label={t.community.tariffs.one} options={tariffs} />
          )}
        </div>
      ))}
    </ChangeForm>
  );
}
