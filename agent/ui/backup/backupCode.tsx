/** Fetches the backup code, and shows it. The gateway begins to use a new code only once it is shown or kept. */

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { type Answer, act, Secret } from "../gateway.ts";
import { FaultText } from "../shared/form.tsx";
import { translated } from "../shared/translated.ts";
import { deGateway } from "../texts/deGateway.ts";
import { enGateway } from "../texts/enGateway.ts";

const { sheet } = translated({ en: enGateway, de: deGateway });
/** The gateway's response to the newest report. */
const reported = signal<{ readonly code: string; readonly isAccepted: boolean } | null>(null);

/** The gateway requires the password once the household has one. */
export async function askBackupCode(password?: string, isNewCode = false): Promise<Answer<string>> {
  const { phoneKey, openCode } = await import("./sealedCode.ts");
  const body = { phoneKey, isNewCode, ...(password && { password: new Secret(password) }) };
  const answer = await act<{ readonly sealedCode: string }>("recovery/code", body);
  if (answer.kind !== "done") return answer;

  const code = openCode(answer.value.sealedCode);
  return code === null ? { kind: "lost" } : { kind: "done", value: code };
}

/** Returns the code while the household has no password, and otherwise null. */
export function useSetupBackupCode(hasPassword: boolean): string | null {
  const [code, setCode] = useState<string | null>(null);
  const load = async () => {
    const answer = await askBackupCode().catch(() => null);
    if (answer?.kind === "done") setCode(answer.value);
  };
  useEffect(() => void (hasPassword || load()), [hasPassword]);
  return hasPassword ? null : code;
}

/** Returns false if the gateway does not know the code. */
export async function reportShown(code: string, isKept: boolean): Promise<boolean> {
  const { kind } = await act("recovery/code/shown", { codeStart: code.split("-")[0], isKept });
  reported.value = { code, isAccepted: kind === "done" };
  return kind === "done";
}

export function BackupCode({ code, class: kind }: { readonly code: string; readonly class: string }): VNode {
  const isAccepted = reported.value?.code === code ? reported.value.isAccepted : null;
  useEffect(() => void reportShown(code, false), [code]);
  return (
    <>
      <p class={`${kind} backup-code`} aria-busy={isAccepted === null}>
        {code}
      </p>
      {isAccepted === false && <FaultText>{sheet.backupCodeUnstored}</FaultText>}
    </>
  );
}
