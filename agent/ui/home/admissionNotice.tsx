/** The notice of a home that is not a member yet. It is loaded with the later screens, because few visits need it. */

import type { VNode } from "preact";
import type { AdmissionView } from "../../api/joining.ts";
import { admissionText } from "../admissionText.ts";
import { laterTexts as t } from "./laterTexts.ts";
import { NoticeBox } from "./notices.tsx";

export function AdmissionNotice({ view }: { readonly view: AdmissionView }): VNode {
  const { title, text, isCalm } = admissionText(t.admission, view);
  const link = !isCalm && <a href="#code=">{t.admission.again}</a>;
  return <NoticeBox kind={isCalm ? "" : "ask"} title={title} text={text} link={link} />;
}
