/** Says which code runs. It imports little, so that `--version` is fast. */
import { spawnSync } from "node:child_process"
import { readdirSync, readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { packaged } from "./Packaged.ts"

const projectRoot = join(import.meta.dirname, "../../..")

/**
 * Returns the commit and its date. `git archive` writes them into `cluster/BUILD`. In a checkout, that file still has
 * the format for git.
 */
const buildOf = (root: string): string => {
  const stamp = readFileSync(join(root, "cluster/BUILD"), "utf8").trim()
  if (!stamp.startsWith("$Format:")) return stamp
  const format = stamp.slice("$Format:".length, -1)
  // Without --git-dir, a copy inside another repository would show a commit of that one.
  const git = spawnSync("git", [`--git-dir=${join(root, ".git")}`, "log", "-1", `--format=${format}`], {
    encoding: "utf8",
    timeout: 5_000
  })
  return git.status === 0 ? git.stdout.trim() : "unknown"
}

const schemaOf = (root: string): string => {
  const files = readdirSync(join(root, "packages/migrations/src"), { recursive: true, encoding: "utf8" })
  return files.map((file) => basename(file, ".ts")).filter((name) => /^\d{4}_/.test(name)).sort().at(-1)!
}

const versionOf = (root: string): string => JSON.parse(readFileSync(join(root, "cluster/package.json"), "utf8")).version

/** Such as `0.5.0`. */
export const version: string = packaged?.version ?? versionOf(projectRoot)

/** Describes the code in `root`, such as `0.5.0 (build 18d7ed96 of 2026-12-29, schema 0097_webhooks)`. */
export const describeVersion = (root = projectRoot): string =>
  packaged?.description ?? `${versionOf(root)} (build ${buildOf(root)}, schema ${schemaOf(root)})`
