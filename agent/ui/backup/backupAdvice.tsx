/** Says what would prevent the recovery of this gateway or of its street. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { owner } from "../frame/session.ts";
import { LinkRow, Notice } from "../shared/form.tsx";
import { translated } from "../shared/translated.ts";
import { askRecovery } from "./requests.ts";
import { deAdvice } from "./texts/deAdvice.ts";
import { enAdvice } from "./texts/enAdvice.ts";

type Props = { readonly view: RecoveryView };

const texts = translated({ en: enAdvice, de: deAdvice });

/** Fetches its facts once. It shows nothing if all is well, or if the visitor is neither the owner nor the installer. */
export function BackupAdvice(): VNode | null {
  const [view, setView] = useState<RecoveryView | null>(null);
  useEffect(() => void ownView().then(setView), []);
  return (
    view && (
      <>
        <AccountsAdvice view={view} />
        <ServicesAdvice view={view} />
        <CodeAdvice view={view} href="#/backup" />
        <CopiesAdvice view={view} href="#/backup" />
        <SpareKeyAdvice view={view} />
      </>
    )
  );
}

export function lacksOwnCode(view: RecoveryView): boolean {
  return view.lacksBackupCode || owner.value.needsBackupCode === true;
}

/** Without `href`, the notice has no link. */
export function CodeAdvice({ view, href }: Props & { readonly href?: string }): VNode | null {
  if (!lacksOwnCode(view)) return null;
  return (
    <Notice title={texts.noCode} text={texts.noCodeText}>
      {href && <LinkRow href={href} text={texts.open} />}
    </Notice>
  );
}

/** A site without a witness has a stick, or gets a backup with its bills. */
export function CopiesAdvice({ view, href }: Props & { readonly href?: string }): VNode | null {
  const state = view.copies?.state;
  if (state !== "newer" && (state !== "alone" || view.isSite)) return null;
  return <Notice {...texts[state]}>{href && <LinkRow href={href} text={texts.open} />}</Notice>;
}

export function SpareKeyAdvice({ view }: Props): VNode | null {
  if (!view.lacksSpareKey) return null;
  return (
    <Notice title={texts.noSpare} text={texts.noSpareText}>
      <LinkRow href="#/backup/keys" text={texts.spare} />
    </Notice>
  );
}

export function ServicesAdvice({ view }: Props): VNode | null {
  if (!view.lacksServiceFiles) return null;
  return (
    <Notice title={texts.services} text={texts.servicesText}>
      <LinkRow href="#/settings" text={texts.settings} />
    </Notice>
  );
}

export function AccountsAdvice({ view }: Props): VNode | null {
  if (view.treasury?.standing !== "outdated") return null;
  return (
    <Notice title={texts.accounts} text={texts.accountsText}>
      <LinkRow href="#/backup/accounts" text={texts.fetch} />
    </Notice>
  );
}

async function ownView(): Promise<RecoveryView | null> {
  if (!owner.value.isInstaller && owner.value.right !== "change") return null;
  const answer = await askRecovery();
  return answer.kind === "done" ? answer.value : null;
}
