/**
 * Bundles the programs into `dist/`, since Node runs no TypeScript under `node_modules`:
 *
 * - `rookery.cjs` has all commands. Its modules run when they are first imported, as they do in a checkout.
 * - `main.js` runs that file with a cache of its compiled code.
 * - Each thread has a file of its own, and so has each large library that few processes use.
 */
import type { Packaged } from "@rookery/cluster/programs/Packaged"
import { hash } from "node:crypto"
import { readFileSync } from "node:fs"
import { isBuiltin } from "node:module"
import { join } from "node:path"
import { build, type BuildOptions, type OutputChunk, type Plugin } from "rolldown"
import { sourceLocations } from "./SourceLocations.ts"

type Facts = Omit<Packaged, "webApp">

interface Manifest {
  readonly files: ReadonlyArray<string>
  /**
   * What stays outside the bundle: native code, files that are read at run time, and code whose licence lets people
   * replace it.
   */
  readonly dependencies: Readonly<Record<string, string>>
}

/** Native helpers that `ws` uses if they are installed. It works without them. */
const OPTIONAL = ["bufferutil", "utf-8-validate"]

/** A process keeps the whole text of `rookery.cjs` in memory. So these libraries are in files of their own. */
const SEPARATE: ReadonlyMap<string, { readonly file: string; readonly importer: string }> = new Map([
  ["@aws-sdk/client-s3", { file: "s3.cjs", importer: "packages/store" }]
])

const packagedModule = (root: string, facts: Facts): Plugin => ({
  name: "packaged",
  load: (id) =>
    id === join(root, "cluster/src/programs/Packaged.ts")
      ? `export const packaged = { ...${JSON.stringify(facts)}, webApp: import.meta.dirname + "/web" }`
      : undefined
})

/**
 * Loads each module from outside when its importer runs. The bundler would load all of them at the top, for every
 * command.
 */
const lateExternals = (isOutside: (id: string) => boolean): Plugin => {
  const prefix = "\0outside:"
  return {
    name: "late-externals",
    resolveId: (id, importer) => {
      if (importer?.startsWith(prefix) === true) return { id, external: true }
      const separate = importer?.includes("node_modules") === true ? undefined : SEPARATE.get(id)
      if (separate !== undefined) return `${prefix}./${separate.file}`
      return isOutside(id) || isBuiltin(id) ? prefix + id : undefined
    },
    load: (id) =>
      id.startsWith(prefix) ? `module.exports = require(${JSON.stringify(id.slice(prefix.length))})` : undefined
  }
}

/** Bundles one program into one file. */
const bundleOne = async (root: string, input: string, file: string, options: BuildOptions): Promise<OutputChunk> => {
  const { output } = await build({
    cwd: root,
    input,
    platform: "node",
    // Its build for Node loads modules in a way that bundlers cannot follow.
    resolve: { alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" } },
    // An import that cannot be found is only a warning, and would fail when the program runs.
    onLog: (level, log, handle) => handle(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
    ...options,
    output: {
      file,
      codeSplitting: false,
      // Some modules must run before all others, such as the one that turns on Effect's compiler of schemas.
      strictExecutionOrder: true,
      // Names stay, for stack traces and profiles.
      minify: "dce-only",
      comments: false,
      // One other character would make V8 decode the whole source, and keep it with two bytes for each character.
      charset: "ascii",
      ...options.output
    }
  })
  return output[0]
}

/** Writes the files into `dist`, and returns the paths of all modules that went into them. */
export const bundle = async (root: string, facts: Facts, dist = join(root, "dist")): Promise<ReadonlyArray<string>> => {
  const { dependencies, files }: Manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
  const outside = [...Object.keys(dependencies), ...OPTIONAL]
  const isOutside = (id: string): boolean => outside.some((name) => id === name || id.startsWith(`${name}/`))
  const threads = new Map<string, string>()
  const plugins = [packagedModule(root, facts), sourceLocations(root, files, threads)]

  const commands = await bundleOne(root, "cluster/src/installed.ts", join(dist, "rookery.cjs"), {
    plugins: [...plugins, lateExternals(isOutside)],
    transform: { define: { "import.meta": "importMeta" } },
    // Otherwise V8 compiles all modules at once, also those that a command never runs.
    optimization: { pifeForModuleWrappers: false },
    output: {
      format: "cjs",
      dynamicImportInCjs: false,
      postBanner: '(function (require, importMeta) { "use strict"',
      postFooter: "})"
    }
  })
  const define = { BUNDLE_DIGEST: JSON.stringify(hash("sha256", commands.code)) }
  const chunks = [
    commands,
    await bundleOne(root, "scripts/src/package/main.ts", join(dist, "main.js"), { transform: { define } })
  ]
  for (const [id, { file, importer }] of SEPARATE) {
    chunks.push(
      await bundleOne(join(root, importer), id, join(dist, file), {
        output: { format: "cjs", dynamicImportInCjs: false }
      })
    )
  }
  for (const [name, source] of threads) {
    chunks.push(await bundleOne(root, source, join(dist, name), { plugins, external: isOutside }))
  }
  return chunks.flatMap(({ modules }) => Object.keys(modules).filter((id) => modules[id]!.renderedLength > 0))
}
