/** Describes a home's admission, for the setup wizard and the dashboard. */
import type { AdmissionView } from "../api/joining.ts";
import { locale } from "./shared/locale.ts";
import type { enAdmission } from "./texts/enAdmission.ts";

/** Returns the state as a title, the reason if there is one, and a text with the reason and the home's next step. */
export function admissionText(texts: typeof enAdmission, { state, at, code }: AdmissionView) {
  const { title, text } = texts[state];
  const reason = code === null ? "" : (texts.reasons[code] ?? texts.reason(code));
  const isCalm = state === "accepted" || state === "voting";
  return {
    title: state === "accepted" && at !== null ? texts.from(momentText(at)) : title,
    text: isCalm ? text : `${reason} ${text}`.trim(),
    reason,
    isCalm,
  };
}

/** Formats a time in this device's time zone, with its date unless that is today. */
export function momentText(at: string): string {
  const isToday = new Date(at).toDateString() === new Date().toDateString();
  return new Date(at).toLocaleString(locale, {
    timeStyle: "short",
    ...(!isToday && { dateStyle: "medium" }),
  });
}
