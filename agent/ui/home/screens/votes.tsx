/**
 * The Votes screen. It shows open and past proposals and the current bylaws, and has a form for a new
 * proposal.
 */

import { signal } from "@preact/signals";
import { type FunctionComponent, toChildArray, type VNode } from "preact";
import { useState } from "preact/hooks";
import type { BylawsView, MotionView, ProposalView, VotesView } from "../../../api/votes.ts";
import { readBareAmount } from "../../../input/writtenAmount.ts";
import { right } from "../../frame/session.ts";
import { post } from "../../gateway.ts";
import { type Action, type Fault, useAction } from "../../shared/action.ts";
import { Field, type Option, Select, useFields } from "../../shared/fields.tsx";
import { Button, type Children, Form, FormFault, LinkButton, Submit } from "../../shared/form.tsx";
import { clock, currency, price } from "../../shared/format.ts";
import { translated } from "../../shared/translated.ts";
import { startOf } from "../calendar.ts";
import { Item, Section, Title } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type Live, type LiveProps } from "../live.ts";
import { shortDay, t } from "../messages.ts";
import { faultOf } from "../owner.ts";
import { useLedger } from "../queries.ts";
import type { VoteTexts } from "../texts/enVotes.ts";

const VOTES = "/api/v1/votes";

let messages: VoteTexts;
/** Counts the votes and proposals from this page. It is part of the URL, so each one refreshes the list. */
const sent = signal(0);

/** Loads the screen's texts in the user's language, and returns the screen. */
export async function loadVotes(): Promise<FunctionComponent<LiveProps>> {
  messages = await translated({
    en: async () => (await import("../texts/enVotes.ts")).enVotes,
    de: async () => (await import("../texts/deVotes.ts")).deVotes,
  })();
  return VotesForOwner;
}

/** The screen shows how each neighbour has voted, which a guest may not read. */
function VotesForOwner({ live }: LiveProps): VNode {
  if (right.value === "change") return <Votes live={live} />;
  return (
    <>
      <Title>{t.votes.title}</Title>
      <LinkButton kind="main" href="#/sign-in" text={laterTexts.data.signIn} />
    </>
  );
}

function Votes({ live }: LiveProps): VNode {
  const votes = useLedger<VotesView>(live, `${VOTES}?${sent.value}`, VOTES).value;
  const action = useAction();
  if (votes === null)
    return (
      <>
        <Title>{t.votes.title}</Title>
        <p class="quiet">{t.busy}</p>
      </>
    );
  return (
    <>
      <Title>{t.votes.title}</Title>
      <p class="lead">{messages.lead(votes.needed, votes.households.length)}</p>
      <FormFault action={action} />
      <div class="columns">
        <div class="stack">
          <List title={messages.open}>
            {votes.open.map((one) => (
              <Proposal key={one.number} {...one} live={live} action={action} />
            ))}
            {votes.waiting.map((one) => (
              <Item name={motionText(one)} text={messages.waits} />
            ))}
          </List>
          <NewProposal votes={votes} action={action} />
        </div>
        <Decisions {...votes} live={live} />
      </div>
    </>
  );
}

function Decisions({ live, bylaws, critical, decided }: LiveProps & VotesView): VNode {
  return (
    <div class="stack">
      <List title={messages.rules}>
        {bylaws.map((one) => (
          <Item
            name={bylawsText(one.bylaws) || messages.values.policy}
            text={messages.from(instant(live, one.from))}
          />
        ))}
        {critical.map((name) => (
          <Item name={`${messages.kinds.critical}: ${homeName(name)}`} />
        ))}
      </List>
      <List title={messages.decided}>
        {decided.map(({ motion, outcome, yes, no, needed }) => (
          <Item
            name={motionText(motion)}
            text={`${messages.outcomes[outcome]} ${messages.count(yes, no, needed)}`}
          />
        ))}
      </List>
    </div>
  );
}

function Proposal(props: LiveProps & ProposalView & { readonly action: Action }): VNode {
  const { live, action, number, proposer, motion, ends, yes, no, needed, own } = props;
  const by = messages.by(proposer ? homeName(proposer) : messages.administrator, instant(live, ends));
  const cast = (isYes: boolean) => action.run(() => send("vote", { number, isYes }));
  return (
    <Item name={motionText(motion)} text={`${by} ${messages.count(yes.length, no.length, needed)}`}>
      {motion.enrolment && <p class="quiet">{messages.compare}</p>}
      {motion.enrolment && <code>{motion.enrolment.address}</code>}
      {own !== null && <p>{messages.yours[own]}</p>}
      {own === null && (
        <p class="buttons">
          <Button onClick={() => cast(true)}>{messages.yes}</Button>
          <Button onClick={() => cast(false)}>{messages.no}</Button>
        </p>
      )}
    </Item>
  );
}

function NewProposal({ votes, action }: Readonly<{ votes: VotesView; action: Action }>): VNode {
  const [what, setWhat] = useState("pricing");
  const subjects = proposable(votes);
  const offered = subjects[what as keyof typeof subjects];
  const fields = useFields({ value: offered?.[0] ?? "" });
  const isBylaw = what in messages.bylaws;
  const choose = (subject: string) => {
    setWhat(subject);
    fields.reset();
  };
  const propose = async () => {
    const { value } = fields.values;
    const wanted = offered === null ? readBareAmount(value.trim())?.toString() : value;
    if (wanted === undefined) return { text: messages.number };
    const motion = isBylaw ? { kind: "bylaws", bylaws: { [what]: wanted } } : { kind: what, member: value };
    const fault = await send("proposal", motion);
    if (fault === null) choose("pricing");
    return fault;
  };
  const kinds = Object.keys(subjects).map((one): Option => [one, labelFor(one)]);
  const options = offered?.map((one): Option => [one, isBylaw ? labelFor(one) : homeName(one)]);
  return (
    <Section title={messages.propose}>
      <Form action={action} onSubmit={propose}>
        <Select id="what" label={messages.what} options={kinds} value={what} onChange={choose} />
        {options === undefined ? (
          <Field {...fields.bind("value")} label={`${labelFor(what)} (${currency.value ?? t.coins})`} />
        ) : (
          <Select {...fields.bind("value")} label={labelFor(what)} options={options} />
        )}
        <p class="quiet">{messages.proposeText}</p>
        <Submit>{messages.propose}</Submit>
      </Form>
    </Section>
  );
}

/** A section that is left out if it has no items. */
function List({ title, children }: Children & { readonly title: string }): VNode | null {
  if (toChildArray(children).length === 0) return null;
  return (
    <Section title={title}>
      <ul class="rows">{children}</ul>
    </Section>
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

async function send(endpoint: "vote" | "proposal", body: object): Promise<Fault | null> {
  const answer = await post(`/api/v1/${endpoint}`, body);
  sent.value += 1;
  scrollTo(0, 0);
  return faultOf(answer, messages.refusals);
}

function motionText({ kind, member, enrolment, bylaws, constitution }: MotionView): string {
  if (bylaws !== null) return bylawsText(bylaws);
  if (constitution !== null) return messages.share(constitution.share.join("/"), constitution.period);
  const name = member === null ? enrolment?.name : homeName(member);
  return name === undefined ? labelFor(kind) : `${labelFor(kind)}: ${name}`;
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
