/** Shows the progress of joining, on the new home's gateway and on the one that invited it. */

import type { VNode } from "preact";
import type { AdmissionView, JoiningHome } from "../../api/joining.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { admissionText, momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import { Notice } from "../shared/form.tsx";
import { JoinAgain } from "./joinByInvitation.tsx";
import type { StepProps } from "./setupState.ts";
import { LinkRow } from "./stepParts.tsx";

/** Shows this home's admission. If it needs attention, a new invitation can be entered. */
export function OwnAdmission({ admission }: { readonly admission: AdmissionView }): VNode {
  const { title, text, isCalm } = admissionText(t.admission, admission);
  return (
    <div>
      <Notice title={title} text={text} />
      {!isCalm && <JoinAgain />}
    </div>
  );
}

/** Lists the homes that were invited or admitted on this gateway. */
export function JoiningHomes({ state: { agent, displayNames } }: StepProps): VNode {
  return (
    <section>
      <h2>{t.invite.homes}</h2>
      <ul class="rows">
        {agent?.joining?.map((home) => (
          <li>
            <span>
              <bdi>{shownName(home.name, displayNames)}</bdi>
              <small>
                <Progress {...home} />
              </small>
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

function Progress({ state, at, code, change }: JoiningHome): VNode | string {
  if (state === "active") return t.invite.active;
  if (state === "invited") return t.invite.until(momentText(at ?? ""));
  const { title, reason } = admissionText(t.admission, { state, at, code });
  if (state !== "failed") return reason === "" ? title : `${title}. ${reason}`;
  return (
    <>
      <strong>{title}.</strong>
      {` ${reason} `}
      {change === null ? t.invite.again : <LinkRow href="#/changes" text={t.invite.signAgain} />}
    </>
  );
}
