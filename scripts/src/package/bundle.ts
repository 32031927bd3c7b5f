/** Bundles the programs into `dist/`. Node runs no TypeScript under `node_modules`, and loads a few large files much faster than many small ones. */
import type { Packaged } from "@rookery/cluster/programs/packaged"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { build, type Plugin } from "rolldown"
import { sourceLocations } from "./sourceLocations.ts"

type Facts = Omit<Packaged, "webApp">

interface Manifest {
  readonly files: ReadonlyArray<string>
  /** Libraries with native code or with files that are read at run time, or whose licence lets people replace them. */
  readonly dependencies: Readonly<Record<string, string>>
}

/** Native helpers that `ws` and `msgpackr` use if they are installed. Both work without them. */
const OPTIONAL = ["bufferutil", "utf-8-validate", "msgpackr-extract"]

const packagedModule = (root: string, facts: Facts): Plugin => ({
  name: "packaged",
  load: (id) =>
    id === join(root, "cluster/src/programs/packaged.ts")
      ? `export const packaged = { ...${JSON.stringify(facts)}, webApp: import.meta.dirname + "/web" }`
      : undefined
})

/** Returns the paths of all modules that went into the bundle. */
export const bundle = async (root: string, facts: Facts): Promise<ReadonlyArray<string>> => {
  const { dependencies, files }: Manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))
  const outside = [...Object.keys(dependencies), ...OPTIONAL]
  const { output } = await build({
    cwd: root,
    input: { rookery: "cluster/src/rookery.ts", start: "cluster/src/singleProcess.ts" },
    platform: "node",
    external: (id) => outside.some((name) => id === name || id.startsWith(`${name}/`)),
    plugins: [packagedModule(root, facts), sourceLocations(root, files)],
    // An import that cannot be found is only a warning, and would fail when the program runs.
    onLog: (level, log, handle) => handle(log.code === "UNRESOLVED_IMPORT" ? "error" : level, log),
    output: {
      dir: join(root, "dist"),
      // Some modules must run before all others, such as `programs/threads.ts`.
      strictExecutionOrder: true,
      // Names stay, for stack traces and profiles.
      minify: "dce-only",
      comments: false
    }
  })
  return output.flatMap((file) => file.type === "chunk" ? file.moduleIds.filter((id) => file.modules[id]!.renderedLength > 0) : [])
}
