/** The form that shows the household's backup code again, or replaces it. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { owner } from "../frame/session.ts";
import { Checkbox } from "../shared/fields.tsx";
import { showBackupCode } from "../signIn/recoveryCode.tsx";
import { texts } from "./messages.ts";
import { PasswordForm } from "./passwordForm.tsx";

const t = texts.code;

export function OwnCode({ view }: { readonly view: RecoveryView }): VNode {
  const [isNewCode, setNewCode] = useState(false);
  const start = owner.value.needsBackupCode ? null : view.codeStart;
  const show = (password = "") => showBackupCode(password, isNewCode);

  // The code stays unconfirmed while a neighbour has a newer backup, and only a new code discards that backup.
  const canReplace = start !== null || view.copies?.state === "newer";
  return (
    <PasswordForm id="code-password" view={view} submitText={t.show} onSubmit={show}>
      {start !== null && <p>{t.begins(start)}</p>}
      {canReplace && <Checkbox label={t.replace} isChecked={isNewCode} onChange={setNewCode} />}
    </PasswordForm>
  );
}
