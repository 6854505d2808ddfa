/** Loads the Health screen and the notices that use its texts, which most visits do not need. */

import { onDemand } from "../../frame/onDemand.tsx";

export const WithHealth = onDemand(async () => (await import("./health.tsx")).loadHealth());
