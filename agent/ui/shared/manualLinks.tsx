/** Links from the web UI to the manual, which the gateway serves too. They open a new tab, so that a form keeps its values. */

import type { ComponentChildren, VNode } from "preact";
import { chooseLanguage } from "./locale.ts";
import { guideOf, PAGE_PATH, urlOf } from "./manualPages.ts";
import { hash } from "./route.ts";
import { translated } from "./translated.ts";

const HELP = translated({ en: "Help in the manual", de: "Hilfe im Handbuch (auf Englisch)" });

const OTHER_LANGUAGE = translated({ en: ["de", "Deutsch"], de: ["en", "English"] } as const);

/**
 * Links to the section that explains the current screen, or to `guide` if the screen has none of its own. Every
 * page has this line, so it also offers the other language.
 */
export function HelpLink({ guide }: { readonly guide: string }): VNode {
  const [other, name] = OTHER_LANGUAGE;
  return (
    <p class="help">
      <ManualLink page={`guides/${guideOf(hash.value) ?? guide}`}>{HELP}</ManualLink>
      <button type="button" class="link" lang={other} onClick={() => chooseLanguage(other)}>
        {name}
      </button>
    </p>
  );
}

/** @param page a path below `docs/`, with or without `.md` and an anchor */
export function ManualLink(props: { readonly page: string; readonly children: ComponentChildren }): VNode {
  return (
    <a href={urlOf(props.page)} target="_blank" rel="noopener">
      {props.children}
    </a>
  );
}

/** Shows an English text from the gateway, with a link in place of each path of a page. */
export function withManualLinks(text: string): ComponentChildren {
  return text
    .split(PAGE_PATH)
    .map((part, at) => (at % 2 === 0 ? part : <ManualLink page={part}>the manual</ManualLink>));
}
