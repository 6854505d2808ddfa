/** The checklist on which one household moves out of a home, and the next one moves in. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { shownName } from "../../core/membership/displayName.ts";
import type { HomeChange } from "../../web/admin/adminRequests.ts";
import type { HomeReview, MoveView } from "../../web/admin/adminViews.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { Button, Form, FormFault, LinkButton, Submit } from "../shared/form.tsx";
import { texts } from "./messages.ts";
import { moveInSteps, moveOutSteps, type Step } from "./moveSteps.ts";
import { soleRoleText } from "./soleRoleText.ts";
import { toleranceText } from "./toleranceText.ts";
import { useSigning } from "./useSigning.tsx";

type Change = Extract<HomeChange, { kind: "move-out" }>;
type Review = Extract<HomeReview, { kind: "move-out" }>;

const { move } = texts;

export function Move(props: PageData<MoveView>): VNode {
  const { value } = props;
  const { action, open, review, form, close } = useSigning<Change, Review>("admin", props);
  const name = shownName(value.home.name, value.displayNames);
  const account = value.home.account ?? "";
  /** The hash of the review whose losses the administrator has accepted. */
  const [accepted, accept] = useState("");
  if (open !== null && open.soleRoles.length > 0 && accepted !== open.hash)
    return <Losses roles={open.soleRoles} onBack={close} onAccept={() => accept(open.hash)} />;
  if (open !== null) {
    const tolerance = open.lowerTolerance;
    const warnings = [
      value.gaps === "open" && move.unsettled,
      tolerance !== null && toleranceText(tolerance),
    ].filter((text) => text !== false);
    return form(
      open,
      <>
        <Title text={move.reviewTitle} />
        <p class="lead">{move.stops(name)}</p>
        {warnings.map((text) => (
          <p class="notice caution">{text}</p>
        ))}
      </>,
    );
  }
  const sign = (
    <Form action={action} onSubmit={() => review({ kind: "move-out", account })}>
      <FormFault />
      <Submit>{move.review}</Submit>
    </Form>
  );
  return (
    <>
      <Title text={move.titleOf(name)} />
      <p class="quiet">{move.lead(account)}</p>
      <Checklist title={move.out} steps={moveOutSteps(value)} sign={sign} />
      <Checklist title={move.in} steps={moveInSteps(value)} />
      {value.books.kind === "here" && value.successor?.account && (
        <p>
          {move.otherDay} <a href={`#/accounts/moved-in/${value.successor.account}`}>{move.enterDay}</a>
        </p>
      )}
    </>
  );
}

/** Names what only this home provides, and asks for a confirmation before the form that signs. */
function Losses(props: { readonly roles: Review["soleRoles"]; onBack(): void; onAccept(): void }): VNode {
  return (
    <>
      <Title text={soleRoleText.title} />
      {props.roles.map((role) => (
        <p key={role} class="notice caution">
          {soleRoleText[role]}
        </p>
      ))}
      <p class="buttons">
        <Button onClick={props.onBack}>{t.back}</Button>
        <Button onClick={props.onAccept}>{soleRoleText.anyway}</Button>
      </p>
    </>
  );
}

function Checklist(props: {
  readonly title: string;
  readonly steps: readonly Step[];
  readonly sign?: VNode;
}): VNode {
  return (
    <section>
      <h2>{props.title}</h2>
      <ol class="checklist">
        {props.steps.map(({ id, state, text, link }) => (
          <li key={id} class={state}>
            <h3>
              {move.steps[id]}
              <span class="unseen">{` (${move.states[state]})`}</span>
            </h3>
            {text && <p class="quiet">{text}</p>}
            {link && (
              <p>
                <LinkButton href={link[0]} text={link[1]} />
              </p>
            )}
            {id === "sign" && state === "open" && props.sign}
          </li>
        ))}
      </ol>
    </section>
  );
}
