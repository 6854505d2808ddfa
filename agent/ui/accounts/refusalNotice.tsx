/** Explains why the gateway has refused a request. */

import type { VNode } from "preact";
import type { ColumnsQuestion } from "../../app/accounts/bank/columnsError.ts";
import type { JobRefusal } from "../../web/accounts/accountsViews.ts";
import { language } from "../shared/locale.ts";
import { withManualLinks } from "../shared/manualLinks.tsx";
import { t } from "./messages.ts";

type FileFault = Readonly<Record<"key" | "message" | "fix", string>> & { readonly line: number };

/** Renders a refusal. The gateway explains details in English only, so other languages fold them away. */
export function RefusalNotice({ code, detail }: JobRefusal): VNode {
  const { faults, why, fix, field: name, question, obstacle } = detail;
  if (question !== undefined)
    return (
      <p class="notice ask" role="alert">
        {questionText(question as ColumnsQuestion)}
      </p>
    );
  const lines = (Array.isArray(faults) ? (faults as readonly FileFault[]) : []).map(
    ({ line, key, message, fix }) => (
      <li>
        <b>{t.line(line)}</b>{" "}
        <span lang="en">{withManualLinks([`${key} ${message}`.trim(), ...adviceIn(fix)].join("; "))}</span>
      </li>
    ),
  );
  const advice = t.obstacles[`${obstacle}`];
  const explanation = advice ? "" : [...(typeof why === "string" ? [why] : []), ...adviceIn(fix)].join("; ");
  const text = (typeof name === "string" && t.faults[name]) || refusalText(code);
  const details = (
    <p lang="en">{withManualLinks(explanation.replace(/^(?!docs)./, (first) => first.toUpperCase()))}</p>
  );
  const isOfMail = code.startsWith("MAIL_") || Object.hasOwn(t.mail.server.labels, `${name}`);
  return (
    <div class="notice bad" role="alert">
      <b>{text}</b>
      {advice && <p>{advice}</p>}
      {explanation !== "" &&
        (isOfMail || language !== "en" ? (
          <details>
            <summary>{t.mail.reply}</summary>
            {details}
          </details>
        ) : (
          details
        ))}
      {code === "TREASURER_OUTDATED" && <a href="#/backup/accounts">{t.otherTreasurer.takeOver}</a>}
      {lines.length > 0 && <ul>{lines}</ul>}
    </div>
  );
}

export function refusalText(code: string): string {
  return t.refusals[code] ?? t.refused(code);
}

function questionText(question: ColumnsQuestion): string {
  return question.kind === "missing"
    ? t.bank.whichColumns(question.fields.map((name) => t.bank.fields[name]).join(", "))
    : t.bank.isDirection(question.key);
}

/** Returns the clauses of the gateway's advice that do not refer to a command or one of its options. */
function adviceIn(fix: unknown): readonly string[] {
  return typeof fix === "string"
    ? fix.split("; ").filter((clause) => !/(^| )--[a-z]|`edso |^$/.test(clause))
    : [];
}
