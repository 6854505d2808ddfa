/** The screen that shows a new recovery code and its handover sheet. It is not loaded on demand, because the gateway cannot show the code again. */

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { refreshOwner } from "../frame/session.ts";
import { Title } from "../home/components.tsx";
import { t } from "../home/messages.ts";
import { newRecoveryCode } from "../home/owner.ts";

/** The sheet with the new code. It is undefined while it loads, and null if that has failed. */
export const newSheet = signal<VNode | null | undefined>(undefined);

/** The screen that follows the recovery code. */
let nextScreen: string | null = null;

/** Chooses the screen that opens when the owner has kept the code. */
export function continueAt(screen: string): void {
  nextScreen = screen;
}

export function RecoveryCode({ code }: { readonly code: string }): VNode {
  const texts = t.door.newCode;
  const sheet = newSheet.value;
  const leave = async () => {
    await refreshOwner();
    if (nextScreen !== null) location.replace(nextScreen);
    [newRecoveryCode.value, nextScreen] = [null, null];
    newSheet.value = undefined;
  };
  return (
    <>
      <div class="recovery">
        <Title>{texts.title}</Title>
        <p class="lead">{texts.lead(location.host)}</p>
        <code>{code}</code>
        <p role="status">{sheet === null ? texts.noSheet : texts.keep}</p>
        <p class="buttons">
          <button
            type="button"
            class="main"
            aria-disabled={sheet === undefined}
            onClick={() => sheet !== undefined && print()}
          >
            {sheet === undefined ? t.busy : texts.print}
          </button>
          <button type="button" onClick={leave}>
            {texts.done}
          </button>
        </p>
      </div>
      {sheet}
    </>
  );
}
