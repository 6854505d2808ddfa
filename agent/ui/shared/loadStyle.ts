/** Adds a style sheet to the page, and resolves once it has loaded or failed to load. */
export function loadStyle(href: string): Promise<unknown> {
  const stylesheet = Object.assign(document.createElement("link"), { rel: "stylesheet", href });
  document.head.append(stylesheet);
  return new Promise((done) => Object.assign(stylesheet, { onload: done, onerror: done }));
}
