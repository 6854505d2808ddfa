const loaded = new Map<string, Promise<unknown>>();

/** Adds a style sheet to the page once, and resolves when it has loaded or failed to load. */
export function loadStyle(href: string): Promise<unknown> {
  const loading =
    loaded.get(href) ??
    new Promise((done) => {
      const attributes = { rel: "stylesheet", href, onload: done, onerror: done };
      document.head.append(Object.assign(document.createElement("link"), attributes));
    });
  loaded.set(href, loading);
  return loading;
}
