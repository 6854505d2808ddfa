/** Saves CSV files and other downloads. */

import type { ComponentChildren } from "preact";
import { type CsvCell, csvText } from "../../../core/ledger/reports/csv.ts";
import { number } from "../../../ui/shared/format.ts";
import { faultText } from "../../../ui/shared/formControls.tsx";
import { askFile, valueOrThrow } from "./api.ts";
import { icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { currentRoute } from "./route.ts";
import { faultOf, perform, state } from "./state.ts";

/** How long the file's URL stays valid, so that the browser has time to download it. */
const OFFERED_MS = 60_000;
/** The separator that spreadsheets expect in the user's locale, by its name in the API. */
export const SEPARATOR = number(0.5, 1).includes(",") ? "semicolon" : "comma";

/** The rows of a CSV file, with the headings first. */
export type CsvRows = readonly (readonly CsvCell[])[];

/** The API path of a file, a path with the name to save it under, or a function that returns the rows of a CSV file. */
export type Download = string | { readonly path: string; readonly name: string } | (() => Promise<CsvRows>);

/** Renders the button that saves a chart or table. `id` names the file, and `title` is for screen readers. */
export function csvButton(id: string, title: string, download: Download): ComponentChildren {
  return downloadButton(id, ["CSV", <span class="unseen">{t.csvOf(title)}</span>], download);
}

export function downloadButton(id: string, label: ComponentChildren, download: Download): ComponentChildren {
  const action = `download-${id}`;
  const onClick = () =>
    perform(action, async () => {
      save(await fileOf(id, download));
      return null;
    });
  const fault = faultOf(action);
  const props = {
    type: "button" as const,
    class: "download",
    onClick,
    "aria-disabled": state.busy === action,
  };
  return [
    <button {...props}>
      {icon("download")}
      {label}
    </button>,
    fault !== null && faultText(fault),
  ];
}

async function fileOf(id: string, download: Download): Promise<File> {
  if (typeof download === "function") return csvFile(id, await download());
  if (typeof download === "string") return valueOrThrow(await askFile(download));
  return new File([valueOrThrow(await askFile(download.path))], download.name);
}

function csvFile(id: string, rows: CsvRows): File {
  const { item, parameters } = currentRoute();
  const parts = [...new Set(["edso", id, item, parameters.area, parameters.month])].filter(Boolean);
  const text = csvText(rows, SEPARATOR === "semicolon" ? ";" : ",");
  return new File(["\ufeff", text], `${parts.join("-")}.csv`, { type: "text/csv" });
}

function save(file: File): void {
  const href = URL.createObjectURL(file);
  Object.assign(document.createElement("a"), { href, download: file.name }).click();
  setTimeout(() => URL.revokeObjectURL(href), OFFERED_MS);
}
