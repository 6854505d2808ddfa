/** The wizard's screens for restoring a backup. The gateway holds the state, so that a reload continues the restore. */

import type { VNode } from "preact";
import { useRef, useState } from "preact/hooks";
import type { RestoreView } from "../../web/recovery/recoveryViews.ts";
import { codeText, recoveryFault, texts } from "../backup/messages.ts";
import { askRestore, RECOVERY_API } from "../backup/requests.ts";
import { type Answer, act, postFile, Secret } from "../gateway.ts";
import { Success, Title } from "../pageParts.tsx";
import { Field, FileField, useFields } from "../shared/fields.tsx";
import { FaultText, Form, FormEnd } from "../shared/form.tsx";
import { usePolling } from "../shared/polling.ts";
import { updateDraft } from "./draft.ts";
import { RestoreReview } from "./restoreReview.tsx";
import { BackButton } from "./stepParts.tsx";

/** The largest piece that the gateway accepts. */
const PIECE_BYTES = 1_048_576;
const POLL_MS = 700;
const t = texts.restore;

export function Restore(): VNode {
  const [view, setView] = useState<RestoreView>({ kind: "idle" });
  const [dismissedId, dismiss] = useState("");
  const answers = useRef(0);
  const show = (answer: Answer<RestoreView>) => {
    answers.current += 1;
    if (answer.kind === "done") setView(answer.value);
    return recoveryFault(answer);
  };
  usePolling(async () => {
    // An action that has answered meanwhile has the newer state.
    const before = answers.current;
    const answer = await askRestore();
    if (answers.current === before) show(answer);
  }, POLL_MS);
  if (view.kind === "opened" && view.preview.id !== dismissedId) {
    const { preview } = view;
    const start = async (ports: readonly string[]) =>
      show(await act("recovery/restore/start", { id: preview.id, ports }));
    return (
      <RestoreReview key={preview.id} preview={preview} onStart={start} onBack={() => dismiss(preview.id)} />
    );
  }
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      {view.kind === "restoring" && <Progress text={t.restoring} percent={view.percent} />}
      {view.kind === "done" && <Success>{t.done}</Success>}
      {view.kind !== "restoring" && view.kind !== "done" && <OpenBackup view={view} show={show} />}
    </>
  );
}

/** The same screens for a home whose meters are already set up. */
export function RestoreInstead(): VNode {
  return (
    <>
      <Restore />
      <p class="buttons">
        <BackButton onClick={() => updateDraft({ start: "new" })} />
      </p>
    </>
  );
}

function OpenBackup(props: {
  readonly view: RestoreView;
  show(answer: Answer<RestoreView>): ReturnType<typeof recoveryFault>;
}): VNode {
  const { view, show } = props;
  const [file, setFile] = useState<File | null>(null);
  const [percent, setPercent] = useState<number | null>(null);
  const { values, bind } = useFields({ "backup-code": "" });
  const uploaded = useRef<File | null>(null);
  const open = async () => {
    if (file === null || values["backup-code"] === "") return { text: t.missing };
    // A mistyped code does not need another upload.
    const isThere =
      uploaded.current === file && view.kind === "failed" && view.code === "BACKUP_PASSPHRASE_WRONG";
    const fault = isThere ? null : await upload(file, setPercent).finally(() => setPercent(null));
    if (fault !== null) return fault;
    uploaded.current = file;
    return show(await act("recovery/restore/open", { passphrase: new Secret(values["backup-code"]) }));
  };
  return (
    <Form onSubmit={open}>
      <FileField id="backup-file" label={t.file} onChange={setFile} />
      <StickField onChange={setFile} />
      <Field {...bind("backup-code")} label={t.code} hint={t.codeHint} maxlength={256} />
      {percent !== null && <Progress text={t.uploading} percent={percent} />}
      {view.kind === "opening" && <Progress text={t.opening} percent={null} />}
      {view.kind === "failed" && percent === null && <FaultText>{codeText(view.code)}</FaultText>}
      {view.kind !== "opening" && <FormEnd submitText={t.open} />}
    </Form>
  );
}

/** The code that knows a copy's format is loaded only here. */
function StickField({ onChange }: { onChange(file: File | null): void }): VNode {
  const [isWrong, setWrong] = useState(false);
  const choose = async (files: readonly File[]) => {
    const file = (await import("./stickFile.ts")).stickFile(files);
    setWrong(file === null);
    onChange(file);
  };
  return (
    <>
      <FileField id="stick-folder" label={t.stick} isFolder onChange={(_, all) => void choose(all)} />
      {isWrong && <FaultText>{t.noStickCopy}</FaultText>}
    </>
  );
}

function Progress({ text, percent }: { readonly text: string; readonly percent: number | null }): VNode {
  return (
    <div>
      <p role="status">{text}</p>
      <progress max={100} {...(percent !== null && { value: String(percent) })} aria-label={text} />
    </div>
  );
}

async function upload(
  file: File,
  report: (percent: number) => void,
): Promise<ReturnType<typeof recoveryFault>> {
  for (let at = 0; at === 0 || at < file.size; at += PIECE_BYTES) {
    report(Math.floor((100 * at) / (file.size || 1)));
    const piece = new File([file.slice(at, at + PIECE_BYTES)], file.name);
    const fault = recoveryFault(
      await postFile(`${RECOVERY_API}/restore/upload?at=${at}&size=${file.size}`, piece),
    );
    if (fault !== null) return fault;
  }
  return null;
}
