/** Explains why the gateway has refused a request. */

import type { VNode } from "preact";
import type { ColumnsQuestion } from "../../app/accounts/bank/columnsError.ts";
import type { JobRefusal } from "../../web/accounts/accountsViews.ts";
import { ErrorCode } from "../shared/errorCode.tsx";
import { language } from "../shared/locale.ts";
import { t } from "./messages.ts";
import { Notes, withMarkup } from "./warnings.tsx";

type FileFault = Readonly<Record<"key" | "message" | "fix", string>> & { readonly line: number };

export function RefusalNotice({ code, detail }: JobRefusal): VNode {
  const { why, field: name, question, obstacle } = detail;
  if (question !== undefined)
    return (
      <p class="notice ask" role="alert">
        {questionText(question as ColumnsQuestion)}
      </p>
    );
  const advice = t.obstacles[`${obstacle}`];
  const isOfForm = code === "TABLE_INVALID" && detail.path === "";
  const headline = isOfForm ? t.community.form.refused : refusalText(code);
  const isOfMail = code.startsWith("MAIL_");
  const isExplained = advice || isOfMail || Object.hasOwn(t.mail.server.labels, `${name}`);
  return (
    <div class="notice bad" role="alert">
      <b>{(typeof name === "string" && t.faults[name]) || t.mailObstacles[`${obstacle}`] || headline}</b>
      {advice && <p>{advice}</p>}
      {code === "PAGE_TOO_LONG" && typeof detail.maxBytes === "number" && (
        <p>{t.sizeLimit(sizeText(detail.maxBytes))}</p>
      )}
      {!isExplained && <Explanation code={code} detail={detail} />}
      {isOfMail && typeof why === "string" && (
        <details>
          <summary>{t.mail.reply}</summary>
          <ErrorCode code={code} quoted={why} />
        </details>
      )}
      {code === "TREASURER_OUTDATED" && <a href="#/backup/accounts">{t.otherTreasurer.takeOver}</a>}
    </div>
  );
}

/** If the server has no explanation in the user's language, this shows the code, and the file with its lines. */
function Explanation({ code, detail: { why, fix, path, faults, isTranslated } }: JobRefusal): VNode {
  const isReadable = language === "en" || isTranslated === true;
  const text = [...(typeof why === "string" ? [why] : []), ...adviceIn(fix)].join("; ");
  const lines = (Array.isArray(faults) ? (faults as readonly FileFault[]) : []).map(
    ({ line, key, message, fix }) => (
      <li>
        <b>{t.line(line)}</b>{" "}
        {isReadable ? withMarkup([t.fileFault(key, message), ...adviceIn(fix)].join("; ")) : key}
      </li>
    ),
  );
  const needsCode = !isReadable && (text !== "" || t.refusals[code] === undefined);
  return (
    <>
      {isReadable && text !== "" && <Notes texts={[text]} />}
      {needsCode && <ErrorCode code={code} quoted={`${path ?? ""}`} />}
      {lines.length > 0 && <ul>{lines}</ul>}
    </>
  );
}

function refusalText(code: string): string {
  return t.refusals[code] ?? t.refused(code);
}

/** Every limit is a whole number of KiB. */
function sizeText(bytes: number): string {
  return bytes % 2 ** 20 === 0 ? `${bytes / 2 ** 20} MiB` : `${bytes / 2 ** 10} KiB`;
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
