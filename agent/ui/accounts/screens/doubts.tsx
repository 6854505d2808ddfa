/** The doubts for which bills wait, and the forms that decide them. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { Doubt } from "../../../api/printed/doubts.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { ChangeRequest } from "../../../web/accounts/accountsRequests.ts";
import { useAdminKey } from "../../adminKey/useAdminKey.tsx";
import { Checkbox, Field, type Option, Select, useFields } from "../../shared/fields.tsx";
import { kwh } from "../../shared/format.ts";
import { Actions, type OpenReview } from "../actions.ts";
import { ChangeForm } from "../forms.tsx";
import { accountText, money, t, timeText } from "../messages.ts";

type Choice = Extract<ChangeRequest, { kind: "decision" }>["choice"];
type Props = { readonly open: OpenReview<"bills">; onDone(): unknown };

/** A community's doubt can concern hundreds of members, so a longer list is folded. */
const MAX_UNFOLDED = 5;

export function Doubts(props: Props): VNode | null {
  const { doubts } = props.open.preview;
  if (doubts.length === 0) return null;
  return (
    <section>
      <h2>{t.doubts.waits(new Set(doubts.map(({ account }) => account)).size)}</h2>
      <p class="quiet">{t.doubts.lead}</p>
      {groupsOf(doubts, ({ cause }) => cause).map((same) => (
        <Cause key={same.map(({ id }) => id).join()} {...props} doubts={same} />
      ))}
    </section>
  );
}

/** Explains a cause once, and decides all of its doubts or a single one. */
function Cause({ doubts, ...props }: Props & { readonly doubts: readonly [Doubt, ...Doubt[]] }): VNode {
  const [what, advice] = t.doubts.causes[doubts[0].cause];
  const [only, setOnly] = useState("");
  const chosen = doubts.filter(({ id }) => only === "" || id === only);
  const list = (
    <ul>
      {doubts.map((doubt) => (
        <li>{doubtText(doubt)}</li>
      ))}
    </ul>
  );
  const options = doubts.map(
    ({ id, account, isSale, fromMs }): Option => [
      id,
      [accountText(account), isSale && t.doubts.sale, timeText(fromMs)].filter(Boolean).join(", "),
    ],
  );

  return (
    <section class="notice bad">
      <p>
        <strong>{what}</strong> {advice}
      </p>
      {doubts.length > MAX_UNFOLDED ? (
        <>
          <p>{totalsText(doubts)}</p>
          <details>
            <summary>{t.doubts.show(doubts.length)}</summary>
            {list}
          </details>
        </>
      ) : (
        list
      )}
      {doubts.length > 1 && (
        <div class="fields">
          <Select
            id={`doubts-${doubts[0].id}`}
            label={t.doubts.appliesTo}
            value={only}
            onChange={setOnly}
            options={[["", t.doubts.all], ...options]}
          />
        </div>
      )}
      {chosen.length > 1 && <p>{t.doubts.chooseOne}</p>}
      <DecisionForm key={only} {...props} doubts={chosen} />
    </section>
  );
}

function doubtText({ account, fromMs, toMs, wh, isSale, factor, proposedCents }: Doubt): string {
  const facts = [
    `${timeText(fromMs)} – ${timeText(toMs)}`,
    wh !== null && t.doubts.energy(kwh(wh, 1)),
    isSale && t.doubts.sale,
    factor !== undefined && t.doubts.factor(factor),
  ];
  const kind =
    proposedCents === null ? "none" : proposedCents === 0 ? "keep" : proposedCents < 0 ? "credit" : "charge";
  return `${accountText(account)}: ${facts.filter(Boolean).join(", ")}. ${t.doubts.proposals[kind](money(Math.abs(proposedCents ?? 0)))}`;
}

/** A folded list must still show how much money one decision moves. */
function totalsText(doubts: readonly Doubt[]): string {
  const proposed = doubts.flatMap(({ proposedCents }) => proposedCents ?? []);
  if (proposed.length < doubts.length) return t.doubts.proposals.none("");
  if (proposed.every((cents) => cents === 0)) return t.doubts.keepAll;

  const total = (sign: number) => money(proposed.reduce((sum, cents) => sum + Math.max(0, sign * cents), 0));
  return t.doubts.totals(total(-1), total(1));
}

function DecisionForm({ open, onDone, doubts }: Props & { readonly doubts: readonly Doubt[] }): VNode {
  const actions = useContext(Actions);
  const ids = doubts.map(({ id }) => id);
  const password = useAdminKey(`password-${ids[0]}`, "password");
  const choices = choicesFor(doubts);
  const options = choices.map((one): Option => [one, t.doubts.choices[one]]);

  // Without a proposal nothing is preselected, because keeping the bill can waive all of its energy.
  const hasProposal = choices.includes("accept");
  const { values, bind } = useFields({ choice: hasProposal ? "accept" : "", amount: "" });
  const [isAlways, setAlways] = useState(false);

  const choice = values.choice as Choice;
  const isTyped = choice === "credit" || choice === "charge";
  const { kind: _, ...run } = open.change;
  const decide = () =>
    actions.make(
      open,
      { kind: "decision", ...run, ids, choice, amount: values.amount, isAlways: isAlways && !isTyped },
      password,
      { done: t.doubts.done, onDone },
    );

  return (
    <ChangeForm submitText={values.choice !== "" && t.doubts.decide} onSubmit={decide}>
      <div class="fields">
        <Select
          {...bind("choice")}
          id={`choice-${ids[0]}`}
          label={t.doubts.decision}
          options={hasProposal ? options : [["", t.choose], ...options]}
        />
        {isTyped && (
          <Field {...bind("amount")} id={`amount-${ids[0]}`} label={t.doubts.amount} inputmode="decimal" />
        )}
      </div>
      <div>
        {isTyped ? (
          password.fields
        ) : (
          <Checkbox label={t.doubts.always} isChecked={isAlways} onChange={setAlways} />
        )}
      </div>
    </ChangeForm>
  );
}

function choicesFor(doubts: readonly Doubt[]): readonly Choice[] {
  return [
    ...(doubts.every(({ proposedCents }) => proposedCents !== null) ? (["accept"] as const) : []),
    ...(doubts.some(({ proposedCents }) => proposedCents !== 0) ? (["keep"] as const) : []),
    ...(doubts.length === 1 ? (["credit", "charge"] as const) : []),
  ];
}
