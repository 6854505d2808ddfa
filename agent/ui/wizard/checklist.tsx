/** The checklist that ends the wizard. Each task links to its page, and the first open one is explained. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { AccountsAdvice, ServicesAdvice } from "../backup/backupAdvice.tsx";
import { ContinueAlone } from "../backup/continueAlone.tsx";
import { askRecovery } from "../backup/requests.ts";
import { t } from "../messages.ts";
import { LinkButton } from "../shared/form.tsx";
import { usePolling } from "../shared/polling.ts";

type Props = Readonly<{ ownerCode: string | null; needsHomes: boolean }>;
type Task = Readonly<{ name: string; text: string; href: string; isDone: boolean }>;

const POLL_MS = 3_000;

export function Checklist(props: Props): VNode | null {
  // The view is null if the gateway cannot supply it. The links still work then.
  const [view, setView] = useState<RecoveryView | null>();
  const refresh = async () => {
    const answer = await askRecovery();
    setView((before) => (answer.kind === "done" ? answer.value : (before ?? null)));
  };
  usePolling(refresh, POLL_MS);
  if (view === undefined) return null;
  const tasks = tasksOf(props, view);
  const next = tasks.find(({ isDone }) => !isDone);
  return (
    <>
      {view && <ContinueAlone view={view} />}
      {view && <AccountsAdvice view={view} />}
      {view && <ServicesAdvice view={view} />}
      <ol class="checklist short">
        {tasks.map((task) => (
          <Item key={task.name} {...task} isNext={task === next} />
        ))}
      </ol>
    </>
  );
}

function Item({ name, text, href, isDone, isNext }: Task & { readonly isNext: boolean }): VNode {
  return (
    <li class={isDone ? "done" : undefined} aria-current={isNext ? "step" : undefined}>
      {isNext && <p>{text}</p>}
      <LinkButton kind={isNext ? "main" : "link"} href={href} text={name} />
      {isDone && <span class="unseen">{t.settled.done}</span>}
    </li>
  );
}

function tasksOf(props: Props, view: RecoveryView | null): readonly Task[] {
  const { ownerCode, needsHomes } = props;
  const { invite, sheet, dashboard } = t.settled.tasks;
  const isFounder = view?.isFounder === true;
  return [
    (isFounder || needsHomes) && { ...invite, href: "#/admin/invite", isDone: !needsHomes },
    { ...sheet, href: "#/gateway", isDone: ownerCode === null },
    { ...dashboard, href: ownerCode === null ? "#/now" : `#/start/${ownerCode}`, isDone: false },
  ].filter((task) => task !== false);
}
