/** Tests a port on which the web UI cannot listen. */
import { Server } from "node:net";
import { mock } from "node:test";
import { suite } from "uvu";
import { failsWith } from "../../support/base/failure.ts";
import { withPage } from "../../support/web/pageWorld.ts";

const port = suite("the page's port");

// The privileged ports differ from machine to machine.
for (const [errno, code] of Object.entries({ EADDRINUSE: "PAGE_PORT_TAKEN", EACCES: "PAGE_PORT_FORBIDDEN" }))
  port(`${errno} is reported as ${code}`, async () => {
    const listen = mock.method(Server.prototype, "listen", function (this: Server) {
      setImmediate(() => this.emit("error", Object.assign(new Error(errno), { code: errno })));
      return this;
    });
    await failsWith(() => withPage({}, async () => {}), code).finally(() => listen.mock.restore());
  });

port.run();
