/** Tracks what a form or a button does: whether it is running, and why it failed. */

import { signal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { translated } from "./translated.ts";

/** An error message, and the id of the field that it is about, if there is one. */
export type Fault = { readonly text: string; readonly field?: string };

/** The work of an action. It returns a fault if it fails. */
export type Task = (() => Fault | null | undefined | Promise<Fault | null | undefined>) | (() => void);

/** A component that reads `isBusy` or `fault` renders again when it changes. */
export type Action = {
  readonly isBusy: boolean;
  readonly fault: Fault | null;
  /** Runs a task unless another is running. An error that the task throws becomes the fault. */
  run(task: Task): Promise<void>;
  clearFault(): void;
};

/** The browser reports in English that a selected file has changed or is gone. */
const UNREADABLE_FILE = translated({
  en: "The file cannot be read. Select it again.",
  de: "Die Datei ist nicht lesbar. Wählen Sie sie erneut aus.",
});

export function createAction(): Action {
  const isBusy = signal(false);
  const fault = signal<Fault | null>(null);
  return {
    get isBusy() {
      return isBusy.value;
    },
    get fault() {
      return fault.value;
    },
    async run(task) {
      if (isBusy.value) return;
      isBusy.value = true;
      fault.value = null;
      try {
        const result = await task();
        if (typeof result === "object") fault.value = result;
      } catch (error) {
        fault.value = { text: error instanceof DOMException ? UNREADABLE_FILE : (error as Error).message };
      }
      isBusy.value = false;
    },
    clearFault() {
      fault.value = null;
    },
  };
}

/** Returns an action that lasts as long as the component. */
export function useAction(): Action {
  return useMemo(createAction, []);
}
