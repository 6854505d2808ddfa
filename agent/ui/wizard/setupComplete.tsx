/**
 * Step 3 of the wizard, shown once the home belongs to a street. It has a short status and a link to the
 * dashboard.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { shownName } from "../../core/membership/displayName.ts";
import type { AgentState } from "../../web/pageState.ts";
import { texts } from "../backup/messages.ts";
import { t } from "../messages.ts";
import { LinkButton } from "../pageParts.tsx";
import type { GatewayFault } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { useFields } from "../shared/fields.tsx";
import { Notice } from "../shared/form.tsx";
import { powerText } from "../shared/locale.ts";
import { Admission } from "./admission.tsx";
import { Invitation, Invite } from "./invite.tsx";
import { JoiningHomes, OwnAdmission } from "./joining.tsx";
import type { ShownInvitation } from "./openInvitation.ts";
import { Precautions } from "./precautions.tsx";
import type { Place, StepProps } from "./setupState.ts";
import { Heading, LinkRow } from "./stepParts.tsx";

type Props = StepProps & { readonly place: Place<"member"> };

export function SetupComplete({ state, place }: Props): VNode {
  const { agent } = state;
  if (!agent?.admission) return <Member state={state} place={place} />;
  const title = agent.admission.state === "failed" ? t.invited.title : t.settled.title;
  return (
    <>
      <Heading step={3} title={title} lead={state.streetName ?? place.microgridId} />
      <OwnAdmission admission={agent.admission} />
      {!agent.isClockSet && <ClockNotice />}
      {agent.admission.state !== "failed" && <Precautions street={place.microgridId} />}
      <Handover state={state} place={place} />
      <Readings {...agent} />
      <MoreLinks />
    </>
  );
}

function Member({ state, place }: Props): VNode {
  const inviting = useAction();
  const admitting = useAction();
  const address = useFields({ outside: "" }).bind("outside");
  const [invitation, show] = useState<ShownInvitation | null>(null);
  if (invitation !== null) return <Invitation {...invitation} onClose={() => show(null)} />;
  const { agent, neighbours } = state;
  const homes = agent?.homes ?? place.members;
  const newcomers = neighbours.filter(({ name }) => !homes.includes(name));
  const isAlone = homes.every((name) => name === place.name);
  const hasJoining = (agent?.joining?.length ?? 0) > 0;
  const isUnreached = agent !== null && agent.others > 0 && agent.connected === 0;
  const faults: readonly (GatewayFault | null)[] = [inviting.fault, admitting.fault];
  const needsClock = faults.some((fault) => fault?.refusal?.code === "FOUNDING_CLOCK");
  return (
    <>
      <Heading
        step={3}
        title={t.settled.title}
        lead={t.settled.street(state.streetName ?? place.microgridId, homes.length)}
      />
      {agent?.hasRefusedChange && <RefusedNotice />}
      {isAlone && !hasJoining && <Notice title={t.settled.alone} text={t.settled.aloneText} />}
      {isUnreached && <Notice title={t.settled.unreached} text={t.settled.unreachedText} />}
      {agent?.hasPrices === false && (
        <Notice title={t.prices.none} text={t.prices.noneText}>
          <LinkRow href="#/prices" text={t.prices.set} />
        </Notice>
      )}
      {agent === null && <Notice title={t.settled.noAgent} text={t.settled.noAgentText} />}
      {(agent?.isClockSet === false || needsClock) && <ClockNotice />}
      <Precautions street={place.microgridId} />
      {hasJoining && <JoiningHomes state={state} />}
      <Invite action={inviting} address={address} isOpen={isAlone} onCreated={show} />
      <Handover state={state} place={place} />
      {agent !== null && <Readings {...agent} />}
      {agent !== null && <Ledger {...agent} />}
      <Homes state={state} place={place} homes={homes} />
      <Admission action={admitting} newcomers={newcomers} />
      {agent?.hasPrices !== false && <LinkRow href="#/prices" text={t.change.title} />}
      <MoreLinks />
    </>
  );
}

function MoreLinks(): VNode {
  return (
    <p class="buttons">
      <LinkButton href="#/admin" text={texts.complete.admin} />
      <LinkButton href="#/settings" text={texts.complete.settings} />
    </p>
  );
}

function RefusedNotice(): VNode {
  return (
    <Notice title={t.change.refused}>
      <LinkRow href="#/changes" text={t.change.list} />
    </Notice>
  );
}

function ClockNotice(): VNode {
  return (
    <Notice title={t.clock.unset} text={t.settled.clock}>
      <LinkRow href="#/gateway" text={t.clock.title} />
    </Notice>
  );
}

function Handover({ state: { ownerCode }, place }: Props): VNode {
  return (
    <section>
      <h2>{t.settled.household}</h2>
      <p class="quiet">{t.settled.sheetText}</p>
      <p class="buttons">
        <LinkButton kind="main" href="#/gateway" text={t.sheet.title} />
        <LinkButton href={ownerCode === null ? "#/now" : `#/start/${ownerCode}`} text={t.settled.open} />
      </p>
      <p class="warning">{t.settled.code(place.code)}</p>
      <p class="quiet">{t.settled.codeText}</p>
    </section>
  );
}

function Ledger({ height, connected, others }: AgentState): VNode {
  return (
    <section>
      <h2>{t.settled.books}</h2>
      <p role="status">{height === 0 ? t.settled.noBlock : t.settled.blocks(height)}</p>
      <p class="quiet">{t.settled.neighbours(connected, others)}</p>
    </section>
  );
}

function Readings({ meters }: AgentState): VNode {
  return (
    <section>
      <h2>{t.settled.meters}</h2>
      <ul class="rows">
        {meters.map((meter) => (
          <Reading {...meter} />
        ))}
      </ul>
    </section>
  );
}

function Reading({ role, powerW, ageSeconds }: AgentState["meters"][number]): VNode {
  // Generation is measured as export, which is negative.
  const shown = powerW === null ? null : powerText(role === "generation" ? -powerW : powerW);
  return (
    <li>
      <span>
        {t.roles[role as keyof typeof t.roles] ?? role}
        {ageSeconds !== null && <small>{t.settled.reading(t.age(ageSeconds))}</small>}
      </span>
      {ageSeconds === null && <span class="quiet">{t.settled.neverRead}</span>}
      {ageSeconds !== null && shown !== null && <b>{`${shown.value} ${shown.unit}`}</b>}
    </li>
  );
}

function Homes({ state, place, homes }: Props & { readonly homes: readonly string[] }): VNode {
  const { neighbours, displayNames } = state;
  const noteOf = (name: string) => {
    const hasGenesis = neighbours.find((one) => one.name === name)?.hasGenesis;
    return hasGenesis === false ? t.settled.hasNot : hasGenesis && t.settled.has;
  };
  return (
    <section>
      <h2>{t.settled.homes}</h2>
      <ul class="rows">
        {homes.map((name) => (
          <li>
            <bdi>{shownName(name, displayNames)}</bdi>
            <span class="quiet">{name === place.name ? t.settled.you : noteOf(name)}</span>
          </li>
        ))}
      </ul>
      {neighbours.some(({ hasGenesis }) => hasGenesis === false) && (
        <p class="quiet">{t.settled.hasNotText}</p>
      )}
    </section>
  );
}
