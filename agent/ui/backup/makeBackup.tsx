/** The form that makes a backup, and offers its download. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { OfferedBackup, RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { act, Secret } from "../gateway.ts";
import { throwUnreachable } from "../refusals.ts";
import { LinkRow, Notice } from "../shared/form.tsx";
import { BackupCode } from "./backupCode.tsx";
import { texts } from "./messages.ts";
import { PasswordForm } from "./passwordForm.tsx";
import { RECOVERY_API } from "./requests.ts";

type Props = { readonly view: RecoveryView };
type Offer = OfferedBackup & { readonly code: string | null };

const t = texts.backup;

export function MakeBackup({ view }: Props): VNode {
  const [offer, setOffer] = useState<Offer | null>(null);
  if (offer !== null) return <Download {...offer} />;

  const make = async (password: string | undefined) => {
    const { phoneKey, openCode } = await import("./sealedCode.ts").catch(throwUnreachable);
    const proof = password && { password: new Secret(password) };
    const answer = await act<OfferedBackup>("recovery/backup", { phoneKey, ...proof });
    if (answer.kind === "done") setOffer({ ...answer.value, code: openCode(answer.value.sealedCode) });
    return answer;
  };
  return <PasswordForm id="password" view={view} submitText={t.make} onSubmit={make} />;
}

function Download({ code, isFull, ticket }: Offer): VNode {
  return (
    <>
      {code !== null && (
        <Notice title={t.code} text={t.codeText}>
          <BackupCode class="warning" code={code} />
        </Notice>
      )}
      {isFull && <p class="quiet">{t.full}</p>}
      <LinkRow kind="main" href={`${RECOVERY_API}/backup/${ticket}`} download="" text={t.download} />
    </>
  );
}
