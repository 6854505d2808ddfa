/** Labelled input fields. In a form, a text field shows the fault that names its id, and any edit clears the fault. */

import { useSignal } from "@preact/signals";
import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { FaultText, FormAction } from "./form.tsx";

/** Connects a field to its value. */
export type Binding = { readonly id: string; readonly value: string; onChange(value: string): void };

export type Fields<Id extends string> = {
  readonly values: Readonly<Record<Id, string>>;
  /** Returns the props for the field with this id. */
  bind(id: Id): Binding;
  reset(): void;
};

export type Option = readonly [value: string, text: string];

type TextProps = Binding & {
  readonly label: string;
  readonly hint?: string | undefined;
  /** A fault that does not come from the form's action. */
  readonly fault?: string | null | undefined;
};

export type FieldProps = TextProps & {
  readonly type?: "text" | "password" | "email" | "date" | "time" | "search";
  readonly class?: string;
  readonly autocomplete?: string;
  readonly maxlength?: number;
  /** The kind of keyboard that a phone shows. */
  readonly inputmode?: "decimal" | "text";
};

const MAX_TEXT_CHARACTERS = 64;
const MAX_SECRET_CHARACTERS = 256;

/** Holds a form's input for as long as the component is shown. A field follows `defaults` until it is edited. */
export function useFields<Id extends string>(defaults: Readonly<Record<Id, string>>): Fields<Id> {
  const edited = useSignal<Partial<Record<Id, string>>>({});
  return {
    get values() {
      return { ...defaults, ...edited.value };
    },
    bind: (id) => ({
      id,
      value: edited.value[id] ?? defaults[id],
      onChange(value) {
        edited.value = { ...edited.value, [id]: value };
      },
    }),
    reset() {
      edited.value = {};
    },
  };
}

export function Field(props: FieldProps): VNode {
  const { id, label, type = "text", autocomplete = "off", maxlength, inputmode } = props;
  const { attributes, description } = useText(props);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <input
        {...attributes}
        type={type as "text"}
        class={props.class}
        autocomplete={autocomplete}
        autocapitalize="off"
        spellcheck={false}
        inputmode={inputmode}
        maxlength={maxlength ?? (type === "password" ? MAX_SECRET_CHARACTERS : MAX_TEXT_CHARACTERS)}
      />
      {description}
    </div>
  );
}

export function TextArea(props: TextProps): VNode {
  const { attributes, description } = useText(props);
  return (
    <div class="field">
      <label for={props.id}>{props.label}</label>
      {/* A spelling check may send the text to the browser's maker, and it can be a secret. */}
      <textarea {...attributes} rows={4} autocomplete="off" autocapitalize="off" spellcheck={false} />
      {description}
    </div>
  );
}

export function Select(
  props: Binding & { readonly label: string; readonly options: readonly Option[] },
): VNode {
  const { id, label, value, options } = props;
  const edit = useEdit(props.onChange);
  return (
    <div class="field">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => edit(event.currentTarget.value)}>
        <Options options={options} />
      </select>
    </div>
  );
}

export function Options({ options }: { readonly options: readonly Option[] }): VNode[] {
  return options.map(([value, text]) => (
    <option key={value} value={value}>
      {text}
    </option>
  ));
}

export function FileField(props: {
  readonly id: string;
  readonly label: string;
  readonly isMultiple?: boolean;
  /** Selects all files of a folder. */
  readonly isFolder?: boolean;
  onChange(file: File | null, all: readonly File[]): void;
}): VNode {
  const edit = useEdit((all: readonly File[]) => props.onChange(all[0] ?? null, all));
  return (
    <div class="field">
      <label for={props.id}>{props.label}</label>
      <input
        type="file"
        id={props.id}
        multiple={props.isMultiple}
        {...(props.isFolder && { webkitdirectory: true })}
        onClick={(event) => emptyWhileChoosing(event.currentTarget)}
        onChange={(event) => edit(Array.from(event.currentTarget.files ?? []))}
      />
    </div>
  );
}

/** A browser reports no change if the same file is chosen again, even if it has been edited. */
function emptyWhileChoosing(input: HTMLInputElement): void {
  const kept = new DataTransfer();
  for (const file of Array.from(input.files ?? [])) kept.items.add(file);
  input.value = "";
  input.oncancel = () => {
    input.files = kept.files;
  };
}

export function Checkbox(props: {
  readonly label: string;
  readonly isChecked: boolean;
  onChange(isChecked: boolean): void;
}): VNode {
  const edit = useEdit(props.onChange);
  return (
    <label class="tick">
      <input type="checkbox" checked={props.isChecked} onChange={() => edit(!props.isChecked)} />
      {props.label}
    </label>
  );
}

/** Renders one answer to a question, as a radio button with a title and an explanation. */
export function RadioOption(
  props: Readonly<Record<"name" | "value" | "title" | "text", string>> & {
    readonly isChosen: boolean;
    onChoose(): void;
  },
): VNode {
  const { name, value, title, text, isChosen } = props;
  const edit = useEdit(props.onChoose);
  return (
    <label class="option">
      <input type="radio" name={name} value={value} checked={isChosen} onChange={edit} />
      <span>
        <b>{title}</b>
        <small>{text}</small>
      </span>
    </label>
  );
}

function useEdit<Value>(onChange: (value: Value) => void): (value: Value) => void {
  const action = useContext(FormAction);
  return (value) => {
    action?.clearFault();
    onChange(value);
  };
}

/** Returns the attributes of a text control, and the hint or fault that describes it. */
function useText({ id, value, hint, fault, onChange }: TextProps): {
  attributes: object;
  description: VNode;
} {
  const ofForm = useContext(FormAction)?.fault;
  const edit = useEdit(onChange);
  const text = ofForm?.field === id ? ofForm.text : fault;
  const hintId = `${id}-hint`;
  return {
    attributes: {
      id,
      name: id,
      value,
      "aria-describedby": hintId,
      "aria-invalid": text ? true : undefined,
      onInput: (event: Event) => edit((event.target as HTMLInputElement).value),
    },
    description: text ? (
      <FaultText id={hintId}>{text}</FaultText>
    ) : (
      <p class="quiet" id={hintId}>
        {hint}
      </p>
    ),
  };
}
