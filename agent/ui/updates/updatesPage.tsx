/** The page at `#/updates`, on which the owner installs a signed release. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { UpdatesView } from "../../app/update/requestedUpdates.ts";
import type { UndoneSystemUpdate } from "../../ports/updateReport.ts";
import type { UpdateOutcome, UpdateSetup } from "../../ports/updater.ts";
import { type Answer, act, askHousehold, postFile } from "../gateway.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { explainedBy, faultOf } from "../refusals.ts";
import type { Fault } from "../shared/action.ts";
import { ErrorCode } from "../shared/errorCode.tsx";
import { Field, FileField, useFields } from "../shared/fields.tsx";
import { Form, FormEnd, FormFault, Notice, Submit } from "../shared/form.tsx";
import { dateText, percent } from "../shared/format.ts";
import { translated } from "../shared/translated.ts";
import { de } from "./texts/de.ts";
import { en } from "./texts/en.ts";

const t = translated({ en, de });
const ROUTE = "/page/v1/updates";
const POLL_MS = 2_000;
const PIECE_BYTES = 524_288;
const timeText = dateText({ dateStyle: "long", timeStyle: "short" });

export function UpdatesPage(): VNode {
  return (
    <OwnerPage texts={t} read={() => askHousehold<UpdatesView>(ROUTE)} pauseMs={POLL_MS}>
      {(page) => <Updates {...page} />}
    </OwnerPage>
  );
}

function Updates({ value: { version, setup, step, last, systemUndone } }: PageData<UpdatesView>): VNode {
  const sent = useSignal<number | null>(null);
  const [firstVersion] = useState(version);
  // The gateway no longer serves the previous release's files, and an installer gets no event that says so.
  useEffect(() => {
    if (version !== firstVersion) location.reload();
  }, [version]);
  const isRunning = step !== null || sent.value !== null;
  const running = sent.value === null ? t.steps[step ?? "preparing"] : t.sending(percent(sent.value));
  const onSent = (share: number | null) => {
    sent.value = share;
  };
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.installed(version)}</p>
      <div role="status">
        {isRunning ? <Notice title={t.running} text={running} /> : last && <Outcome {...last} />}
      </div>
      {systemUndone && <SystemUndone {...systemUndone} />}
      {setup === null && <p>{t.causes.UPDATE_NO_PACKAGE}</p>}
      {setup?.keys.length === 0 && <p>{t.causes.UPDATE_NO_KEYS}</p>}
      {setup !== null && setup.keys.length > 0 && (
        <div hidden={isRunning}>
          <Sources setup={setup} onSent={onSent} />
        </div>
      )}
    </>
  );
}

function Outcome({ state, to, at, code, what, why, next }: UpdateOutcome): VNode {
  if (state === "current") return <Success>{t.current(to ?? "")}</Success>;
  if (state === "updated") return <Success>{t.updated(to ?? "", timeText(Date.parse(at)))}</Success>;
  return (
    <Notice title={t.states[state]} text={t.causes[code ?? ""] ?? t.otherCause}>
      <details>
        <summary>{t.details}</summary>
        <p>{timeText(Date.parse(at))}</p>
        <ErrorCode code={code ?? "UNEXPECTED"} english={[what, why, next].filter(Boolean).join(" · ")} />
      </details>
    </Notice>
  );
}

function SystemUndone({ at, what, why, next }: UndoneSystemUpdate): VNode {
  return (
    <Notice title={t.systemUndone} text={t.systemUndoneText(timeText(Date.parse(at)))}>
      <details>
        <summary>{t.details}</summary>
        <ErrorCode code="UPDATE_SYSTEM_UNDONE" english={[what, why, next].filter(Boolean).join(" · ")} />
      </details>
    </Notice>
  );
}

function Sources({
  setup,
  onSent,
}: {
  readonly setup: UpdateSetup;
  onSent(share: number | null): void;
}): VNode {
  const { values, bind } = useFields({ url: "" });
  const file = useSignal<File | null>(null);
  const download = async (url: string | null) => explained(await act("updates/download", { url }));
  const fromAddress = () =>
    /^https?:\/\/\S+$/i.test(values.url.trim())
      ? download(values.url.trim())
      : { field: "url", text: t.urlInvalid };
  const fromFile = () =>
    file.value ? sendFile(file.value, onSent).finally(() => onSent(null)) : { text: t.noFile };
  return (
    <>
      <p>{t.advice}</p>
      <p class="quiet">{t.keys(setup.keys.join(", "))}</p>
      {setup.host !== null && (
        <Form onSubmit={() => download(null)}>
          <p class="quiet">{t.source(setup.host, setup.isAutomatic)}</p>
          <FormFault />
          <Submit>{t.newest}</Submit>
        </Form>
      )}
      <Form onSubmit={fromFile}>
        <FileField id="file" label={t.file} onChange={(chosen) => (file.value = chosen)} />
        <FormEnd kind={setup.host === null ? "main" : "plain"} submitText={t.installFile} />
      </Form>
      <Form onSubmit={fromAddress}>
        <Field {...bind("url")} label={t.url} maxlength={600} autocomplete="off" />
        <FormEnd kind="plain" submitText={t.installUrl} />
      </Form>
    </>
  );
}

async function sendFile(file: File, onSent: (share: number) => void): Promise<Fault | null> {
  const id = crypto.getRandomValues(new Uint32Array(2)).join("-");
  for (let offset = 0; ; offset += PIECE_BYTES) {
    const isLast = offset + PIECE_BYTES >= file.size;
    const piece = new File([file.slice(offset, offset + PIECE_BYTES)], file.name);
    onSent(offset / Math.max(file.size, 1));
    const fault = explained(
      await postFile(`${ROUTE}/file?id=${id}&offset=${offset}&isLast=${isLast}`, piece),
    );
    if (fault !== null || isLast) return fault;
  }
}

function explained(answer: Answer<unknown>): Fault | null {
  return explainedBy(t.causes)(faultOf(answer));
}
