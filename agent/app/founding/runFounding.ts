/**
 * Runs the founding tasks while the web server is up. It announces this gateway, responds to founders, and
 * delivers the genesis to homes that were offline.
 */

import { onTick } from "../../base/ticks.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Founding } from "../../ports/founding.ts";
import { FounderRequestHandler } from "./founderRequestHandler.ts";
import { foundingOf } from "./founding.ts";
import type { FoundingOptions } from "./foundingOptions.ts";
import { householdOf, isInStreet } from "./ownGateway.ts";
import { streetServer } from "./serveStreet.ts";
import { withPrivateNames } from "./waitingName.ts";

/** The founding dependencies, and the port of the web server. */
export type RunOptions = FoundingOptions & { readonly clock: Clock; readonly port: number };

/** The interface that the web server uses. */
export type RunningFounding = {
  readonly founding: Founding;
  /**
   * Handles a request to `/street/v1/…`.
   *
   * @param request its body must not have been read yet
   * @param remote the client's IP address
   */
  handle(request: Request, remote: string): Promise<Response>;
  /**
   * Returns the number of homes that have not received the genesis yet. The web server keeps running until
   * they have.
   */
  outstanding(): Promise<number>;
  stop(): Promise<void>;
};

/** How often the announcement is updated and delivery to offline homes is retried. */
const CHECK_EVERY_MS = 5_000;

/** Starts the founding tasks. */
export function runFounding(options: RunOptions): RunningFounding {
  const { gateway, logger, clock, port } = options;
  const neighbourhood = withPrivateNames(options);
  const founding = foundingOf(options);
  const answering = new FounderRequestHandler(options);
  const look = async (): Promise<void> => {
    const household = isInStreet(gateway) ? null : await householdOf(gateway);
    const body = household?.enrolment.body;
    neighbourhood.announce(
      body === undefined ? null : { name: body.name, member: enrolledMember(body), port },
    );
    await founding.deliver();
  };
  const looks = repeat(look, clock, (error) => logger.error("founding.look-failed", error));
  return {
    founding,
    handle: streetServer((...asked) => answering.handle(...asked)),
    outstanding: () => founding.outstanding(),
    stop: async () => {
      await looks.stop();
      await neighbourhood.stop();
    },
  };
}

/** Calls `run` repeatedly, with a pause between the end of one run and the start of the next. */
function repeat(
  run: () => Promise<void>,
  clock: Clock,
  onFailure: (error: unknown) => void,
): { stop(): Promise<void> } {
  let isStopped = false;
  let cancel: Cancel = () => {};
  let running: Promise<void> = Promise.resolve();
  const next = (): void => {
    running = run()
      .catch(onFailure)
      .then(() => {
        if (!isStopped) cancel = onTick(clock, CHECK_EVERY_MS, next);
      });
  };
  next();
  return {
    stop: async () => {
      isStopped = true;
      cancel();
      await running;
    },
  };
}
