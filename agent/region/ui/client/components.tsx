/** Components that the screens share. */

import type { ComponentChildren } from "preact";
import { csvButton, type Download } from "./download.tsx";
import { icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { linkTo, type Parameters } from "./route.ts";

/** A named figure, with a line that explains it. */
export type Tile = {
  readonly name: string;
  readonly value: string;
  readonly note?: string;
  readonly isBad?: boolean;
  readonly href?: string;
};

/** Renders a screen's title, with controls beside it. */
export function head(title: ComponentChildren, ...controls: readonly ComponentChildren[]): ComponentChildren {
  return (
    <div class="head">
      <h1 tabindex={-1}>{title}</h1>
      <div class="toolbar">{controls}</div>
    </div>
  );
}

export function backLink(screen: keyof typeof t.screens, parameters: Parameters = {}): ComponentChildren {
  return (
    <a class="back" href={linkTo(screen, parameters)}>
      {icon("back")}
      {t.screens[screen]}
    </a>
  );
}

/** Renders a name that a user chose. Its text direction does not affect the text around it. */
export function userText(text: string): ComponentChildren {
  return <bdi>{text}</bdi>;
}

export function tiles(...entries: readonly (Tile | false)[]): ComponentChildren {
  const tile = ({ name, value, note, isBad, href }: Tile) => (
    <div class={isBad === true ? "bad" : undefined}>
      <dt>{href === undefined ? name : <a href={href}>{name}</a>}</dt>
      <dd class="value">{value}</dd>
      {note !== undefined && <dd class="note">{note}</dd>}
    </div>
  );
  return <dl class="tiles">{entries.map((entry) => entry && tile(entry))}</dl>;
}

/** Renders named values, one below the other. */
export function facts(
  ...entries: readonly (readonly [name: string, value: ComponentChildren] | false)[]
): ComponentChildren {
  const rows = entries.map(
    (entry) =>
      entry && (
        <div>
          <dt>{entry[0]}</dt>
          <dd>{entry[1]}</dd>
        </div>
      ),
  );
  return <dl class="summary">{rows}</dl>;
}

/** Renders a section with the button that saves its content. `id` names the file. */
export function section(
  id: string,
  title: string,
  download: Download | null,
  ...children: readonly ComponentChildren[]
): ComponentChildren {
  const top = (
    <div class="section-head">
      <h2>{title}</h2>
      {download !== null && csvButton(id, title, download)}
    </div>
  );
  return (
    <section key={id} id={id}>
      {top}
      {children}
    </section>
  );
}

export function empty(text: string): ComponentChildren {
  return <p class="empty">{text}</p>;
}

export function notice(...children: readonly ComponentChildren[]): ComponentChildren {
  return (
    <div class="notice">
      <p>{children}</p>
    </div>
  );
}

/** Renders a short status. Only one that needs action is red. */
export function badge(tone: "well" | "open" | "bad" | "none", text: string): ComponentChildren {
  return <span class={`badge ${tone}`}>{text}</span>;
}
