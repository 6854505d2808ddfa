/** The sections of My data that name the servers which receive the home's data, and whoever can control the gateway. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Login, RemoteAccessView } from "../../../ports/remoteAccess.ts";
import type { PartiesView } from "../../../web/access/partiesView.ts";
import { onDemand } from "../../frame/onDemand.tsx";
import { owner, refreshOwner } from "../../frame/session.ts";
import { type Answer, act, askHousehold, Secret } from "../../gateway.ts";
import { type Fault, useAction } from "../../shared/action.ts";
import { Checkbox, Field, useFields } from "../../shared/fields.tsx";
import { Button, FaultText, Form, FormEnd, FormFault, LinkRow, Notice } from "../../shared/form.tsx";
import { dateText, isolateName } from "../../shared/format.ts";
import { showBackupCode } from "../../signIn/recoveryCode.tsx";
import { Item, Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { t } from "../messages.ts";
import { faultOf } from "../owner.ts";
import { SwitchRow } from "../switchRow.tsx";

type Send = (action: string, body: object) => Promise<Fault | null>;
type Props = PartiesView & { readonly send: Send };

const WithSupport = onDemand(async () => (await import("./support.tsx")).loadSupport());
const timeText = dateText({ dateStyle: "medium", timeStyle: "short" });

export function Parties(): VNode {
  const action = useAction();
  const [view, setView] = useState<PartiesView | null>(null);
  const receive = async (answer: Answer<PartiesView>) => {
    if (answer.kind === "done") setView(answer.value);
    else await refreshOwner();
    return faultOf(answer, { ...t.refusals, ...laterTexts.access.installer.refusals });
  };
  const load = async () => receive(await askHousehold("/page/v1/owner/parties"));
  const send: Send = async (name, body) => receive(await act(`owner/parties/${name}`, body));

  useEffect(() => void action.run(load), []);
  return (
    <>
      <FormFault action={action} />
      {view && <Servers {...view} />}
      {view && <Installer {...view} send={send} />}
    </>
  );
}

function Servers({ feeds, updateHost, reports }: PartiesView): VNode {
  const texts = laterTexts.access.servers;
  const servers = [
    ...(feeds ?? []),
    ...(updateHost === null ? [] : [{ kind: "updates", host: updateHost } as const]),
    ...(reports?.isAllowed ? [{ kind: "reports", host: reports.host } as const] : []),
  ];
  return (
    <Section title={texts.title}>
      {feeds === null && <FaultText>{texts.unknown}</FaultText>}
      {feeds !== null && servers.length === 0 && <p class="quiet">{texts.none}</p>}
      <ul class="rows">
        {servers.map(({ kind, host }) => (
          <Item name={isolateName(host)} text={texts.kinds[kind]} />
        ))}
      </ul>
      {Boolean(feeds?.length) && <LinkRow href="#/settings" text={texts.change} />}
    </Section>
  );
}

function Installer({ remote, reports, measurementsUntilMs: untilMs, send }: Props): VNode {
  const texts = laterTexts.access.installer;
  const action = useAction();
  const [step, setStep] = useState<"listed" | "warned" | "removed">("listed");
  const access = remote.kind === "done" ? remote.access : null;
  return (
    <Section title={texts.title}>
      <ul class="rows">
        <SwitchRow
          id="setupReads"
          name={texts.measurements}
          text={untilMs === null ? texts.measurementsOff : texts.measurementsUntil(timeText(untilMs))}
          isOn={untilMs !== null}
          onToggle={() => action.run(() => send("measurements", { isAllowed: untilMs === null }))}
        />
        {reports && (
          <SwitchRow
            id="reports"
            name={texts.reports}
            text={texts.reportsText(isolateName(reports.host))}
            isOn={reports.isAllowed}
            onToggle={() => action.run(() => send("reports", { isAllowed: !reports.isAllowed }))}
          />
        )}
        {access?.canRemoveLogins && (
          <WithSupport fallback={(text) => <li class="quiet">{text}</li>}>
            {({ SupportRows }) => (
              <SupportRows
                {...access}
                onChoose={(loginTimes) => action.run(() => send("logins", { loginTimes }))}
              />
            )}
          </WithSupport>
        )}
        {access?.logins.map((login) => (
          <LoginRow {...login} />
        ))}
        {access?.updateKeys.map((name) => (
          <Item name={texts.updateKey(isolateName(name))} text={texts.updateKeyText} />
        ))}
      </ul>
      <FormFault action={action} />
      {remote.kind === "failed" ? (
        <FaultText>{texts.failed}</FaultText>
      ) : (
        <p class="quiet">{summaryOf(access)}</p>
      )}
      <div role="status">{step === "removed" && <p class="notice">{texts.removed}</p>}</div>
      {step === "warned" ? (
        <Removal access={access} send={send} onEnd={(isDone) => setStep(isDone ? "removed" : "listed")} />
      ) : (
        <Button onClick={() => setStep("warned")}>{texts.remove}</Button>
      )}
    </Section>
  );
}

function LoginRow({ account, hasPassword, keys, hasConnect }: Login): VNode {
  const texts = laterTexts.access.installer;
  return (
    <Item name={texts.login(isolateName(account))} text={texts.loginText}>
      {hasPassword && <small>{texts.byPassword}</small>}
      {keys.map(({ fingerprint, comment }) => (
        <small>
          {fingerprint === null
            ? texts.unreadableKeys(isolateName(comment))
            : texts.byKey(isolateName(comment), fingerprint)}
        </small>
      ))}
      {hasConnect && <small>{texts.byConnect}</small>}
    </Item>
  );
}

function summaryOf(access: RemoteAccessView | null): string {
  const texts = laterTexts.access.installer;
  if (access === null) return texts.unavailable;

  const { logins, updateKeys, canRemoveLogins } = access;
  if (logins.length + updateKeys.length === 0) return texts.nobody;
  return logins.length > 0 && !canRemoveLogins ? `${texts.control} ${texts.loginsStay}` : texts.control;
}

/** Says what stops working, and asks for the password. */
function Removal(props: {
  readonly access: RemoteAccessView | null;
  readonly send: Send;
  onEnd(isDone: boolean): void;
}): VNode {
  const { access, send, onEnd } = props;
  const { installer, recovery, missing } = laterTexts.access;
  const texts = installer.warning;
  const { values, bind } = useFields({ removalProof: "" });
  const [keepsUpdates, setKeepsUpdates] = useState(false);
  const hasLogins = access?.canRemoveLogins === true && access.logins.length > 0;
  const hasUpdateKeys = Boolean(access?.updateKeys.length);

  const remove = async () => {
    if (values.removalProof === "") return { field: "removalProof", text: missing };

    const fault = await send("remove-installer", { keepsUpdates, password: new Secret(values.removalProof) });
    if (fault !== null) return fault;
    onEnd(true);

    // If this fails, Health says that the code is missing, and the next sign-in tries again.
    await refreshOwner();
    if (owner.value.needsBackupCode) await showBackupCode(values.removalProof);
    return null;
  };

  // The button that had the focus is gone.
  useEffect(() => document.getElementById("removalProof")?.focus(), []);
  return (
    <Notice title={texts.title}>
      <p>{texts.code}</p>
      {hasLogins && <p>{texts.logins}</p>}
      {hasUpdateKeys && <p>{keepsUpdates ? texts.updatesKept : texts.updates}</p>}
      <p>{texts.stays}</p>
      <Form onSubmit={remove}>
        {hasUpdateKeys && <Checkbox label={texts.keep} isChecked={keepsUpdates} onChange={setKeepsUpdates} />}
        <Field
          {...bind("removalProof")}
          type="password"
          autocomplete="current-password"
          label={recovery.password}
        />
        <FormEnd submitText={texts.confirm}>
          <Button onClick={() => onEnd(false)}>{texts.cancel}</Button>
        </FormEnd>
      </Form>
    </Notice>
  );
}
