/** The page at `#/changes`, which lists the signed changes, and dismisses refused ones or signs them again. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ChangeList, ListedChange, SigningReview } from "../../web/changes/changeViews.ts";
import { SigningForm } from "../adminKey/signingForm.tsx";
import { act, askHousehold } from "../gateway.ts";
import { t } from "../messages.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { faultOf } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { ErrorCode } from "../shared/errorCode.tsx";
import { Button, FormFault } from "../shared/form.tsx";
import { locale } from "../shared/locale.ts";
import { ContentRows, type Street, texts } from "./contentRows.tsx";

/** Changes of one kind and one day that have the same state and reason. */
type Group = readonly [ListedChange, ...ListedChange[]];

type ListProps = {
  readonly street: Street;
  onReview(ids: readonly string[]): void;
  onDismiss(ids: readonly string[]): void;
};

const SECTIONS = ["refused", "doubled", "waiting", "applied", "closed"] as const;
const POLL_MS = 3_000;
const PAGE_TEXTS = { title: t.change.list, unavailable: texts.unavailable };

export function ChangesPage(): VNode {
  const read = () => askHousehold<ChangeList>("/page/v1/changes");
  return (
    <OwnerPage texts={PAGE_TEXTS} read={read} pauseMs={POLL_MS}>
      {(page) => <Changes {...page} />}
    </OwnerPage>
  );
}

function Changes({ value, owner, send }: PageData<ChangeList>): VNode {
  const { review, outcome, close, plan, dismiss, sign } = useDecisions(send);
  const action = useAction();
  const street = { ...value, isSite: owner.isSite === true };
  // The button disappears, so the focus moves to the heading, above the outcome.
  const run = (task: typeof plan) => (ids: readonly string[]) =>
    action.run(() => task(ids)).then(() => document.querySelector("h1")?.focus());
  if (review !== null) {
    const { ids, hash, contents } = review;
    const onSign = (key: object) => sign(ids, key);
    return (
      <SigningForm action={action} hash={hash} onSign={onSign} onBack={close}>
        <Title text={texts.reviewTitle} />
        <p class="lead">{contents.some(({ prices }) => prices) ? texts.replaces : texts.once}</p>
        <div class="change">
          <ContentRows contents={contents} street={{ ...street, hasAllTerms: true }} />
        </div>
      </SigningForm>
    );
  }
  return (
    <>
      <Title text={t.change.list} />
      <p class="quiet">{value.changes.length === 0 ? texts.none : texts.lead}</p>
      <p class="quiet">{owner.right !== "change" && texts.forInstallers}</p>
      <p role="status" class={outcome && "right"}>
        {outcome}
      </p>
      <FormFault action={action} />
      {SECTIONS.map((name) => (
        <Section key={name} name={name} street={street} onReview={run(plan)} onDismiss={run(dismiss)} />
      ))}
    </>
  );
}

/** Dismisses, reviews and signs changes. It holds the open review, and the text about the last success. */
function useDecisions(send: PageData<ChangeList>["send"]) {
  const [review, setReview] = useState<SigningReview | null>(null);
  const [outcome, setOutcome] = useState("");
  const plan = async (ids: readonly string[]) => {
    setOutcome("");
    const answer = await act<SigningReview>("changes/review", { ids });
    setReview(answer.kind === "done" ? answer.value : null);
    return faultOf(answer);
  };
  const dismiss = async (ids: readonly string[]) => {
    setOutcome("");
    const { fault } = await send("changes/dismiss", { ids });
    if (fault === null) setOutcome(texts.dismissed);
    return fault;
  };
  const sign = async (ids: readonly string[], key: object) => {
    const { fault, value } = await send("changes/sign", { ids, ...key });
    if (fault?.refusal?.code === "PAGE_REVIEW_OUTDATED") return (await plan(ids)) ?? fault;
    // The gateway may have signed even though its answer was lost.
    const signed = value?.changes.filter((one) => one.isSignedAgain && one.isSeen).map(({ id }) => id);
    if (fault !== null && (fault.refusal || !ids.every((id) => signed?.includes(id)))) return fault;
    setReview(null);
    setOutcome(texts.signed);
    return null;
  };
  return { review, outcome, plan, dismiss, sign, close: () => setReview(null) };
}

