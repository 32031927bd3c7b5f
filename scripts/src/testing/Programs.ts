/**
 * Bundles the programs as for the npm package. Tests start hundreds of processes, and the bundle starts with a third of
 * the CPU time of the sources.
 */
import { describeVersion, version } from "@rookery/cluster/programs/Version"
import { ensureBuilt } from "@rookery/web/Build"
import { cp, symlink } from "node:fs/promises"
import { join } from "node:path"
import { bundle } from "../package/Bundle.ts"

/** Makes `folder` look like the installed package, and returns the path of its program. */
export const buildPrograms = async (root: string, folder: string): Promise<string> => {
  const dist = join(folder, "dist")
  const facts = { version, description: describeVersion() }
  const [web] = await Promise.all([ensureBuilt(() => {}), bundle(root, facts, dist)])
  // A copy, since the next build removes this one if a source is edited during the run.
  await cp(web, join(dist, "web"), { recursive: true })
  for (const name of ["package.json", "config", "node_modules"]) await symlink(join(root, name), join(folder, name))
  return join(dist, "main.js")
}
