/** The screen that shows a new recovery code or backup code with its sheet. It is not loaded on demand, because the gateway cannot show a recovery code again. */

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { refreshOwner } from "../frame/session.ts";
import type { Answer } from "../gateway.ts";
import { Title } from "../home/components.tsx";
import { t } from "../home/messages.ts";
import { type NewCode, newCode } from "../home/owner.ts";
import type { NewSheet } from "../ownGateway/handoverSheet.tsx";

/** The sheet with the new code. It is undefined while it loads, and null if that has failed. */
const newSheet = signal<NewSheet | null | undefined>(undefined);

/** The screen that follows the recovery code. */
let nextScreen: string | null = null;

/** Chooses the screen that opens when the owner has kept the code. */
export function continueAt(screen: string): void {
  nextScreen = screen;
}

/** Shows the recovery code at once, and the sheets when they have loaded. */
export async function showRecoveryCode(code: string, password: string): Promise<void> {
  newCode.value = { kind: "recovery", code };
  const sheet = await loadSheet(password, { recoveryCode: code });
  if (newCode.value?.code === code) newSheet.value = sheet.kind === "done" ? sheet.value : null;
}

export async function showBackupCode(password: string, isNewCode = false): Promise<Answer<unknown>> {
  const sheet = await loadSheet(password, { isNewCode });
  if (sheet.kind !== "done") return sheet;

  newSheet.value = sheet.value;
  newCode.value = { kind: "backup", code: sheet.value.backupCode };
  return sheet;
}

export function RecoveryCode({ kind, code }: NewCode): VNode {
  const texts = kind === "recovery" ? t.door.newCode : { ...t.door.newCode, ...t.door.backupCode };
  const sheet = newSheet.value;

  // The browser's own command prints the sheet too.
  useEffect(() => {
    const keep = () => void sheet?.keep();
    addEventListener("beforeprint", keep);
    return () => removeEventListener("beforeprint", keep);
  }, [sheet]);

  const [hasWarned, setWarned] = useState(false);
  const leave = async () => {
    // If the gateway has not stored the code, the sheet now says so, and must stay until it has been read.
    if ((await sheet?.keep()) === false && !hasWarned) return setWarned(true);
    await refreshOwner();
    if (nextScreen !== null) location.replace(nextScreen);
    nextScreen = null;
    newCode.value = null;
    newSheet.value = undefined;
  };
  return (
    <>
      <div class="recovery">
        <Title>{texts.title}</Title>
        <p class="lead">{texts.lead(location.host)}</p>
        <code>{code}</code>
        <p role="status">{sheet === undefined ? t.busy : sheet === null ? texts.noSheet : texts.keep}</p>
        {sheet !== undefined && (
          <p class="buttons">
            <button type="button" class="main" onClick={() => print()}>
              {texts.print}
            </button>
            <button type="button" onClick={leave}>
              {texts.done}
            </button>
          </p>
        )}
      </div>
      {sheet?.pages}
    </>
  );
}

function loadSheet(
  password: string,
  options: { readonly recoveryCode?: string; readonly isNewCode?: boolean },
): Promise<Answer<NewSheet>> {
  return import("../ownGateway/handoverSheet.tsx")
    .then((sheets) => sheets.loadSheet(password, options))
    .catch(() => ({ kind: "lost" }));
}
