/** Where a checkout keeps the programs that it has downloaded. The npm package downloads none. */
import { fileURLToPath } from "node:url"

/** In `node_modules`, so that they are deleted with the dependencies. */
export const DOWNLOADS = fileURLToPath(new URL("../../../node_modules/.cache/rookery", import.meta.url))
