/**
 * Gives the agent its configuration. It tries each change that `changeSettings` has saved, and undoes a change with
 * which the agent cannot start.
 *
 * @source docs/reference/changing-settings.md
 */
import { Turns } from "../../base/turns.ts";
import { isConfigWritable, writeConfig } from "../../config/settings/configFile.ts";
import { variablesOver } from "../../config/settings/environment.ts";
import { loadGatewayPaths } from "../../config/settings/partialLoad.ts";
import type { Config } from "../../config/settings/schema.ts";
import {
  readSettingsChange,
  type SettingsChange,
  writeSettingsChange,
} from "../../config/stored/settingsChangeFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { keyOf } from "../../input/configError.ts";
import type { Logger } from "../../ports/logger.ts";
import { explain } from "../failures/failures.ts";
import { type ConfigAccess, previousText, untriedChange, validConfig } from "./readSettings.ts";
import { SettingsError } from "./settingsError.ts";
import { withSettingsLock } from "./settingsLock.ts";

/** Starts the agent, or a part of it. If it throws, it has left nothing running. */
export type Begin<Result> = (config: Config) => Promise<Result>;

export type TrialModules = {
  readonly logger: Logger;
  /** Recognises the failures that say nothing about the settings, such as a stop signal. */
  readonly isUnrelated: (error: unknown) => boolean;
};

/** A change, with the text that it has led to. */
type Trial = { readonly change: SettingsChange; readonly text: string };

/** A change that crashes the agent or makes it hang throws no error, so it is undone after this many starts. */
const MAX_STARTS = 3;
const MAX_WHY_CHARACTERS = 1_000;

export class AgentSettings {
  readonly #file: string;
  readonly #access: ConfigAccess;
  readonly #turns = new Turns();
  #config: Config;
  #hasRun = false;
  #tried: Trial | null = null;

  /** @throws ConfigError unless the file is valid, or an undo would make it valid */
  constructor(file: string, access: ConfigAccess) {
    this.#file = file;
    this.#access = access;
    const text = readBounded(file, "CONFIG");
    try {
      this.#config = validConfig(text, file, access);
    } catch (error) {
      const change = attempt(() => untriedChange(loadGatewayPaths(file, access.env).dataDirectory, text));
      const previous = change && this.#previousConfig(change);
      if (previous === null) throw error;
      this.#config = previous;
    }
  }

  get file(): string {
    return this.#file;
  }

  get config(): Config {
    return this.#config;
  }

  /** Returns whether a change waits to be tried. */
  get isChanged(): boolean {
    return this.#trial() !== null;
  }

  /** Starts with the waiting change if there is one and it works, and otherwise with the settings from before it. */
  start<Result>(begin: Begin<Result>, modules: TrialModules): Promise<Result> {
    return this.#turns.take(async () => {
      const trial = this.#trial();
      const result = await (trial === null ? begin(this.#config) : this.#try(trial, begin, modules));
      this.#hasRun = true;
      return result;
    });
  }

  /**
   * Offers the waiting change to the running agent.
   *
   * @param apply returns false if the change needs a new start
   * @returns false if the change still waits
   */
  applyWhileRunning(apply: Begin<boolean>, logger: Logger): Promise<boolean> {
    return this.#turns.take(async () => {
      const trial = this.#trial();
      if (trial === null) return true;
      const config = attempt(() => validConfig(trial.text, this.#file, this.#access));
      if (config === null || !(await apply(config))) return false;
      await this.#keep(trial, config, logger);
      return true;
    });
  }

  #trial(): Trial | null {
    const { dataDirectory } = this.#config;
    const stored = readSettingsChange(dataDirectory);
    if (stored === null || stored.state === "applied") return null;
    // A change that was undone is tried again only at a start, and only if the undo did not reach the file.
    if (stored.state === "undone" && this.#hasRun) return null;
    const text = attempt(() => readBounded(this.#file, "CONFIG"));
    const change = text === null ? null : untriedChange(dataDirectory, text);
    if (text === null || change === null) return null;
    // The result of a trial may not have been recorded.
    return change.id === this.#tried?.change.id && text === this.#tried.text ? null : { change, text };
  }

  async #try<Result>(trial: Trial, begin: Begin<Result>, modules: TrialModules): Promise<Result> {
    const { change, text } = trial;
    const { logger, isUnrelated } = modules;
    let failure: unknown = new SettingsError("SETTINGS_START_INTERRUPTED");
    try {
      if (change.starts < MAX_STARTS) {
        await this.#update(trial, { starts: change.starts + 1 }, logger);
        const config = validConfig(text, this.#file, this.#access);
        const result = await begin(config);
        await this.#keep(trial, config, logger);
        return result;
      }
    } catch (error) {
      failure = error;
    }
    // If the agent cannot start without the change either, the change is not the cause and goes on waiting.
    for (const config of [this.#previousConfig(change), this.#hasRun ? this.#config : null]) {
      if (config === null || isUnrelated(failure)) continue;
      try {
        const result = await begin(config);
        await this.#undo(trial, config, failure, logger);
        return result;
      } catch (error) {
        if (isUnrelated(error)) failure = error;
      }
    }
    await this.#update(trial, { starts: change.starts }, logger);
    throw failure;
  }

  async #keep(trial: Trial, config: Config, logger: Logger): Promise<void> {
    [this.#config, this.#tried] = [config, trial];
    const variables = [
      ...new Set(trial.change.paths.flatMap((path) => variablesOver(path, this.#access.env))),
    ];
    await this.#update(trial, { state: "applied", starts: 0, variables, failure: null }, logger);
    logger.info("settings.applied", { settings: keysOf(trial.change) });
  }

  async #undo(trial: Trial, config: Config, error: unknown, logger: Logger): Promise<void> {
    [this.#config, this.#tried] = [config, trial];
    const { code, what, why, faults } = explain(error);
    // A library may put a stack trace into its message.
    const line = why
      .replace(/\n\s+at .*/g, "")
      .replace(/\s+/g, " ")
      .trim();
    const reason = faults.length === 0 ? line : faults.map(({ key, code }) => `${key} ${code}`).join(", ");
    const failure = { code, why: `${what} (${reason})`.slice(0, MAX_WHY_CHARACTERS) };
    await this.#update(trial, { state: "undone", starts: 0, failure }, logger);
    logger.error("settings.undone", error, { settings: keysOf(trial.change) });
  }

  /** Updates the record unless a later change has replaced it. A failed write must not stop the metering. */
  async #update(trial: Trial, fields: Partial<SettingsChange>, logger: Logger): Promise<void> {
    const file = this.#file;
    const { dataDirectory } = this.#config;
    await withSettingsLock(file, async () => {
      const { change } = trial;
      if (readBounded(file, "CONFIG") !== trial.text || readSettingsChange(dataDirectory)?.id !== change.id)
        return;
      await writeSettingsChange(dataDirectory, { ...change, ...fields });
      const text = fields.state === "undone" && isConfigWritable(file) ? previousText(file, change) : null;
      if (text !== null) await writeConfig(file, text);
    }).catch((error: unknown) => logger.error("settings.not-recorded", error));
  }

  #previousConfig(change: SettingsChange): Config | null {
    const text = previousText(this.#file, change);
    return text === null ? null : attempt(() => validConfig(text, this.#file, this.#access));
  }
}

function keysOf({ paths }: SettingsChange): string {
  return [...new Set(paths.map(keyOf))].join(" ");
}

/** Returns null instead of throwing. */
function attempt<Result>(act: () => Result): Result | null {
  try {
    return act();
  } catch {
    return null;
  }
}
