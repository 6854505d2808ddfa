/** The administrator's screen that opens a home's request for more meters, shows what changes, and signs it. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { MeterReview } from "../../app/meters/approveMeters.ts";
import { SigningForm } from "../adminKey/signingForm.tsx";
import { base64Of } from "../base64.ts";
import { act } from "../gateway.ts";
import { t } from "../messages.ts";
import { Success, Title } from "../pageParts.tsx";
import { SummaryList, type SummaryRow } from "../prices/priceSummary.tsx";
import { faultOf, throwUnreachable } from "../refusals.ts";
import { type Fault, useAction } from "../shared/action.ts";
import { FileField } from "../shared/fields.tsx";
import { Button, FormFault, LinkButton } from "../shared/form.tsx";
import { REQUEST_URL } from "./meterList.tsx";
import { explained, roleText, texts } from "./meterTexts.ts";

type Opened = MeterReview & { readonly request: string; readonly isSigned?: boolean };

/** No enrolment is larger. */
const MAX_REQUEST_BYTES = 4_096;

/** With `hasOwnRequest`, this gateway's own request can be opened without a file. */
export function ApproveRequest({ hasOwnRequest }: { readonly hasOwnRequest: boolean }): VNode {
  const action = useAction();
  const [opened, setOpened] = useState<Opened | null>(null);
  const open = async (file: Blob): Promise<Fault | null> => {
    const request = file.size > MAX_REQUEST_BYTES ? "" : base64Of(new Uint8Array(await file.arrayBuffer()));
    const answer = await act<MeterReview>("meters/approval/review", { request });
    if (answer.kind === "done") setOpened({ ...answer.value, request });
    return explained(faultOf(answer));
  };
  const openOwn = async () => open(await (await fetch(REQUEST_URL).catch(throwUnreachable)).blob());
  if (opened === null)
    return (
      <>
        <Title text={texts.approve.title} />
        <p class="lead">{texts.approve.lead}</p>
        <FileField
          id="request-file"
          label={texts.approve.file}
          onChange={(file) => file && action.run(() => open(file))}
        />
        {hasOwnRequest && (
          <p class="buttons">
            <Button onClick={() => action.run(openOwn)}>{texts.approve.own}</Button>
          </p>
        )}
        <FormFault action={action} />
      </>
    );
  if (opened.isSigned) return <Signed {...opened} />;
  const sign = async (key: object) => {
    const fault = explained(faultOf(await act("meters/approval/sign", { ...key, request: opened.request })));
    if (fault === null) setOpened({ ...opened, isSigned: true });
    return fault;
  };
  return (
    <SigningForm action={action} hash={opened.hash} onSign={sign} onBack={() => setOpened(null)}>
      <Title text={texts.approve.review(opened.shown)} />
      <p class="lead">{texts.approve.stays}</p>
      <SummaryList rows={rowsOf(opened)} />
      <p class="quiet">{texts.approve.check}</p>
    </SigningForm>
  );
}

function Signed({ needsVote }: MeterReview): VNode {
  return (
    <>
      <Title text={texts.approve.signedTitle} />
      <Success>{needsVote ? texts.approve.voting : texts.approve.signed}</Success>
      <p class="buttons">
        <LinkButton href="#/changes" text={texts.approve.changes} />
        <LinkButton href="#/meters" text={texts.back} />
      </p>
    </>
  );
}

function rowsOf({ before, after }: MeterReview): readonly SummaryRow[] {
  return after.map((meter, place) => {
    const former = before[place];
    const change =
      former && (former.role === meter.role ? texts.approve.same : texts.approve.was(roleText(former)));
    return [t.meters.serialOf(meter.serial), [roleText(meter), change ?? texts.approve.added]];
  });
}
