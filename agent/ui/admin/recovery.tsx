/** The screen on which a street recovers from a lost quorum. The administrator and every household use it. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryStep, StepReview } from "../../app/recovery/planStep.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { RecoveryPageView } from "../../web/admin/adminViews.ts";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { SummaryList, type SummaryRow } from "../prices/priceSummary.tsx";
import type { GatewayFault } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { Checkbox, Field, useFields } from "../shared/fields.tsx";
import { Button, Form, FormFault, LinkButton, Notice, Submit } from "../shared/form.tsx";
import { isolateName } from "../shared/format.ts";
import { locale } from "../shared/locale.ts";
import { explained, texts } from "./messages.ts";
import { useSigning } from "./useSigning.tsx";

type Page = PageData<RecoveryPageView>;
type Home = RecoveryPageView["homes"][number];
type Reviewing = Pick<Page, "value"> & { review(step: RecoveryStep): Promise<GatewayFault | null> };

const { recovery } = texts;
const OPEN_STAGES = ["confirming", "renouncing", "signable"];

export function Recovery(page: Page): VNode {
  const { value } = page;
  const { open, review, form } = useSigning<RecoveryStep, StepReview>("admin/recovery", page);
  if (open !== null) return form(open, <ReviewText {...open} value={value} />);

  const { stage, self, homes, standsStill, wasRecovered, coordinator } = value;
  const own = homes.find(({ name }) => name === self);
  const isOpen = OPEN_STAGES.includes(stage);
  const isSigned = stage === "offered" || stage === "entering";
  const isUnderWay = isOpen || isSigned || stage === "paused";
  const isNeeded = standsStill || homes.some(({ hasRenounced }) => hasRenounced);
  if (!isUnderWay && !isNeeded) return <Settling wasRecovered={wasRecovered} />;

  const lost = homes.filter(({ isLost }) => isLost).map(({ name }) => name);
  return (
    <>
      <Title text={recovery.title} />
      <p class="lead" role="status">
        {recovery.stages[stage](namesText(value, coordinator === null ? [] : [coordinator]))}
      </p>
      {!isUnderWay && !standsStill && <p class="warning">{recovery.leftOut}</p>}
      {isUnderWay && <Consequences value={value} lost={lost} />}
      {!isSigned && <SummaryList rows={homes.map((home) => homeRow(value, home, isUnderWay))} />}
      {(stage === "offered" || (isOpen && own?.state === "ready")) && <Confirm key={value.id} {...page} />}
      {isOpen && own?.state === "unable" && <Notice title={recovery.unable} text={recovery.unableText} />}
      {!isSigned && <AdminSteps value={value} review={review} isUnderWay={isUnderWay} />}
    </>
  );
}

function Settling({ wasRecovered }: Pick<RecoveryPageView, "wasRecovered">): VNode {
  return (
    <>
      <Title text={recovery.title} />
      {wasRecovered && <Success>{recovery.recovered}</Success>}
      <p class="lead">{wasRecovered ? recovery.afterwards : recovery.notNeeded}</p>
      <p class="buttons">
        <LinkButton href="#/health" text={recovery.health} />
        {wasRecovered && <LinkButton href="#/backup" text={recovery.backup} />}
      </p>
    </>
  );
}

function Consequences({ value, lost }: Pick<Page, "value"> & Pick<StepReview, "lost">): VNode {
  return (
    <>
      <Notice
        title={lost.length > 0 ? recovery.lost(namesText(value, lost)) : recovery.nobodyLost}
        text={lost.length > 0 && recovery.lostText}
      />
      <p>{recovery.keeps}</p>
    </>
  );
}

/** The form is replaced with the request, so that a typed password never confirms another one. */
function Confirm({ value, send }: Page): VNode {
  const { values, bind } = useFields({ "recovery-password": "" });
  const isSigned = value.stage === "offered";
  const submit = async () => {
    const password = new Secret(values["recovery-password"]);
    return explained((await send("admin/recovery/confirm", { id: value.id, password })).fault);
  };
  return (
    <Form onSubmit={submit}>
      <h2>{recovery.confirmTitle}</h2>
      <p>{isSigned ? recovery.joinText : recovery.confirmText}</p>
      <Field {...bind("recovery-password")} type="password" label={t.change.password} />
      <FormFault />
      <Submit>{isSigned ? recovery.join : recovery.confirm}</Submit>
    </Form>
  );
}

