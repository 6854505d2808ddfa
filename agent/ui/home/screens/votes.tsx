/**
 * The Votes screen. It shows open and past proposals and the current bylaws, and has a form for a new
 * proposal.
 */

import type { ComponentChildren } from "preact";
import type { BylawsView, MotionView, ProposalView, VotesView } from "../../../api/votes.ts";
import { post } from "../../gateway.ts";
import { clock, currency, price } from "../../shared/format.ts";
import { button, choice, faultText, form, quiet } from "../../shared/formControls.tsx";
import { language } from "../../shared/locale.ts";
import { startOf } from "../calendar.ts";
import { columns, lead, section, submitButton, title, typedField } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type Live } from "../live.ts";
import { shortDay, t } from "../messages.ts";
import { ask } from "../queries.ts";
import type { VoteTexts } from "../texts/enVotes.ts";
import { change, rights, view } from "../view.ts";

const VOTES = "/api/v1/votes";
const COINS = /^-?\d{1,6}([.,]\d{1,6})?$/;

let messages: VoteTexts;
/**
 * Counts the votes and proposals submitted from this page. It is part of the URL, so each one refreshes the
 * list.
 */
let said = 0;

/** Loads the screen's texts in the user's language and returns its render function. */
export async function loadVotes(): Promise<(live: Live) => ComponentChildren> {
  messages =
    language === "de"
      ? (await import("../texts/deVotes.ts")).deVotes
      : (await import("../texts/enVotes.ts")).enVotes;
  return votes;
}

function votes(live: Live): ComponentChildren {
  const { value } = ask<VotesView>(live, `${VOTES}?${said}`, VOTES);
  if (value === null) return [title(t.votes.title), quiet(t.busy)];
  const { needed, households, open, waiting, decided, critical, bylaws } = value;
  const rules = bylaws.map((one) =>
    item(bylawsText(one.bylaws) || messages.values.policy, messages.from(instant(live, one.from))),
  );
  return [
    title(t.votes.title),
    lead(messages.lead(needed, households.length)),
    // The container is always present. Otherwise the field below would lose focus when the error disappears.
    <div>{view.fault !== null && faultText(view.fault)}</div>,
    columns(
      [
        listed(messages.open, [
          ...open.map((one) => proposal(live, one)),
          ...waiting.map((one) => item(motionText(one), messages.waits)),
        ]),
        rights.right === "change" ? (
          proposing(value)
        ) : (
          <a class="button main" href="#/sign-in">
            {laterTexts.data.signIn}
          </a>
        ),
      ],
      [
        listed(messages.rules, [
          ...rules,
          ...critical.map((name) => item(`${messages.kinds.critical}: ${homeName(name)}`, "")),
        ]),
        listed(
          messages.decided,
          decided.map((one) =>
            item(
              motionText(one.motion),
              `${messages.outcomes[one.outcome]} ${messages.count(one.yes, one.no, one.needed)}`,
            ),
          ),
        ),
      ],
    ),
  ];
}

function proposal(
  live: Live,
  { number, proposer, motion, ends, yes, no, needed, own }: ProposalView,
): ComponentChildren {
  const cast = (answer: "yes" | "no") =>
    button(messages[answer], () => void say("vote", { number, isYes: answer === "yes" }));
  return item(
    motionText(motion),
    `${messages.by(proposer ? homeName(proposer) : "GridAdmin", instant(live, ends))} ${messages.count(yes.length, no.length, needed)}`,
    motion.enrolment && [quiet(messages.compare), <code>{motion.enrolment.address}</code>],
    own === null ? (
      rights.right === "change" && (
        <p class="buttons">
          {cast("yes")}
          {cast("no")}
        </p>
      )
    ) : (
      <p>{messages.yours[own]}</p>
    ),
  );
}

function proposing(council: VotesView): ComponentChildren {
  const { what = "pricing" } = view.typed;
  const options = proposable(council);
  const offered = options[what as keyof typeof options];
  const value = view.typed.value ?? offered?.[0] ?? "";
  const isBylaw = what in messages.bylaws;
  const send = () => {
    if (offered === null && !COINS.test(value.trim())) return change({ fault: messages.number });
    const wanted = offered === null ? `${Math.round(Number(value.replace(",", ".")) * 1e6)}` : value;
    void say(
      "proposal",
      isBylaw ? { kind: "bylaws", bylaws: { [what]: wanted } } : { kind: what, member: value },
    );
  };
  return section(
    messages.propose,
    form(
      send,
      choice(
        "what",
        messages.what,
        Object.keys(options).map((one) => [one, labelFor(one)]),
        what,
        (chosen) => change({ typed: { what: chosen } }),
      ),
      offered === null
        ? typedField({ id: "value", label: `${labelFor(what)} (${currency.value ?? t.coins})` })
        : choice(
            "value",
            labelFor(what),
            offered.map((one) => [one, isBylaw ? labelFor(one) : homeName(one)]),
            value,
            (chosen) => change({ typed: { what, value: chosen } }),
          ),
      quiet(messages.proposeText),
      submitButton(messages.propose),
    ),
  );
}

/** Returns what can be proposed, with the options for each. Null means that the user enters an amount. */
function proposable({ households, critical }: VotesView) {
  return {
    pricing: ["auction", "schedule"],
    split: ["equal", "pro-rata"],
    price: null,
    fee: null,
    credit: null,
    critical: households,
    ordinary: critical,
    revoke: households,
    stop: households,
  };
}

async function say(endpoint: string, asked: object): Promise<void> {
  if (view.isBusy) return;
  change({ isBusy: true, fault: null });
  const answer = await post(`/api/v1/${endpoint}`, asked);
  said += 1;
  scrollTo(0, 0);
  if (answer.kind === "done") return change();
  const code = answer.kind === "refused" ? answer.refusal.code : null;
  change({
    isBusy: false,
    fault: code === null ? t.notices.lost : (messages.refusals[code] ?? t.refused(code)),
  });
}

function motionText({ kind, what, member, enrolment, bylaws, constitution }: MotionView): string {
  if (bylaws !== null) return bylawsText(bylaws);
  if (constitution !== null) return messages.share(constitution.share.join("/"), constitution.period);
  if (!(kind in messages.kinds)) return what;
  return `${labelFor(kind)}: ${member === null ? enrolment?.name : homeName(member)}`;
}

function bylawsText(bylaws: BylawsView): string {
  return Object.entries(bylaws)
    .map(
      ([name, value]) =>
        `${labelFor(name)}: ${value && /\d/.test(value) ? price(value) : labelFor(value ?? "policy")}`,
    )
    .join("; ");
}

function labelFor(name: string): string {
  const all: Readonly<Record<string, string>> = { ...messages.bylaws, ...messages.kinds, ...messages.values };
  return all[name] ?? name;
}

function instant({ street }: Live, interval: number): string {
  return `${shortDay(startOf(street, interval))}, ${clock(startOf(street, interval))}`;
}

function listed(heading: string, items: readonly ComponentChildren[]): ComponentChildren {
  return items.length > 0 && section(heading, <ul class="rows">{items}</ul>);
}

function item(name: string, text: string, ...more: readonly ComponentChildren[]): ComponentChildren {
  return (
    <li key={name}>
      <div>
        <b>{name}</b>
        {quiet(text)}
        {more}
      </div>
    </li>
  );
}
