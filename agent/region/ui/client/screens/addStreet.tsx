/** Adds a street from its genesis file. The browser removes the members' names and any readings before it sends the file. */

import type { ComponentChildren } from "preact";
import { MAX_GENESIS_FILE_BYTES, openGenesisFile } from "../../../../core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../../../core/region/upload.ts";
import { verifySignature } from "../../../../core/signature.ts";
import { faultText, field, fileField, form, quiet } from "../../../../ui/shared/formControls.tsx";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { AddStreetsRequest, AddStreetsResult } from "../../../streets/streetsApi.ts";
import { ask, valueOrThrow } from "../api.ts";
import { backLink, head } from "../components.tsx";
import { t } from "../messages.ts";
import { linkTo, parameter } from "../route.ts";
import { refreshSession } from "../session.ts";
import { change, faultOf, perform, state, type } from "../state.ts";

export function addStreetScreen({ areas }: SessionView): ComponentChildren {
  const { name = "", area = parameter("area") } = state.typed;
  const fault = faultOf("add");
  const isBusy = state.busy !== null;
  return [
    backLink("streets"),
    head(t.add.title),
    form(
      () => void perform("add", () => add(state.file, area.trim(), name.trim())),
      quiet(t.add.lead),
      fileField("genesis", t.add.file, (file) => change({ file, fault: null })),
      field({
        id: "area",
        label: t.area,
        hint: t.add.areaHint(areas.slice(0, 8).join(", ")),
        value: area,
        onInput: (text) => type("area", text),
      }),
      field({
        id: "name",
        label: t.add.name,
        hint: t.add.nameHint,
        value: name,
        onInput: (text) => type("name", text),
      }),
      fault !== null && faultText(fault),
      <button class="main" aria-disabled={isBusy ? "true" : undefined}>
        {isBusy ? t.busy : t.add.submit}
      </button>,
    ),
    <div class="quiet">
      {t.add.many}
      <code>{"edso region street add --area AREA FILE…"}</code>
    </div>,
  ];
}

/** Opens the street's screen if it was added. Returns the reason if it was not. */
async function add(file: File | null, area: string, name: string): Promise<string | null> {
  if (file === null || area === "") return t.add.incomplete;
  if (file.size > MAX_GENESIS_FILE_BYTES) return t.add.notGenesis;
  const opened = openGenesisFile(new Uint8Array(await file.arrayBuffer()), verifySignature);
  if (opened.kind !== "accept") return `${t.add.notGenesis} (${opened.code})`;
  const genesis = btoa(
    Array.from(publicGenesisFile(opened.value), (byte) => String.fromCharCode(byte)).join(""),
  );
  const request: AddStreetsRequest = { area, streets: [{ genesis, name: name === "" ? undefined : name }] };
  const { streets } = valueOrThrow(await ask<AddStreetsResult>("streets", "POST", request));
  for (const street of streets) {
    if (street.result === "refused") return `${t.failures.other(street.message)} (${street.code})`;
    // The street may be the first of a new area.
    await refreshSession();
    location.assign(linkTo(`streets/${street.id}`, { result: street.result }));
  }
  return null;
}
