/** Shows the progress of joining, on the new home's gateway and on the one that invited it. */
import type { AdmissionView, JoiningHome } from "../../api/joining.ts";
import { admissionText, momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { notice } from "../shared/formControls.ts";
import { homeText } from "../stepParts.ts";
import type { Ui } from "../ui.ts";
import { joinAgain } from "./joinByInvitation.ts";

/** Renders this home's admission. If it needs attention, a new invitation can be entered. */
export function ownAdmission(ui: Ui, admission: AdmissionView): Child {
  const { title, text, isCalm } = admissionText(t.admission, admission);
  return h("div", {}, notice(title, h("p", {}, text)), !isCalm && joinAgain(ui));
}

/** Renders the homes that were invited or admitted on this gateway. */
export function joiningHomes(ui: Ui, homes: readonly JoiningHome[]): Child {
  const row = (home: JoiningHome) =>
    h("li", {}, h("span", {}, h("bdi", {}, homeText(ui, home.name)), h("small", {}, progress(home))));
  return (
    homes.length > 0 &&
    h("section", {}, h("h2", {}, t.invite.homes), h("ul", { class: "rows" }, ...homes.map(row)))
  );
}

function progress({ state, at, code, change }: JoiningHome): Child {
  if (state === "active") return t.invite.active;
  if (state === "invited") return t.invite.until(momentText(at ?? ""));
  const { title, reason } = admissionText(t.admission, { state, at, code });
  if (state !== "failed") return reason === "" ? title : `${title}. ${reason}`;
  const signAgain = h(
    "p",
    { class: "buttons" },
    h("a", { class: "button", href: "#/changes" }, t.invite.signAgain),
  );
  const next = change === null ? t.invite.again : signAgain;
  return [h("strong", {}, `${title}.`), ` ${reason} `, next];
}