function AdminSteps({ value, review, isUnderWay }: Reviewing & { readonly isUnderWay: boolean }): VNode {
  const { stage, self, coordinator } = value;
  const action = useAction();
  const step = (kind: "complete" | "withdraw") => () => action.run(() => review({ kind }));
  const form = <RequestForm value={value} review={review} />;
  return (
    <section>
      <h2>{recovery.forAdmin}</h2>
      <p class="buttons">
        {stage === "signable" && coordinator === self && (
          <Button kind="main" onClick={step("complete")}>
            {recovery.steps.complete}
          </Button>
        )}
        {(stage === "confirming" || stage === "paused") && (
          <Button onClick={step("withdraw")}>{recovery.steps.withdraw}</Button>
        )}
      </p>
      <FormFault action={action} />
      {isUnderWay ? (
        <details>
          <summary>{recovery.replace}</summary>
          {form}
        </details>
      ) : (
        form
      )}
    </section>
  );
}

function RequestForm({ value, review }: Reviewing): VNode {
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const offline = value.homes.filter(({ isOnline }) => !isOnline).map(({ name }) => name);
  const tick = (name: string) => (isOn: boolean) =>
    setTicked(isOn ? [...ticked, name] : ticked.filter((one) => one !== name));
  return (
    <Form onSubmit={() => review({ kind: "request", gone: offline.filter((name) => ticked.includes(name)) })}>
      <p>{recovery.requestText}</p>
      {offline.map((name) => (
        <Checkbox
          key={name}
          label={recovery.isGone(namesText(value, [name]))}
          isChecked={ticked.includes(name)}
          onChange={tick(name)}
        />
      ))}
      <FormFault />
      <Submit kind="plain">{recovery.review}</Submit>
    </Form>
  );
}

function ReviewText(props: StepReview & Pick<Page, "value"> & { readonly change: RecoveryStep }): VNode {
  const { value, change, lost, kept, refused } = props;
  const hasBegun = value.homes.some(({ hasRenounced }) => hasRenounced);
  return (
    <>
      <Title text={recovery.steps[change.kind]} />
      <p class="lead">{recovery.reviews[change.kind]}</p>
      {change.kind !== "withdraw" && <Consequences value={value} lost={lost} />}
      {change.kind === "withdraw" && hasBegun && <p class="warning">{recovery.leftOut}</p>}
      {kept.length > 0 && <p>{recovery.kept(namesText(value, kept))}</p>}
      {refused.length > 0 && <p class="warning">{recovery.refused(namesText(value, refused))}</p>}
    </>
  );
}

function homeRow(view: RecoveryPageView, home: Home, isUnderWay: boolean): SummaryRow {
  const { name, isOnline, isLost, isSound, hasRenounced, state } = home;
  const { homes } = recovery;
  const answer = isUnderWay && (isOnline || state !== "unanswered") && homes[state];
  const lines = [
    isOnline ? homes.online : homes.offline,
    isUnderWay && isLost ? homes.lost : answer,
    !isUnderWay && hasRenounced && homes.renounced,
    !isSound && homes.unsound,
  ];
  const label = namesText(view, [name]) + (name === view.self ? ` · ${texts.homes.self}` : "");
  return [label, lines.filter((line) => line !== false)];
}

function namesText({ displayNames }: RecoveryPageView, names: readonly string[]): string {
  return new Intl.ListFormat(locale).format(names.map((name) => isolateName(shownName(name, displayNames))));
}
