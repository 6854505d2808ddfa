/** The pages at `#/backup`, `#/backup/keys` and `#/backup/accounts`. */

import type { VNode } from "preact";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { OwnerPage } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { LinkButton } from "../shared/form.tsx";
import { routeParts } from "../shared/route.ts";
import { AccountsAdvice, CodeAdvice, CopiesAdvice, lacksOwnCode, SpareKeyAdvice } from "./backupAdvice.tsx";
import { ContinueAlone } from "./continueAlone.tsx";
import { Keys } from "./keys.tsx";
import { MakeBackup } from "./makeBackup.tsx";
import { texts, timeText } from "./messages.ts";
import { NeighbourBackup } from "./neighbourBackup.tsx";
import { OwnCode } from "./ownCode.tsx";
import { askKeys, askRecovery } from "./requests.ts";
import { TakeOverAccounts } from "./takeOverAccounts.tsx";

const POLL_MS = 5_000;

export function BackupPage(): VNode {
  const [, screen] = routeParts();
  const isAccounts = screen === "accounts";
  if (screen === "keys")
    return (
      <OwnerPage key="keys" texts={texts.keys} read={askKeys} pauseMs={POLL_MS}>
        {(page) => <Keys {...page} />}
      </OwnerPage>
    );
  return (
    <OwnerPage texts={isAccounts ? texts.accounts : texts.backup} read={askRecovery} pauseMs={POLL_MS}>
      {(page) => (isAccounts ? <TakeOverAccounts {...page} /> : <Backup view={page.value} />)}
    </OwnerPage>
  );
}

function Holders({ view: { copies } }: { readonly view: RecoveryView }): VNode | null {
  if (copies?.state === "waiting") return <p>{texts.backup.waiting}</p>;
  if (copies?.state !== "held" || copies.copy === null) return null;
  const names = copies.holders.filter(({ isCurrent }) => isCurrent).map(({ name }) => name);
  return <p>{texts.backup.held(timeText(copies.copy.madeAtMs), names.join(", "))}</p>;
}

function Backup({ view }: { readonly view: RecoveryView }): VNode {
  const t = texts.backup;
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      <Holders view={view} />
      <ContinueAlone view={view} />
      <AccountsAdvice view={view} />
      <CodeAdvice view={view} />
      <CopiesAdvice view={view} />
      <SpareKeyAdvice view={view} />
      <h2>{t.own}</h2>
      <MakeBackup view={view} />
      <details open={lacksOwnCode(view)}>
        <summary>{texts.code.title}</summary>
        <OwnCode view={view} />
      </details>
      {view.copies?.state !== "alone" && <NeighbourBackup view={view} />}
      <section>
        <p class="quiet">{t.restore}</p>
        <p class="buttons">
          <LinkButton href="#/backup/keys" text={t.keys} />
          {view.treasury !== null && <LinkButton href="#/backup/accounts" text={t.accounts} />}
        </p>
      </section>
    </>
  );
}
