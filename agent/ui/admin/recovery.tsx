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
type Reviewing = Pick<Page, "value"> & {
  readonly isUnderWay: boolean;
  review(step: RecoveryStep): Promise<GatewayFault | null>;
};

const { recovery } = texts;
const OPEN_STAGES = ["confirming", "renouncing", "signable"];
const CONFIRMED = ["confirmed", "reported"];

export function Recovery(page: Page): VNode {
  const { value } = page;
  const { open, review, form } = useSigning<RecoveryStep, StepReview>("admin/recovery", page);
  if (open !== null) return form(open, <ReviewText {...open} value={value} />);

  const { stage, self, homes, standsStill, wasRecovered, coordinator } = value;
  if (stage === "lost") return <DeclaredLost />;

  const own = homes.find(({ name }) => name === self);
  const isOpen = OPEN_STAGES.includes(stage);
  const isSigned = stage === "offered" || stage === "entering";
  const isUnderWay = isOpen || isSigned || stage === "paused" || stage === "insufficient";
  const isNeeded = standsStill || homes.some(({ hasRenounced }) => hasRenounced);
  if (!isUnderWay && !isNeeded) return <Settling wasRecovered={wasRecovered} />;

  const lost = homes.filter(({ isLost }) => isLost).map(({ name }) => name);
  return (
    <>
      <Title text={recovery.title} />
      <p class="lead" role="status">
        {isUnderWay || standsStill
          ? recovery.stages[stage](namesText(value, coordinator === null ? [] : [coordinator]))
          : recovery.leftOut}
      </p>
      {isUnderWay && <Consequences value={value} lost={lost} isSigned={isSigned} />}
      {!isSigned && <SummaryList rows={homes.map((home) => homeRow(value, home, isUnderWay))} />}
      {(stage === "offered" || (isOpen && own?.state === "ready")) && <Confirm key={value.id} {...page} />}
      {(isOpen || stage === "insufficient") && own?.state === "unable" && (
        <Notice title={recovery.unable} text={recovery.unableText} />
      )}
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
      </p>
    </>
  );
}

function DeclaredLost(): VNode {
  return (
    <>
      <Title text={recovery.title} />
      <p class="lead" role="status">
        {recovery.stages.lost("")}
      </p>
      <p>{recovery.lostText}</p>
    </>
  );
}

function Consequences(
  props: Pick<Page, "value"> & Pick<StepReview, "lost"> & { readonly isSigned?: boolean },
): VNode {
  const { value, lost, isSigned } = props;
  const lostTitle = isSigned ? recovery.wasLost : recovery.lost;
  return (
    <>
      <Notice
        title={lost.length > 0 ? lostTitle(namesText(value, lost)) : recovery.nobodyLost}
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

function AdminSteps({ value, review, isUnderWay }: Reviewing): VNode {
  const { stage, self, coordinator } = value;
  const action = useAction();
  const step = (kind: "complete" | "withdraw") => () => action.run(() => review({ kind }));
  const form = <RequestForm value={value} review={review} isUnderWay={isUnderWay} />;
  return (
    <section>
      <h2>{recovery.forAdmin}</h2>
      <p class="buttons">
        {stage === "signable" && coordinator === self && (
          <Button kind="main" onClick={step("complete")}>
            {recovery.steps.complete}
          </Button>
        )}
        {(stage === "confirming" || stage === "paused" || stage === "insufficient") && (
          <Button onClick={step("withdraw")}>{recovery.steps.withdraw}</Button>
        )}
      </p>
      <FormFault action={action} />
      {isUnderWay ? (
        <details open={stage === "insufficient"}>
          <summary>{recovery.replace}</summary>
          {form}
        </details>
      ) : (
        form
      )}
    </section>
  );
}

function RequestForm({ value, review, isUnderWay }: Reviewing): VNode {
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const voters = value.homes.filter(({ name, isVoter }) => isVoter && name !== value.self);
  const offline = voters.filter(({ isOnline }) => !isOnline);
  const silent = voters.filter(({ isOnline, state }) => isUnderWay && isOnline && !CONFIRMED.includes(state));

  // A tick is stored with its question, so that it does not declare a home gone whose gateway goes offline later.
  const tickedOf = (homes: readonly Home[], question: string) =>
    homes.map(({ name }) => name).filter((name) => ticked.includes(`${question} ${name}`));
  const boxes = (homes: readonly Home[], question: "isGone" | "isSilent") =>
    homes.map(({ name }) => {
      const key = `${question} ${name}`;
      return (
        <Checkbox
          key={key}
          label={recovery[question](namesText(value, [name]))}
          isChecked={ticked.includes(key)}
          onChange={(isOn) => setTicked(isOn ? [...ticked, key] : ticked.filter((one) => one !== key))}
        />
      );
    });
  const submit = () =>
    review({ kind: "request", gone: tickedOf(offline, "isGone"), without: tickedOf(silent, "isSilent") });
  return (
    <Form onSubmit={submit}>
      <p>{recovery.requestText}</p>
      {boxes(offline, "isGone")}
      {silent.length > 0 && <p>{recovery.silentText}</p>}
      {boxes(silent, "isSilent")}
      <FormFault />
      <Submit kind="plain">{recovery.review}</Submit>
    </Form>
  );
}

function ReviewText(props: StepReview & Pick<Page, "value"> & { readonly change: RecoveryStep }): VNode {
  const { value, change, lost, kept, refused, late } = props;
  const hasBegun = value.homes.some(({ hasRenounced }) => hasRenounced);
  return (
    <>
      <Title text={recovery.steps[change.kind]} />
      <p class="lead">{recovery.reviews[change.kind]}</p>
      {change.kind !== "withdraw" && <Consequences value={value} lost={lost} />}
      {change.kind === "withdraw" && hasBegun && <p class="warning">{recovery.leftOut}</p>}
      {kept.length > 0 && <p>{recovery.kept(namesText(value, kept))}</p>}
      {kept.length > 0 && lost.length > 0 && <p>{recovery.choose}</p>}
      {late.length > 0 && <Notice title={recovery.late(namesText(value, late))} text={recovery.lateText} />}
      {refused.length > 0 && <p class="warning">{recovery.refused(namesText(value, refused))}</p>}
    </>
  );
}

function homeRow(view: RecoveryPageView, home: Home, isUnderWay: boolean): SummaryRow {
  const { name, isVoter, isOnline, isLost, isSound, hasRenounced, state } = home;
  const { homes } = recovery;
  const answer = isUnderWay && (isOnline || state !== "unanswered") && homes[state];
  const lines = [
    isOnline ? homes.online : homes.offline,
    isUnderWay && isLost ? homes.lost : answer,
    !isUnderWay && hasRenounced && homes.renounced,
    isVoter ? !isSound && homes.unsound : homes.noVote,
  ];
  const label = namesText(view, [name]) + (name === view.self ? ` · ${texts.homes.self}` : "");
  return [label, lines.filter((line) => line !== false)];
}

function namesText({ displayNames }: RecoveryPageView, names: readonly string[]): string {
  return new Intl.ListFormat(locale).format(names.map((name) => isolateName(shownName(name, displayNames))));
}