function Section({ name, ...list }: ListProps & { readonly name: (typeof SECTIONS)[number] }): VNode | null {
  const groups = groupsOf(list.street.changes.filter((one) => sectionOf(one) === name));
  if (groups.length === 0) return null;
  return (
    <section>
      <h2>{texts.sections[name]}</h2>
      {(name === "waiting" ? groups : groups.reverse()).map((group) => (
        <Card key={group[0].id} group={group} {...list} />
      ))}
    </section>
  );
}

function sectionOf({ state, code, isSeen }: ListedChange): (typeof SECTIONS)[number] {
  if (code === "CHANGE_DOUBLED" && !isSeen) return "doubled";
  return state === "refused" && isSeen ? "closed" : state;
}

function groupsOf(changes: readonly ListedChange[]): Group[] {
  const groups = new Map<string, Group>();
  for (const one of changes) {
    const day = new Date(one.acceptedAt).toDateString();
    // Each set of prices replaces the others, so each needs a decision of its own.
    const key = [one.kind, one.code, day, one.canSignAgain, one.isSignedAgain, one.prices && one.id].join();
    const before = groups.get(key);
    groups.set(key, before ? [...before, one] : [one]);
  }
  return [...groups.values()];
}

function Card({ group, street, onReview, onDismiss }: ListProps & { readonly group: Group }): VNode {
  const first = group[0];
  const last = group.at(-1) ?? first;
  const { kind, acceptedAt, expectedAt, canSignAgain } = first;
  const all = group.map((one) => one.id);
  const isOpen = ["refused", "doubled"].includes(sectionOf(first));
  const buttons = (ids: readonly string[], look: "plain" | "link") =>
    (canSignAgain || isOpen) && (
      <p class="buttons">
        {canSignAgain && (
          <Button kind={look} onClick={() => onReview(ids)}>
            {texts.review(ids.length)}
          </Button>
        )}
        {isOpen && (
          <Button kind={look} onClick={() => onDismiss(ids)}>
            {texts.dismiss(ids.length)}
          </Button>
        )}
      </p>
    );
  const rowButtons = ({ id }: ListedChange) => group.length > 1 && buttons([id], "link");
  return (
    <div class={isOpen ? "notice change caution" : "notice change"}>
      <h3>{texts.kinds[kind] ?? texts.other}</h3>
      <small>{texts.accepted(timeText(acceptedAt))}</small>
      {expectedAt && <p>{texts.expected(timeText(expectedAt), timeText(last.expectedAt ?? expectedAt))}</p>}
      <Reason {...first} />
      <ContentRows contents={group} street={street} actions={rowButtons} />
      {buttons(all, "plain")}
    </div>
  );
}

/** Shows the reason and the next step. A rare code links to the manual. */
function Reason({ state, code, why, next, canSignAgain, isSignedAgain, isSeen }: ListedChange): VNode | null {
  if (code === null) return null;
  const known = texts.reasons[code] ?? t.admission.reasons[code];
  const needsStep = known !== undefined && state === "refused" && code !== "CHANGE_OUTCOME_UNKNOWN";
  const repeated = texts.next[isSeen ? "done" : "none"];
  const step = isSignedAgain ? repeated : needsStep && texts.next[canSignAgain ? "sign" : "repeat"];
  return (
    <>
      {known === undefined ? (
        <details>
          <summary>{texts.details}</summary>
          <ErrorCode code={code} english={`${why}; ${next}.`} />
        </details>
      ) : (
        <p>{known}</p>
      )}
      {step && (
        <p>
          <b>{step}</b>
        </p>
      )}
    </>
  );
}

function timeText(time: string): string {
  return new Date(time).toLocaleString(locale, { dateStyle: "medium", timeStyle: "short" });
}
