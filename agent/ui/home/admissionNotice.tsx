/** The notice of a home that is not a member yet. It is loaded with the later screens, because few visits need it. */

import type { ComponentChildren } from "preact";
import type { AdmissionView } from "../../api/joining.ts";
import { admissionText } from "../admissionText.ts";
import { laterTexts as t } from "./laterTexts.ts";
import { box } from "./notices.tsx";

export function admissionNotice(view: AdmissionView): ComponentChildren {
  const { title, text, isCalm } = admissionText(t.admission, view);
  return box(isCalm ? "" : "ask", title, text, !isCalm && <a href="#code=">{t.admission.again}</a>);
}
