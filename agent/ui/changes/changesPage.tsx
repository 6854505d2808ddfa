/** The page at `#/changes`, which lists the signed changes, and dismisses refused ones or signs them again. */

import type { ComponentChildren } from "preact";
import type { ChangeList, ListedChange, SigningReview } from "../../web/changes/changeViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { act, askHousehold } from "../gateway.ts";
import { t } from "../messages.ts";
import { change, faultOf, isSignedIn, keyFor, load, start, state, whileBusy } from "../prices/changeState.ts";
import { focusFault } from "../prices/priceFields.tsx";
import { drawPage, generalFault, keyFields, signInScreen, title } from "../prices/signingParts.tsx";
import { button, form, quiet } from "../shared/formControls.tsx";
import { locale } from "../shared/locale.ts";
import { contentRows, type Street, texts } from "./contentRows.tsx";

/** Changes of one kind and one day that have the same state and reason. */
type Group = readonly [ListedChange, ...ListedChange[]];

const SECTIONS = ["refused", "doubled", "waiting", "applied", "closed"] as const;

let list: ChangeList | null = null;
let review: SigningReview | null = null;
let outcome = "";

/** Starts the page. */
export function openChanges(rights: OwnerState): void {
  document.title = `${t.change.list} · edso`;
  start(rights, () => drawPage(texts.unavailable, screen()), refresh);
}

function screen(): ComponentChildren {
  if (!isSignedIn(state)) return signInScreen(t.change.list, texts.signIn);
  if (list === null) return [title(t.change.list), state.problem === null && quiet(t.busy)];
  const street = { ...list, isSite: state.rights?.isSite === true };
  if (review !== null) return reviewScreen(review, street);
  const sections = SECTIONS.map((name) => {
    const groups = groupsOf(street.changes.filter((one) => sectionOf(one) === name));
    const cards = (name === "waiting" ? groups : groups.reverse()).map((group) => card(group, street));
    return (
      <div>
        {cards.length > 0 && (
          <section>
            <h2>{texts.sections[name]}</h2>
            {cards}
          </section>
        )}
      </div>
    );
  });
  return [
    title(t.change.list),
    quiet(list.changes.length === 0 ? texts.none : texts.lead),
    quiet(state.rights?.right === "change" ? "" : texts.forInstallers),
    <p role="status" class={outcome !== "" ? "right" : undefined}>
      {outcome}
    </p>,
    generalFault(),
    sections,
  ];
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

function card(group: Group, street: Street): ComponentChildren {
  const [first, last = first] = [group[0], group.at(-1)];
  const { id, kind, acceptedAt, expectedAt, height, canSignAgain } = first;
  const [ids, isOpen] = [group.map((one) => one.id), ["refused", "doubled"].includes(sectionOf(first))];
  const actions = (chosen: readonly string[], look: "plain" | "link") =>
    (canSignAgain || isOpen) && (
      <p class="buttons">
        {canSignAgain && button(texts.review(chosen.length), () => perform(() => plan(chosen)), look)}
        {isOpen && button(texts.dismiss(chosen.length), () => perform(() => dismiss(chosen)), look)}
      </p>
    );
  return (
    <div class={isOpen ? "notice change caution" : "notice change"} key={id}>
      <h3>{texts.kinds[kind] ?? texts.other}</h3>
      <small>{texts.accepted(timeText(acceptedAt))}</small>
      {expectedAt !== null && (
        <p>{texts.expected(timeText(expectedAt), timeText(last.expectedAt ?? expectedAt))}</p>
      )}
      {first.state === "applied" && height !== null && <p>{texts.applied(height, last.height ?? height)}</p>}
      {reason(first)}
      {contentRows(group, street, (one) => group.length > 1 && actions([one.id], "link"))}
      {actions(ids, "plain")}
    </div>
  );
}

/** Renders the reason and the next step. A rare code has only the agent's English text. */
function reason({
  state,
  code,
  why,
  next,
  canSignAgain,
  isSignedAgain,
  isSeen,
}: ListedChange): ComponentChildren {
  if (code === null) return null;
  const known = texts.reasons[code];
  const needsStep = known !== undefined && state === "refused" && code !== "CHANGE_OUTCOME_UNKNOWN";
  const repeated = texts.next[isSeen ? "done" : "none"];
  const step = isSignedAgain ? repeated : needsStep && texts.next[canSignAgain ? "sign" : "repeat"];
  return [
    known === undefined ? <p lang="en">{`${code}: ${why}; ${next}.`}</p> : <p>{known}</p>,
    step && (
      <p>
        <b>{step}</b>
      </p>
    ),
  ];
}

function reviewScreen(shown: SigningReview, street: Street): ComponentChildren {
  return form(
    () => void whileBusy(() => sign(shown)).then(() => focusFault(state.fault)),
    title(texts.reviewTitle),
    <p class="lead">{shown.contents.some(({ prices }) => prices) ? texts.replaces : texts.once}</p>,
    <div class="change">{contentRows(shown.contents, { ...street, hasAllTerms: true })}</div>,
    keyFields(street.isSite, () => closeReview("")),
  );
}

function timeText(time: string): string {
  return new Date(time).toLocaleString(locale, { dateStyle: "medium", timeStyle: "short" });
}

function refresh(): Promise<void> {
  return load(
    () => askHousehold<ChangeList>("/page/v1/changes"),
    (loaded) => {
      list = loaded;
    },
  );
}

/** Runs an action of the list. Its button disappears, so the focus moves to the heading, above the outcome. */
function perform(action: () => Promise<void>): void {
  outcome = "";
  void whileBusy(action).then(() => document.querySelector("h1")?.focus());
}

async function dismiss(ids: readonly string[]): Promise<void> {
  const answer = await act("changes/dismiss", { ids });
  if (answer.kind === "done") outcome = texts.dismissed;
  else change({ fault: faultOf(answer) });
  await refresh();
}

async function plan(ids: readonly string[]): Promise<void> {
  const answer = await act<SigningReview>("changes/review", { ids });
  review = answer.kind === "done" ? answer.value : null;
  if (answer.kind !== "done") change({ keyFile: null, secrets: {}, fault: faultOf(answer) });
}

async function sign({ ids, hash }: SigningReview): Promise<void> {
  const key = await keyFor(hash);
  if (key === null) return;
  const answer = await act("changes/sign", { ids, hash, ...key });
  await refresh();
  // The gateway may have signed even though its answer was lost.
  const isSigned =
    answer.kind === "lost" &&
    ids.every((id) => list?.changes.some((one) => one.id === id && one.isSignedAgain && one.isSeen));
  if (answer.kind === "done" || isSigned) return closeReview(texts.signed);
  if (answer.kind === "refused" && answer.refusal.code === "PAGE_REVIEW_OUTDATED") await plan(ids);
  change({ fault: state.fault ?? faultOf(answer) });
}

function closeReview(text: string): void {
  [review, outcome] = [null, text];
  change({ keyFile: null, secrets: {}, fault: null });
}
