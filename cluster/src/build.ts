/**
 * `npm run build`: builds the web app now instead of at the first start. Servers can then run from a folder that they
 * cannot write to.
 */
import { ensureBuilt } from "@rookery/web/Build"
import { describeVersion } from "./programs/Version.ts"

await ensureBuilt(() => console.log("Building the web app …"))
console.log(`Rookery ${describeVersion()} is ready to run`)
