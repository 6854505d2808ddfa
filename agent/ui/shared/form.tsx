/** A form with its buttons and messages. The parts of a form learn from it whether it is busy or has failed. */

import { type ComponentChildren, createContext, type VNode } from "preact";
import { useContext } from "preact/hooks";
import { type Action, type Task, useAction } from "./action.ts";
import { translated } from "./translated.ts";

export type Children = { readonly children?: ComponentChildren };

type ButtonProps = Children & { readonly kind?: "main" | "plain" | "link" };
type LinkProps = Readonly<{ href: string; text: string; kind?: "main" | "link"; download?: string }>;

export const BUSY_TEXT = translated({ en: "Please wait …", de: "Bitte warten …" });

/** The action of the enclosing form. */
export const FormAction = createContext<Action | null>(null);

/** Runs `onSubmit` as an action. Pass `action` if something outside the form shares it. */
export function Form(
  props: Children & { readonly action?: Action | undefined; readonly onSubmit: Task },
): VNode {
  const own = useAction();
  const { action = own, onSubmit, children } = props;
  const submit = (event: Event) => {
    event.preventDefault();
    void action.run(onSubmit);
  };
  return (
    <form noValidate onSubmit={submit}>
      <FormAction.Provider value={action}>{children}</FormAction.Provider>
    </form>
  );
}

/** Submits its form. It is never `disabled`, because it would lose the focus. */
export function Submit({
  kind = "main",
  busyText = BUSY_TEXT,
  children,
}: ButtonProps & { readonly busyText?: string }): VNode {
  const isBusy = useContext(FormAction)?.isBusy;
  return (
    <button type="submit" class={kind} aria-disabled={isBusy || undefined}>
      {isBusy ? busyText : children}
    </button>
  );
}

/** Shows the fault of the form or of `action`, unless it is about a field, which shows it itself. */
export function FormFault({ action }: { readonly action?: Action }): VNode {
  const ofForm = useContext(FormAction);
  const fault = (action ?? ofForm)?.fault;
  return <div>{fault && fault.field === undefined && <FaultText>{fault.text}</FaultText>}</div>;
}

/** The end of a form: its fault, its submit button, and any other buttons. */
export function FormEnd({
  submitText,
  kind = "main",
  children,
}: ButtonProps & { readonly submitText: string }): VNode {
  return (
    <>
      <FormFault />
      <p class="buttons">
        <Submit kind={kind}>{submitText}</Submit>
        {children}
      </p>
    </>
  );
}

export function FaultText({ id, children }: Children & { readonly id?: string }): VNode {
  return (
    <p class="fault" role="alert" id={id}>
      {children}
    </p>
  );
}

export function Button({ kind = "plain", onClick, children }: ButtonProps & { onClick(): void }): VNode {
  return (
    <button type="button" class={kind} onClick={() => onClick()}>
      {children}
    </button>
  );
}

export function LinkButton({ text, kind, ...link }: LinkProps): VNode {
  return (
    <a class={kind ? `button ${kind}` : "button"} {...link}>
      {text}
    </a>
  );
}

/** A link that looks like a button, on a line of its own. */
export function LinkRow(props: LinkProps): VNode {
  return (
    <p class="buttons">
      <LinkButton {...props} />
    </p>
  );
}

export function Notice(
  props: Children & { readonly title: string; readonly text?: ComponentChildren },
): VNode {
  const { title, text, children } = props;
  return (
    <section class="notice">
      <h2>{title}</h2>
      {text && <p>{text}</p>}
      {children}
    </section>
  );
}
