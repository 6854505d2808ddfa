/** The process that homeProcess.ts starts. It gets the run as JSON, and sends the figures to its parent. */
import { measureHome } from "./home.ts";

const figures = await measureHome({ ...JSON.parse(process.argv[2]!), tell: console.error });
process.send!(figures, () => process.exit());
