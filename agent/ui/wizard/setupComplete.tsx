/** Step 3 of the wizard, shown once the home belongs to a street. It has any notices and a checklist. */

import type { VNode } from "preact";
import type { AdmissionView } from "../../api/joining.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { AgentState } from "../../web/pageState.ts";
import { HeldKey } from "../adminKey/useAdminKey.tsx";
import { admissionText } from "../admissionText.ts";
import { BackupCode, useSetupBackupCode } from "../backup/backupCode.tsx";
import { texts } from "../backup/messages.ts";
import { t } from "../messages.ts";
import type { GatewayFault } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { LinkRow, Notice } from "../shared/form.tsx";
import { ago, isolateName } from "../shared/format.ts";
import { powerText } from "../shared/locale.ts";
import { Admission } from "./admission.tsx";
import { Checklist } from "./checklist.tsx";
import { draft } from "./draft.ts";
import { JoinAgain } from "./joinByInvitation.tsx";
import type { Place, StepProps } from "./setupState.ts";
import { Heading } from "./stepParts.tsx";

type Props = StepProps & { readonly place: Place<"member"> };

export function SetupComplete({ state, place }: Props): VNode {
  const admitting = useAction();
  const { agent, neighbours, ownerCode } = state;
  const admission = agent?.admission;
  const hasFailed = admission?.state === "failed";
  const street = state.streetName ?? place.microgridId;
  const homes = agent?.homes ?? place.members;
  const newcomers = neighbours.filter(({ name }) => !homes.includes(name));
  const hasInvited = agent?.joining?.some((home) => home.state !== "failed");
  const isRestored = draft.value.start === "restore";
  const needsHomes = !isRestored && !hasInvited && homes.every((name) => name === place.name);
  const fault: GatewayFault | null = admitting.fault;
  if (agent?.hasLeft) return <MovedOut street={street} />;

  // The genesis lists only the founders, and a ledger without this home is still being fetched.
  const isCountKnown = !admission && agent?.homes?.includes(place.name) === true;
  return (
    <>
      <Heading
        step={3}
        title={hasFailed ? t.invited.title : t.settled.title}
        lead={isCountKnown ? t.settled.street(street, homes.length) : street}
      />
      {admission ? <OwnAdmission {...admission} /> : <StreetNotices state={state} />}
      {(agent?.isClockSet === false || fault?.refusal?.code === "FOUNDING_CLOCK") && (
        <Notice title={t.clock.unset} text={t.settled.clock}>
          <LinkRow href="#/gateway" text={t.clock.title} />
        </Notice>
      )}
      {isRestored && <Notice title={texts.restore.done} text={texts.restore.doneText} />}
      {!hasFailed && <Checklist ownerCode={ownerCode} needsHomes={needsHomes} />}
      <p class="warning">{t.settled.code(place.code)}</p>
      <p class="quiet">{t.settled.codeText}</p>
      <FirstBackupCode hasPassword={ownerCode === null} />
      <p class="ways-out">
        <a href="#/admin">{texts.complete.admin}</a>
        <a href="#/settings">{texts.complete.settings}</a>
      </p>
      {!admission && newcomers.length > 0 && <Admission action={admitting} newcomers={newcomers} />}
      <WhatToKeep />
      {agent !== null && <Details {...agent} />}
      <HeldKey signer="key-file" />
    </>
  );
}

function MovedOut({ street }: { readonly street: string }): VNode {
  return (
    <>
      <Heading step={3} title={t.settled.hasLeft} lead={street} />
      <LinkRow href="#/admin" text={texts.complete.admin} />
    </>
  );
}

/** The neighbours' copies begin with this code, even if nobody opens the handover sheet. */
function FirstBackupCode({ hasPassword }: { readonly hasPassword: boolean }): VNode | null {
  const code = useSetupBackupCode(hasPassword);
  if (code === null) return null;
  return (
    <>
      <p class="quiet">{texts.complete.code}</p>
      <BackupCode class="warning" code={code} />
    </>
  );
}

/** If this home's admission needs attention, a new invitation can be entered. */
function OwnAdmission(admission: AdmissionView): VNode {
  const { title, text, isCalm } = admissionText(t.admission, admission);
  return (
    <div>
      <Notice title={title} text={text} />
      {!isCalm && <JoinAgain />}
    </div>
  );
}

function StreetNotices({ state: { agent, neighbours, displayNames } }: StepProps): VNode {
  const isUnreached = agent !== null && agent.others > 0 && agent.connected === 0;
  const waiting = neighbours.filter(({ hasGenesis }) => hasGenesis === false);
  const names = waiting.map(({ name }) => isolateName(shownName(name, displayNames))).join(", ");
  return (
    <>
      {agent?.hasRefusedChange && (
        <Notice title={t.change.refused}>
          <LinkRow href="#/changes" text={t.change.list} />
        </Notice>
      )}
      {names !== "" && <Notice title={`${t.settled.hasNot}: ${names}`} text={t.settled.hasNotText} />}
      {isUnreached && <Notice title={t.settled.unreached} text={t.settled.unreachedText} />}
      {agent?.hasPrices === false && (
        <Notice title={t.prices.none} text={t.prices.noneText}>
          <LinkRow href="#/prices" text={t.prices.set} />
        </Notice>
      )}
      {agent === null && <Notice title={t.settled.noAgent} text={t.settled.noAgentText} />}
    </>
  );
}

function Details({ meters, height, connected, others, admission }: AgentState): VNode {
  return (
    <details>
      <summary>{t.settled.details}</summary>
      <ul class="rows">
        {meters.map((meter) => (
          <Reading {...meter} />
        ))}
        {!admission && <li>{t.settled.neighbours(connected, others)}</li>}
        {!admission && <li>{height === 0 ? t.settled.noBlock : t.settled.blocks(height)}</li>}
      </ul>
    </details>
  );
}

function Reading({ role, powerW, ageSeconds }: AgentState["meters"][number]): VNode {
  // Generation is measured as export, which is negative.
  const shown = powerW === null ? null : powerText(role === "generation" ? -powerW : powerW);
  return (
    <li>
      <span>
        {t.roles[role as keyof typeof t.roles] ?? role}
        {ageSeconds !== null && <small>{t.settled.reading(ago(ageSeconds))}</small>}
      </span>
      {ageSeconds === null && <span class="quiet">{t.settled.neverRead}</span>}
      {ageSeconds !== null && shown !== null && <b>{`${shown.value} ${shown.unit}`}</b>}
    </li>
  );
}

/** Explains every code and key of the setup in one place, by who has to keep it. */
function WhatToKeep(): VNode {
  return (
    <details>
      <summary>{t.keep.title}</summary>
      {t.keep.holders.map(({ who, what }) => (
        <p class="quiet">
          <b>{who}</b> {what}
        </p>
      ))}
    </details>
  );
}
