/** The screen that shows a new recovery code. It is not loaded on demand, because the gateway cannot show the code again. */

import type { VNode } from "preact";
import { refreshOwner } from "../../frame/session.ts";
import { Title } from "../components.tsx";
import { t } from "../messages.ts";
import { newRecoveryCode } from "../owner.ts";

/** The screen that follows the recovery code. Going there at once could reload the page. */
let nextScreen: string | null = null;

/** Chooses the screen that opens when the owner has kept the code. */
export function continueAt(screen: string): void {
  nextScreen = screen;
}

export function RecoveryCode({ code }: { readonly code: string }): VNode {
  const texts = t.door.newCode;
  const leave = async () => {
    await refreshOwner();
    if (nextScreen !== null) location.replace(nextScreen);
    [newRecoveryCode.value, nextScreen] = [null, null];
  };
  return (
    <div class="recovery">
      <Title>{texts.title}</Title>
      <p class="lead">{texts.lead(location.host)}</p>
      <code>{code}</code>
      <p class="quiet">{texts.keep}</p>
      <p class="buttons">
        <button type="button" onClick={() => print()}>
          {texts.print}
        </button>
        <button type="button" class="main" onClick={leave}>
          {texts.done}
        </button>
      </p>
    </div>
  );
}
