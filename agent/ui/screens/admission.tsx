/** The form that adds a home on this network to an existing street, using its setup code and the admin key. */

import type { ComponentChildren } from "preact";
import { t } from "../messages.ts";
import { choice, field, form, quiet } from "../shared/formControls.tsx";
import { faultOf, submit } from "../stepParts.tsx";
import { change, perform, type, type Ui } from "../ui.ts";
import { adminKeyFields, adminKeyOf } from "./adminKeyFields.tsx";

const ACTION = "street/admit";

/**
 * Renders the form, or says that no home is waiting.
 *
 * @param members the homes that already belong to the street
 */
export function admission(ui: Ui, members: readonly string[]): ComponentChildren {
  const newcomers = (ui.state?.neighbours ?? []).filter(({ name }) => !members.includes(name));
  const waiting = newcomers.filter(({ isConfirmed }) => !isConfirmed).map(({ name }) => name);
  const name = waiting.find((one) => one === ui.typed.admitName) ?? waiting[0];
  const added = newcomers.filter(({ isConfirmed }) => isConfirmed);
  return (
    <details key="admit">
      <summary>{t.settled.admit}</summary>
      <div role="status">
        {added.map((home) => (
          <p class="right">{t.settled.admitted(home.name)}</p>
        ))}
      </div>
      {name === undefined
        ? quiet(t.neighbours.emptyText)
        : [quiet(t.settled.admitText), admitForm(ui, name, waiting)]}
    </details>
  );
}

function admitForm(ui: Ui, name: string, waiting: readonly string[]): ComponentChildren {
  const { admitCode: code = "" } = ui.typed;
  const admit = async () => {
    const key = await adminKeyOf(ui);
    if (key === null || code === "") change({ fault: { action: ACTION, text: t.settled.admitMissing } });
    else if (await perform(ACTION, { name, code, ...key })) type("admitCode", "");
  };
  const homes = waiting.map((one) => [one, one] as const);
  return form(
    () => void admit(),
    homes.length > 1 &&
      choice("admit-name", t.settled.admitName, homes, name, (one) => type("admitName", one)),
    field({
      ...{ id: "admit-code", label: t.neighbours.code(name), value: code, class: "code", maxlength: 32 },
      onInput: (text) => type("admitCode", text),
    }),
    adminKeyFields(ui, { file: "key-file", passphrase: "admit-passphrase" }),
    faultOf(ui, ACTION),
    submit(ui, t.neighbours.confirm, ACTION),
  );
}
