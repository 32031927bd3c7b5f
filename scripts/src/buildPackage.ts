/**
 * `npm pack`, and an installation from a git URL: builds `dist/`, which has the programs, the web app, the notices
 * of their libraries, and the client library.
 */
import { describeVersion, version } from "@rookery/cluster/programs/Version"
import { ensureBuilt } from "@rookery/web/Build"
import { cp, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { bundle } from "./package/Bundle.ts"
import { buildClient } from "./package/ClientPackage.ts"
import { noticesOf } from "./package/Notices.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))
const dist = join(root, "dist")

// Standard output belongs to npm, which prints the name of the tarball there.
console.error(`Building the package of Rookery ${describeVersion()} …`)
await rm(dist, { recursive: true, force: true })
await cp(await ensureBuilt(() => {}), join(dist, "web"), { recursive: true })
const modules = await bundle(root, { version, description: describeVersion() })
await writeFile(join(dist, "THIRD-PARTY-NOTICES.txt"), noticesOf(modules, join(root, "packages", "web")))
await buildClient(root)
