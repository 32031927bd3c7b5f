/** `npm run build:client`: builds the client library into `dist/client`, where the npm package has it too. */
import { fileURLToPath } from "node:url"
import { buildClient } from "./package/ClientPackage.ts"

await buildClient(fileURLToPath(new URL("../..", import.meta.url)))
console.error("The client library is in dist/client")
