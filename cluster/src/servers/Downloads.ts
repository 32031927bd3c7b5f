/** Where a checkout keeps the programs that it has downloaded. The npm package downloads none, and lacks the folder. */
import { join } from "node:path"

/** In `node_modules`, so that they are deleted with the dependencies. */
export const DOWNLOADS = join(import.meta.dirname, "../../../node_modules/.cache/rookery")
