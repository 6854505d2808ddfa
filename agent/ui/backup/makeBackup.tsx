/** The form that makes a backup, and offers its download. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { OfferedBackup, RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { act, Secret } from "../gateway.ts";
import { Success } from "../pageParts.tsx";
import { throwUnreachable } from "../refusals.ts";
import { Checkbox, Field, useFields } from "../shared/fields.tsx";
import { Form, FormEnd, LinkRow, Notice } from "../shared/form.tsx";
import { recoveryFault, texts, timeText } from "./messages.ts";
import { RECOVERY_API } from "./requests.ts";

type Props = { readonly view: RecoveryView };
/** `earlierMs` is the time of the backup before this one. */
type Offer = OfferedBackup & { readonly code: string | null; readonly earlierMs: number | null | undefined };

const t = texts.backup;

export function MakeBackup({ view }: Props): VNode {
  const { values, bind, reset } = useFields({ password: "" });
  const [isNewCode, setNewCode] = useState(false);
  const [offer, setOffer] = useState<Offer | null>(null);
  if (offer !== null) return <Download view={view} offer={offer} />;
  const { backup, codeStart, hasPassword } = view;
  const make = async () => {
    if (hasPassword && values.password === "") return { field: "password", text: t.passwordHint };
    const { phoneKey, openCode } = await import("./sealedCode.ts").catch(throwUnreachable);
    const proof = hasPassword && { password: new Secret(values.password) };
    const answer = await act<OfferedBackup>("recovery/backup", { phoneKey, isNewCode, ...proof });
    if (answer.kind !== "done") return recoveryFault(answer);
    reset();
    setOffer({ ...answer.value, code: openCode(answer.value.sealedCode), earlierMs: backup?.madeAtMs });
    return null;
  };
  return (
    <Form onSubmit={make}>
      {backup && <p>{backup.madeAtMs === null ? t.undated : t.last(timeText(backup.madeAtMs))}</p>}
      {codeStart !== null && <p class="quiet">{t.usesCode(codeStart)}</p>}
      {codeStart !== null && <Checkbox label={t.newCode} isChecked={isNewCode} onChange={setNewCode} />}
      {hasPassword && (
        <Field
          {...bind("password")}
          type="password"
          autocomplete="current-password"
          label={t.password}
          hint={t.passwordHint}
        />
      )}
      <FormEnd submitText={t.make} />
    </Form>
  );
}

function Download({ view, offer }: Props & { readonly offer: Offer }): VNode {
  const { code, isFull, ticket, earlierMs } = offer;
  const href = `${RECOVERY_API}/backup/${ticket}`;
  return (
    <>
      {code !== null && (
        <ShownCode title={t.code} code={code} text={view.hasPassword ? t.checkSheet : t.codeOnSheet} />
      )}
      {isFull && <p class="quiet">{t.full}</p>}
      <LinkRow kind="main" href={href} download="" text={t.download} />
      {view.backup?.madeAtMs !== earlierMs && <Success>{t.done}</Success>}
    </>
  );
}

export function ShownCode({ title, code, text }: Readonly<Record<"title" | "code" | "text", string>>): VNode {
  return (
    <Notice title={title}>
      <p>
        <b class="invitation">{code}</b>
      </p>
      <p>{text}</p>
    </Notice>
  );
}
