/** The notice of a home that is not a member yet. It is loaded with the later screens, because few visits need it. */
import type { AdmissionView } from "../../api/joining.ts";
import { admissionText } from "../admissionText.ts";
import { type Child, h } from "../shared/dom.ts";
import { laterTexts as t } from "./laterTexts.ts";
import { box } from "./notices.ts";

export function admissionNotice(view: AdmissionView): Child {
  const { title, text, isCalm } = admissionText(t.admission, view);
  return box(isCalm ? "" : "ask", title, text, !isCalm && h("a", { href: "#code=" }, t.admission.again));
}
