/** Tables and sections that look like those of a bill, and can hold links and buttons. */

import type { ComponentChildren, VNode } from "preact";

export function tableRow([name, ...cells]: readonly ComponentChildren[]): VNode {
  return (
    <tr>
      <th scope="row">{name}</th>
      {cells.map((cell) => (
        <td>{cell}</td>
      ))}
    </tr>
  );
}

export function tableOf(kind: string, headings: readonly string[], rows: ComponentChildren): VNode {
  const head = headings.map((text) => (text === "" ? <td /> : <th scope="col">{text}</th>));
  return (
    <table class={kind}>
      {head.length > 0 && (
        <thead>
          <tr>{head}</tr>
        </thead>
      )}
      <tbody>{rows}</tbody>
    </table>
  );
}

export function titledSection(title: string, ...content: readonly ComponentChildren[]): VNode {
  return (
    <section>
      <h2>{title}</h2>
      {content}
    </section>
  );
}

export function withNote(text: ComponentChildren, note: ComponentChildren): ComponentChildren {
  return [text, note ? <small>{note}</small> : null];
}
