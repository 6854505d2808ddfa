/** Gives the headings of a page their anchors, and divides the page into the entries of the search. */
import GithubSlugger from "github-slugger";
import type { SearchEntry } from "../../../agent/ui/manual/searchIndex.ts";

type Heading = { readonly level: number; readonly id: string; readonly title: string };

const HEADING = /<h([1-6]) id="([^"]*)">(.*?)<\/h\1>/g;
/** Matches the start of a heading, or of a row in the tables of error codes and of settings. */
const ANCHORED = /(?=<(?:h[1-6]|tr) id=")/;
const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"' };

/**
 * Headings get GitHub's anchors, so that one link works in both places. In the lists of error codes and of settings,
 * each row gets one too. Alignment becomes a class, because the web UI's content security policy forbids inline styles.
 * Code and tables can scroll sideways, so the keyboard must be able to reach them.
 */
export function withAnchors(html: string): string {
  const slugger = new GithubSlugger();
  const anchored = html
    .replace(/<(h[1-6])>(.*?)<\/\1>/g, (_, tag, inner) => {
      return `<${tag} id="${slugger.slug(textOf(inner))}">${inner}</${tag}>`;
    })
    .replace(/ style="text-align:(\w+)"/g, ' class="$1"')
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">');
  if (anchored.startsWith('<h1 id="configuration-reference">'))
    return anchored.replace(/<tr>(?=\n<td><code>([\w.[\]]+)<\/code>)/g, (_, setting) => {
      return `<tr id="setting-${setting.replaceAll("[]", "")}">`;
    });
  if (!anchored.startsWith('<h1 id="error-codes">')) return anchored;
  return anchored.replace(/<tr>(?=\n<td><code>([\w-]+)<\/code>)/g, '<tr id="$1">');
}

export function headingsOf(html: string): readonly Heading[] {
  return [...html.matchAll(HEADING)].map(([, level, id = "", inner = ""]) => ({
    level: Number(level),
    id,
    title: textOf(inner),
  }));
}

/** Returns an entry for each anchor of a page, with the text up to the next one. */
export function entriesOf(url: string, html: string): readonly SearchEntry[] {
  const main = html.slice(html.indexOf("<main>") + "<main>".length, html.indexOf("</main>"));
  const page = headingsOf(main)[0]?.title ?? "";
  return main.split(ANCHORED).map((section) => {
    const [start = "", anchor, title = ""] = /^<\w+ id="([^"]*)">(.*?)<\/(?:h\d|td)>/s.exec(section) ?? [];
    return { id: `${url}#${anchor}`, page, title: textOf(title), text: textOf(section.slice(start.length)) };
  });
}

function textOf(html: string): string {
  return html
    .replace(/<\/td>\n<td[^>]*>(?!<\/td>)/g, "; ")
    .replace(/<[^>]*>/g, "")
    .replace(/&(\w+);/g, (entity, name) => ENTITIES[name] ?? entity)
    .replace(/\s+/g, " ")
    .trim();
}
