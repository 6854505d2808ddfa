/** Form controls and notices that the setup wizard and the dashboard share. */

import type { ComponentChildren, VNode } from "preact";

/** The options of a text input field. */
export type FieldOptions = {
  readonly id: string;
  readonly label: string;
  readonly value: string;
  readonly hint?: string;
  readonly fault?: string | null;
  readonly type?: string;
  readonly class?: string;
  readonly autocomplete?: string;
  readonly maxlength?: number;
  /** The kind of keyboard that a phone shows. */
  readonly inputmode?: "decimal" | "text";
  onInput(text: string): void;
};

export function field(options: FieldOptions): VNode {
  const {
    id,
    label,
    value,
    hint = "",
    fault = null,
    type = "text",
    autocomplete = "off",
    maxlength = 64,
  } = options;
  const input = (
    <input
      id={id}
      name={id}
      type={type as "text"}
      value={value}
      autocomplete={autocomplete}
      maxlength={maxlength}
      spellcheck={false}
      class={options.class}
      autocapitalize="off"
      inputmode={options.inputmode}
      aria-describedby={`${id}-hint`}
      aria-invalid={fault !== null ? "true" : undefined}
      onInput={(event) => options.onInput((event.target as HTMLInputElement).value)}
    />
  );
  const below =
    fault === null ? (
      <p class="quiet" id={`${id}-hint`}>
        {hint}
      </p>
    ) : (
      faultText(fault, `${id}-hint`)
    );
  return (
    <div class="field" key={id}>
      <label for={id}>{label}</label>
      {input}
      {below}
    </div>
  );
}

export function fileField(id: string, label: string, onChoose: (file: File | null) => void): VNode {
  const onChange = (event: Event) => onChoose((event.target as HTMLInputElement).files?.[0] ?? null);
  return (
    <div class="field" key={id}>
      <label for={id}>{label}</label>
      <input type="file" id={id} onChange={onChange} />
    </div>
  );
}

/** Renders a labelled drop-down list. */
export function choice(
  id: string,
  label: string,
  options: readonly (readonly [value: string, text: string])[],
  chosen: string,
  onChoose: (value: string) => void,
): VNode {
  const listed = options.map(([value, text]) => <option value={value}>{text}</option>);
  const onChange = (event: Event) => onChoose((event.target as HTMLSelectElement).value);
  return (
    <div class="field" key={id}>
      <label for={id}>{label}</label>
      <select id={id} value={chosen} onChange={onChange}>
        {listed}
      </select>
    </div>
  );
}

/** Renders one answer to a question, as a radio button with a title and an explanation. */
export function radioOption(
  option: Readonly<Record<"name" | "value" | "title" | "text", string>> & {
    readonly isChosen: boolean;
    onChoose(): void;
  },
): VNode {
  const { name, value, title, text, isChosen: checked, onChoose: onChange } = option;
  const input = <input type="radio" name={name} value={value} checked={checked} onChange={onChange} />;
  return (
    <label class="option">
      {input}
      <span>
        <b>{title}</b>
        <small>{text}</small>
      </span>
    </label>
  );
}

export function faultText(text: string, id?: string): VNode {
  return (
    <p class="fault" role="alert" id={id}>
      {text}
    </p>
  );
}

export function button(text: string, onClick: () => void, kind: "main" | "plain" | "link" = "plain"): VNode {
  return (
    <button type="button" class={kind} onClick={onClick}>
      {text}
    </button>
  );
}

export function form(submit: () => void, ...children: readonly ComponentChildren[]): VNode {
  const onSubmit = (event: Event) => {
    event.preventDefault();
    submit();
  };
  return (
    <form noValidate onSubmit={onSubmit}>
      {children}
    </form>
  );
}

export function notice(title: string, ...children: readonly ComponentChildren[]): VNode {
  return (
    <section class="notice">
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/** Renders a paragraph of secondary text. */
export function quiet(text: string): VNode {
  return <p class="quiet">{text}</p>;
}
