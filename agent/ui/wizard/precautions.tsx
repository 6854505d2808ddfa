/** The part of the wizard's last screen that makes a backup, and for the founder a spare admin key. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { AccountsAdvice, ServicesAdvice } from "../backup/backupAdvice.tsx";
import { ContinueAlone } from "../backup/continueAlone.tsx";
import { MakeBackup } from "../backup/makeBackup.tsx";
import { texts } from "../backup/messages.ts";
import { askRecovery } from "../backup/requests.ts";
import { CreateSpareKey } from "../backup/spareKey.tsx";
import { act } from "../gateway.ts";
import { Success } from "../pageParts.tsx";
import { faultOf } from "../refusals.ts";
import { Notice } from "../shared/form.tsx";
import { usePolling } from "../shared/polling.ts";
import { draft } from "./draft.ts";

const POLL_MS = 5_000;

export function Precautions({ street }: { readonly street: string }): VNode | null {
  const [view, setView] = useState<RecoveryView | null>(null);
  usePolling(async () => {
    const answer = await askRecovery();
    if (answer.kind === "done") setView(answer.value);
  }, POLL_MS);
  return (
    view && (
      <>
        {draft.value.start === "restore" && (
          <Notice title={texts.restore.done} text={texts.restore.doneText} />
        )}
        <ContinueAlone view={view} />
        <AccountsAdvice view={view} />
        <ServicesAdvice view={view} />
        <section>
          <h2>{texts.backup.title}</h2>
          <p class="quiet">{texts.backup.lead}</p>
          <MakeBackup view={view} />
        </section>
        {view.isFounder && <SpareKey street={street} isLacking={view.lacksSpareKey} />}
      </>
    )
  );
}

/** The form stays once it has appeared, because it may hold a key that is not named yet. */
function SpareKey({
  street,
  isLacking,
}: {
  readonly street: string;
  readonly isLacking: boolean;
}): VNode | null {
  const [stage, setStage] = useState<"hidden" | "open" | "named">("hidden");
  if (stage === "hidden" && isLacking) setStage("open");
  if (stage === "hidden") return null;
  const name = async (body: object) => {
    const fault = faultOf(await act("recovery/keys/name", body));
    if (fault === null) setStage("named");
    return fault;
  };
  return (
    <section>
      <h2>{texts.keys.spare}</h2>
      <p class="quiet">{texts.keys.lead}</p>
      {stage === "named" ? (
        <Success>{texts.keys.confirmed}</Success>
      ) : (
        <CreateSpareKey street={street} replaces={false} onName={name} />
      )}
    </section>
  );
}
