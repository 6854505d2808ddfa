/** Finds a meter's definition by the model on its label. */
import type { MeterDefinitionInfo } from "../../ports/commissioning.ts";

type Named = Pick<MeterDefinitionInfo, "id" | "maker" | "model">;

/**
 * Returns the ids of the definitions that `text` names, by an id or by a model with or without its maker. A model
 * with a similar number is not among them, because its registers may differ.
 */
export function definitionsNamed(text: string, definitions: readonly Named[]): readonly string[] {
  const plain = (name: string) => name.toLowerCase().replace(/[^a-z0-9]/g, "");
  const having = (namesOf: (definition: Named) => readonly string[]) =>
    definitions.filter((one) => namesOf(one).map(plain).includes(plain(text))).map(({ id }) => id);

  // A whole name takes precedence, because a definition's variants list the same model.
  const found = [
    having(({ id }) => [id]),
    having(({ id, maker, model }) => [id.replace(/^[^-]*-/, ""), model, maker + model]),
    having(({ maker, model }) => listedModels(model).flatMap((name) => [name, maker + name])),
  ];
  return found.find((ids) => ids.length > 0) ?? [];
}

/** Returns the model numbers in a list such as `SDM220/SDM230-Modbus`, or `SENTRON PAC3120/3200, both tariffs`. */
function listedModels(list: string): readonly string[] {
  const [models = ""] = list.split(",");
  const [, family = ""] = /^(\D+ )\S+\//.exec(models) ?? [];
  const [, letters = ""] = /([a-z]+)\d+\//i.exec(models) ?? [];
  const suffix = /-(Modbus|Mod|DIN)$/.exec(models)?.[0] ?? "";

  return models
    .replace(suffix, "")
    .replace(/\/(?=\d+(\/|$))/g, `/${letters}`)
    .split(/[/ ]/)
    .filter((word) => /\d/.test(word) && /[a-z]/i.test(word))
    .flatMap((name) => [name, family + name, name + suffix]);
}
