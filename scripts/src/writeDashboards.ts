/** `npm run dashboards`: writes the files for Grafana. They are committed, so that operators need no build. */
import { writeFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { fileOf, jsonOf } from "./dashboards/Build.ts"
import { dashboards } from "./dashboards/Panels.ts"

for (const dashboard of dashboards) {
  writeFileSync(fileOf(dashboard), jsonOf(dashboard))
  console.log(`Wrote ${fileURLToPath(fileOf(dashboard))}`)
}
