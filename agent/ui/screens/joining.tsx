/** Shows the progress of joining, on the new home's gateway and on the one that invited it. */

import type { ComponentChildren } from "preact";
import type { AdmissionView, JoiningHome } from "../../api/joining.ts";
import { admissionText, momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import { notice } from "../shared/formControls.tsx";
import { homeText } from "../stepParts.tsx";
import type { Ui } from "../ui.ts";
import { joinAgain } from "./joinByInvitation.tsx";

/** Renders this home's admission. If it needs attention, a new invitation can be entered. */
export function ownAdmission(ui: Ui, admission: AdmissionView): ComponentChildren {
  const { title, text, isCalm } = admissionText(t.admission, admission);
  return (
    <div>
      {notice(title, <p>{text}</p>)}
      {!isCalm && joinAgain(ui)}
    </div>
  );
}

/** Renders the homes that were invited or admitted on this gateway. */
export function joiningHomes(ui: Ui, homes: readonly JoiningHome[]): ComponentChildren {
  const row = (home: JoiningHome) => (
    <li>
      <span>
        <bdi>{homeText(ui, home.name)}</bdi>
        <small>{progress(home)}</small>
      </span>
    </li>
  );
  return (
    homes.length > 0 && (
      <section>
        <h2>{t.invite.homes}</h2>
        <ul class="rows">{homes.map(row)}</ul>
      </section>
    )
  );
}

function progress({ state, at, code, change }: JoiningHome): ComponentChildren {
  if (state === "active") return t.invite.active;
  if (state === "invited") return t.invite.until(momentText(at ?? ""));
  const { title, reason } = admissionText(t.admission, { state, at, code });
  if (state !== "failed") return reason === "" ? title : `${title}. ${reason}`;
  const signAgain = (
    <p class="buttons">
      <a class="button" href="#/changes">
        {t.invite.signAgain}
      </a>
    </p>
  );
  const next = change === null ? t.invite.again : signAgain;
  return [<strong>{`${title}.`}</strong>, ` ${reason} `, next];
}
