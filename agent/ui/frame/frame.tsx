/** The frame around every page: the header, the navigation and the footer. */

import type { ComponentChildren, VNode } from "preact";
import { Icon } from "../home/components.tsx";
import { WithHealth } from "../home/health/withHealth.ts";
import { homeName, isLost, lastEvent } from "../home/live.ts";
import { t } from "../home/messages.ts";
import { signOut } from "../home/owner.ts";
import { hasLeft } from "../home/situation.ts";
import { useAction } from "../shared/action.ts";
import { Button, type Children, FormFault, LinkButton } from "../shared/form.tsx";
import { isolateName, number } from "../shared/format.ts";
import { HelpLink } from "../shared/manualLinks.tsx";
import { AREAS, type Area, areasFor } from "./areas.ts";
import { owner, right } from "./session.ts";

/** A screen of an area. `icon` is the data of an SVG path. */
export type Tab = Readonly<{ href: string; name: string; icon: string; isCurrent: boolean }>;

/** Where a page is in the navigation. A page that is still loading is nowhere. */
export type Place = { readonly area?: Area; readonly tabs?: readonly Tab[] };

type Props = Children &
  Place & {
    /** The class under which the page's own style sheet applies. */
    readonly class?: string;
    /** Replaces the home's name in the header. */
    readonly name?: ComponentChildren;
    readonly guide?: string;
    readonly isBusy?: boolean;
  };

export function Frame({ name, guide = "dashboard", isBusy, children, ...props }: Props): VNode {
  const areas = areasFor(owner.value, props.area);
  return (
    <div class={`frame ${props.class ?? ""}`}>
      <Header name={name} />
      <Navigation {...props} areas={areas} />
      <main aria-busy={isBusy}>
        <MovedOut />
        {children}
      </main>
      <Footer
        guide={guide}
        linksAdmin={right.value === "change" && areas.includes("settings") && !areas.includes("admin")}
      />
    </div>
  );
}

function Header({ name }: Pick<Props, "name">): VNode {
  const { home, street, health } = lastEvent.value ?? {};
  const state = isLost.value ? "bad" : health?.[0]?.state;
  return (
    <header class="top">
      <p>
        <b>{name || (home ? homeName(home.name) : t.title)}</b>{" "}
        <span>{isolateName(street?.displayName ?? street?.id ?? "")}</span>
      </p>
      {state !== undefined && (
        <a class={state} href="#/health">
          <Icon name={state === "well" ? state : "warn"} />
          {t.states[state]}
        </a>
      )}
    </header>
  );
}

function MovedOut(): VNode | null {
  if (!lastEvent.value || !hasLeft(lastEvent.value)) return null;
  return <WithHealth fallback={() => null}>{({ MovedOutNotice }) => <MovedOutNotice />}</WithHealth>;
}

/** A phone shows the areas at the top and the tabs at the bottom. A wide screen shows both in one sidebar. */
function Navigation({ areas, area, tabs = [] }: Place & { readonly areas: readonly Area[] }): VNode {
  return (
    <nav class="areas" aria-label={t.pages}>
      {areas.map((one) => (
        <>
          {(areas.length > 1 || one !== area) && (
            <a href={AREAS[one]} aria-current={one === area || undefined}>
              {t.areas[one]}
            </a>
          )}
          {one === area && <div class="tabs">{tabs.map(tabLink)}</div>}
        </>
      ))}
    </nav>
  );
}

function tabLink({ href, name, icon, isCurrent }: Tab): VNode {
  return (
    <a href={href} aria-current={isCurrent ? "page" : undefined}>
      <Icon path={icon} />
      {name}
    </a>
  );
}

/** The admin key works on any gateway, so the footer leads to Administration if the navigation does not. */
function Footer({ guide, linksAdmin }: Readonly<{ guide: string; linksAdmin: boolean }>): VNode {
  const action = useAction();
  const timeLapse = lastEvent.value?.street?.timeLapse ?? 1;
  return (
    <footer>
      {timeLapse > 1 && <p>{t.timeLapse(number(timeLapse))}</p>}
      <HelpLink guide={guide} />
      {linksAdmin && <LinkButton kind="link" href={AREAS.admin} text={t.areas.admin} />}
      {(right.value === "change" || owner.value.isInstaller) && (
        <Button kind="link" onClick={() => action.run(signOut)}>
          {t.signOut}
        </Button>
      )}
      {right.value === "look" && <LinkButton kind="link" href="#/sign-in" text={t.signIn} />}
      <FormFault action={action} />
    </footer>
  );
}
