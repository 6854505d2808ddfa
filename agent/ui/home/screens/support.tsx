/** The rows of My data with which the household opens and closes support, and sees its sessions. */

import type { VNode } from "preact";
import type { LoginTimes, RemoteAccessView, SupportSession } from "../../../ports/remoteAccess.ts";
import { dateText } from "../../shared/format.ts";
import { translated } from "../../shared/translated.ts";
import { Item } from "../components.tsx";
import { SwitchRow } from "../switchRow.tsx";
import type { enSupport } from "../texts/enSupport.ts";

type Props = RemoteAccessView & { onChoose(kind: LoginTimes["kind"]): void };

const timeText = dateText({ dateStyle: "medium", timeStyle: "short" });

let texts: typeof enSupport;

/** Loads the texts, and returns the component that needs them. */
export async function loadSupport() {
  texts = await translated({
    en: async () => (await import("../texts/enSupport.ts")).enSupport,
    de: async () => (await import("../texts/deSupport.ts")).deSupport,
  })();
  return { SupportRows };
}

function SupportRows({ loginTimes, tunnel, onChoose }: Props): VNode {
  const isAlways = loginTimes.kind === "always";
  const isOpen = loginTimes.untilMs !== undefined;
  const withoutSupport = isAlways ? "always" : "closed";
  return (
    <>
      <SwitchRow
        {...texts.always}
        id="logins-always"
        isOn={isAlways}
        onToggle={() => onChoose(isAlways ? "closed" : "always")}
      />
      {(!isAlways || isOpen || tunnel.isAvailable) && (
        <SwitchRow
          id="logins-open"
          name={texts.support}
          text={supportText(loginTimes, tunnel.isAvailable)}
          isOn={isOpen}
          onToggle={() => onChoose(isOpen ? withoutSupport : "open")}
        />
      )}
      {isOpen && tunnel.supportId !== null && (
        <Item name={texts.supportId} text={texts.supportIdText}>
          <small>{tunnel.supportId}</small>
        </Item>
      )}
      {tunnel.sessions.length > 0 && (
        <Item name={texts.sessions} text={texts.sessionsText}>
          {tunnel.sessions.map((session) => (
            <small>{sessionText(session, isOpen)}</small>
          ))}
        </Item>
      )}
    </>
  );
}

function supportText({ kind, untilMs }: LoginTimes, hasTunnel: boolean): string {
  if (untilMs !== undefined) return (hasTunnel ? texts.tunnelUntil : texts.supportUntil)(timeText(untilMs));

  const sentences = [kind === "closed" && texts.supportClosed, hasTunnel && texts.tunnelClosed];
  return sentences.filter(Boolean).join(" ");
}

/** The answer to closing support can arrive before the sessions have recorded their end. */
function sessionText({ fromMs, untilMs, isOpen }: SupportSession, isSupportOpen: boolean): string {
  const from = timeText(fromMs);
  if (untilMs !== null) return texts.sessionEnded(from, timeText(untilMs));
  return isOpen && isSupportOpen ? texts.sessionOpen(from) : texts.sessionCut(from);
}
