/** The screen on which the support report is created, read and downloaded. */

import type { VNode } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { act } from "../gateway.ts";
import { faultOf } from "../refusals.ts";
import { Form, FormFault, LinkButton, Submit } from "../shared/form.tsx";
import { explained } from "./connectionForm.tsx";
import { t } from "./messages.ts";

type Report = { readonly text: string; readonly hasLog: boolean };

export function SupportReport(): VNode {
  const [report, setReport] = useState<Report | null>(null);
  const create = async () => {
    const answer = await act<Report>("settings/report");
    setReport(answer.kind === "done" ? answer.value : null);
    return explained(faultOf(answer));
  };
  return (
    <Form onSubmit={create}>
      <p>{t.report.lead}</p>
      <FormFault />
      {report === null ? (
        <Submit>{t.report.create}</Submit>
      ) : (
        <>
          <Download fileName="edso-report.json" text={report.text} />
          {!report.hasLog && <p class="warning">{t.report.noLog}</p>}
          <details>
            <summary>{t.report.read}</summary>
            <pre class="listing">{t.report.preview(report.text)}</pre>
          </details>
        </>
      )}
    </Form>
  );
}

/** A button that saves a text as a file. */
export function Download({ fileName, text }: Readonly<Record<"fileName" | "text", string>>): VNode {
  const href = useMemo(
    () => URL.createObjectURL(new Blob([text], { type: "application/octet-stream" })),
    [text],
  );
  useEffect(() => () => URL.revokeObjectURL(href), [href]);
  return <LinkButton kind="main" href={href} download={fileName} text={t.download(fileName)} />;
}
