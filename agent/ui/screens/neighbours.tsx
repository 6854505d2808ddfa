/** The screen that prepares the founder for invitations, and adds any homes on this network by their setup codes. */

import type { ComponentChildren } from "preact";
import type { Neighbour } from "../../ports/founding.ts";
import { t } from "../messages.ts";
import { button, field, form, quiet } from "../shared/formControls.tsx";
import { backButton, faultOf, heading, submit } from "../stepParts.tsx";
import { perform, type, type Ui, updateDraft } from "../ui.ts";
import { portTick } from "./meters.tsx";

/**
 * The smallest number of voters that tolerates one faulty or malicious gateway.
 *
 * @source docs/get-started/command-line.md
 */
const ENOUGH = 4;

export function neighbours(ui: Ui): ComponentChildren {
  const { neighbours: found = [], mayOpenPort = false } = ui.state ?? {};
  const homes = 1 + found.filter(({ isConfirmed }) => isConfirmed).length;
  const go = () => void addAndContinue(ui, found);
  const back = () => void perform("street/terms", null);
  return [
    heading(2, t.neighbours.title),
    <p class="lead">{t.neighbours.lead}</p>,
    portTick(mayOpenPort, () => void perform("household/port", { isAllowed: !mayOpenPort })),
    <div>
      {faultOf(ui, "household/port")}
      {!mayOpenPort && homes === 1 && quiet(t.neighbours.noPort)}
    </div>,
    <section>
      <h2>{t.neighbours.near}</h2>
      <p class="quiet" role="status">
        {found.length === 0 ? t.neighbours.emptyText : t.neighbours.nearText}
      </p>
      <ul class="homes">{found.map((neighbour) => neighbourPart(ui, neighbour))}</ul>
      {homes > 1 && quiet(homes < ENOUGH ? t.neighbours.few(homes) : t.neighbours.enough)}
    </section>,
    <p class="buttons">
      {button(homes > 1 ? t.neighbours.done(homes) : t.neighbours.beginAlone, go, "main")}
      {homes > 1 ? button(t.neighbours.remove, back) : backButton(back)}
    </p>,
    faultOf(ui, "street/terms"),
  ];
}

/** Continues, but first adds each home whose code was typed without selecting Add. */
async function addAndContinue(ui: Ui, found: readonly Neighbour[]): Promise<void> {
  for (const { name, member, isConfirmed } of found) {
    const code = ui.typed[fieldOf(member)] ?? "";
    if (isConfirmed || code === "") continue;
    if (!(await perform("street/confirm", { name, code }, fieldOf(member)))) return;
  }
  updateDraft({ isEverybodyIn: true });
}

function fieldOf(member: string): string {
  return `code-${member}`;
}

/** Renders one home. Its name is unverified until its setup code has been entered. */
function neighbourPart(ui: Ui, { name, member, isConfirmed }: Neighbour): ComponentChildren {
  if (isConfirmed)
    return (
      <li key={member} class="in">
        <b>{name}</b>
        <span class="right">{t.neighbours.confirmed}</span>
      </li>
    );
  const id = fieldOf(member);
  const code = ui.typed[id] ?? "";
  return (
    <li key={`${member}?`}>
      {form(
        () => void (code !== "" && perform("street/confirm", { name, code }, id)),
        field({
          id,
          label: t.neighbours.code(name),
          value: code,
          fault: ui.fault?.action === id ? ui.fault.text : null,
          class: "code",
          maxlength: 32,
          onInput: (text) => type(id, text),
        }),
        submit(ui, t.neighbours.confirm, id, "plain"),
      )}
    </li>
  );
}
