/** The screen on which the GridAdmin upgrades the protocol version without another change. */

import type { VNode } from "preact";
import { shownName } from "../../core/membership/displayName.ts";
import type { HomeReview, HomesView } from "../../web/admin/adminViews.ts";
import { UpgradeNotice } from "../adminKey/upgradeNotice.tsx";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { Button, FormFault, LinkButton, Notice } from "../shared/form.tsx";
import { texts } from "./messages.ts";
import { useSigning } from "./useSigning.tsx";

type Review = Extract<HomeReview, { kind: "upgrade" }>;

export function UpgradeScreen(page: PageData<HomesView>): VNode {
  const { upgrade: state, displayNames } = page.value;
  const { action, open, review, form } = useSigning<Pick<Review, "kind">, Review>("admin", page);
  const listed = (names: readonly string[]) => names.map((name) => shownName(name, displayNames)).join(", ");
  if (open !== null)
    return form(
      open,
      <>
        <Title text={texts.upgrade.title} />
        <UpgradeNotice {...open.upgrade} />
        {open.unknown.length > 0 && <p class="warning">{texts.upgrade.unknown(listed(open.unknown))}</p>}
      </>,
    );

  return (
    <>
      <Title text={texts.upgrade.title} />
      {state.kind === "in-force" && <Success>{texts.upgrade.inForce}</Success>}
      {state.kind === "signed" && <Success>{texts.upgrade.signed}</Success>}
      {state.kind === "blocked" && (
        <Notice title={texts.upgrade.blocked} text={texts.upgrade.outdated(listed(state.outdated))} />
      )}
      {state.kind === "possible" && (
        <>
          <p class="lead">{texts.upgrade.why}</p>
          <p class="buttons">
            <Button onClick={() => action.run(() => review({ kind: "upgrade" }))}>
              {texts.upgrade.review}
            </Button>
          </p>
        </>
      )}
      <FormFault action={action} />
      <LinkButton kind="link" href="#/admin" text={t.back} />
    </>
  );
}
