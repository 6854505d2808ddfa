/** Markup as data, which a browser draws and a bill is printed from. */
type Listener = (event: Event) => void;
export type Props = Readonly<Record<string, string | number | boolean | null | undefined | Listener>>;
export type Drawn = { readonly tag: string; readonly props: Props; readonly children: readonly Child[] };
export type Child = Drawn | string | number | null | false | readonly Child[];

/** h("p", { class: "quiet" }, "text") */
export function h(tag: string, props: Props = {}, ...children: readonly Child[]): Drawn {
  return { tag, props, children };
}
