/** Components that the screens share. */

import type { VNode } from "preact";
import type { Children } from "../../../ui/shared/form.tsx";
import { useTitle } from "../../../ui/shared/route.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import { type Download, DownloadButton } from "./download.tsx";
import { Icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { linkTo, type ViewParameters } from "./route.ts";

/** Each screen gets the session, and the item that follows its name in the URL. */
export type ScreenProps = { readonly view: SessionView; readonly item: string };

export type SectionProps = Children & {
  /** Also names the CSV file. */
  readonly id: string;
  readonly title: string;
  readonly download?: Download | undefined;
  readonly class?: string;
};

type TileProps = {
  readonly name: string;
  readonly value: string;
  readonly note?: string;
  readonly isBad?: boolean;
  readonly href?: string;
};

/** Renders a screen's title, with controls beside it. */
export function Head({ title, children }: Children & { readonly title: string }): VNode {
  useTitle(title);
  return (
    <div class="head">
      <h1 tabindex={-1}>{title}</h1>
      <div class="toolbar">{children}</div>
    </div>
  );
}

export function BackLink(props: {
  readonly to: keyof typeof t.screens;
  readonly query?: ViewParameters;
}): VNode {
  return (
    <a class="back" href={linkTo(props.to, props.query)}>
      <Icon name="back" />
      {t.screens[props.to]}
    </a>
  );
}

/** Renders a named figure in a `dl.tiles`, with a line that explains it. */
export function Tile({ name, value, note, isBad, href }: TileProps): VNode {
  return (
    <div class={isBad ? "bad" : undefined}>
      <dt>{href === undefined ? name : <a href={href}>{name}</a>}</dt>
      <dd class="value">{value}</dd>
      {note !== undefined && <dd class="note">{note}</dd>}
    </div>
  );
}

/** Renders a named value in a `dl.summary`. */
export function Fact({ name, children }: Children & { readonly name: string }): VNode {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** Renders a section with the button that saves its content. */
export function Section(props: SectionProps & { readonly fileName?: string }): VNode {
  const { id, title, download, fileName = id } = props;
  return (
    <section id={id} class={props.class}>
      <div class="section-head">
        <h2>{title}</h2>
        {download !== undefined && (
          <DownloadButton name={fileName} download={download}>
            CSV<span class="unseen">{t.csvOf(title)}</span>
          </DownloadButton>
        )}
      </div>
      {props.children}
    </section>
  );
}

/** Renders a notice that has no title. */
export function Remark({ children }: Children): VNode {
  return (
    <div class="notice">
      <p>{children}</p>
    </div>
  );
}

/** Renders a link whose text a user chose. Its direction does not affect the text around it. */
export function NameLink({ href, name }: Readonly<Record<"href" | "name", string>>): VNode {
  return (
    <a href={href}>
      <bdi>{name}</bdi>
    </a>
  );
}
