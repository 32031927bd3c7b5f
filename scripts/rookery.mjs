#!/usr/bin/env node
/** The `rookery` command of the package. It runs on any Node from version 20, and writes nothing into the package. */
import { existsSync } from "node:fs"
import { delimiter, dirname, isAbsolute, join, relative, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { fail, launch } from "./launch.mjs"

const program = fileURLToPath(new URL("../dist/main.js", import.meta.url))

function main() {
  if (!existsSync(program)) {
    fail(
      "the package is not built. From a git URL, install it with its scripts allowed. " +
        'In a checkout, use "npm run rookery --"',
      1
    )
  }
  const defaults = { ROOKERY_COMMAND: commandOf(process.argv[1]), ...compileCache() }
  launch(program, process.argv.slice(2), { defaults })
}

/** Returns what runs `file` again in another terminal, in the current folder. */
function commandOf(file) {
  const folder = dirname(file)
  if (folder.endsWith(join("node_modules", ".bin"))) {
    // Outside the project, npx would look for a package of this name in the registry.
    const isInProject = !relative(resolve(folder, "../.."), process.cwd()).startsWith("..")
    if (isInProject) return "npx rookery"
  } else if (
    !file.endsWith(".mjs") && (process.env.PATH ?? "").split(delimiter).some((one) => resolve(one) === folder)
  ) {
    return "rookery"
  }
  return /^[\w./:@%+,\\-]+$/.test(file) ? file : `'${file.replaceAll("'", String.raw`'\''`)}'`
}

/** Node keeps compiled code in the user's cache. If it cannot write there, it works without. */
function compileCache() {
  const { HOME: home, XDG_CACHE_HOME: cache } = process.env
  if (cache !== undefined && isAbsolute(cache)) return { NODE_COMPILE_CACHE: join(cache, "rookery") }
  return home === undefined ? {} : { NODE_COMPILE_CACHE: join(home, ".cache", "rookery") }
}

main()
