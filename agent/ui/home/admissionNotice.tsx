/** The notice of a home that is not a member yet. It is loaded on first use, because few visits need it. */

import type { VNode } from "preact";
import type { AdmissionView } from "../../api/joining.ts";
import { admissionText } from "../admissionText.ts";
import { translated } from "../shared/translated.ts";
import { deAdmission } from "../texts/deAdmission.ts";
import { enAdmission } from "../texts/enAdmission.ts";
import { NoticeBox } from "./notices.tsx";

const texts = translated({ en: enAdmission, de: deAdmission });

export function AdmissionNotice({ view }: { readonly view: AdmissionView }): VNode {
  const { title, text, isCalm } = admissionText(texts, view);
  const link = !isCalm && <a href="#code=">{texts.again}</a>;
  return <NoticeBox kind={isCalm ? "" : "ask"} title={title} text={text} link={link} />;
}
