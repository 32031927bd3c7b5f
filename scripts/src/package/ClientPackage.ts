/**
 * Builds `@rookery/client` as an npm package of its own. Its libraries are bundled, so it has no dependencies, and a
 * page without a bundler can load `index.js` as it is.
 */
import { version } from "@rookery/cluster/programs/Version"
import { readFile, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { build } from "rolldown"
import ts from "typescript"
import { writeClientTypes } from "./ClientTypes.ts"
import { noticesOfClient } from "./Notices.ts"

const entries = { index: "Main", server: "Server", testing: "Testing" }

const exportOf = (name: keyof typeof entries) => ({ types: `./types/${entries[name]}.d.ts`, default: `./${name}.js` })

const manifest = {
  name: "@rookery/client",
  version,
  description: "A client for Rookery's API, for Node and browsers",
  type: "module",
  sideEffects: false,
  engines: { node: ">=20.3" },
  exports: {
    ".": exportOf("index"),
    "./server": exportOf("server"),
    "./testing": exportOf("testing"),
    "./package.json": "./package.json"
  }
}

/** Writes the declarations of the entries, and of the modules that they import. */
const writeDeclarations = (source: string, outDir: string): void => {
  const { config } = ts.readConfigFile(join(source, "tsconfig.json"), ts.sys.readFile)
  const { fileNames, options } = ts.parseJsonConfigFileContent(config, ts.sys, source)
  const emitting = { noEmit: false, declaration: true, emitDeclarationOnly: true, outDir }
  const { diagnostics } = ts.createProgram(fileNames, { ...options, ...emitting, noCheck: true }).emit()
  if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost(options)))
}

export const buildClient = async (root: string, folder = join(root, "dist/client")): Promise<void> => {
  const source = join(root, "packages/client")
  await rm(folder, { recursive: true, force: true })
  await writeClientTypes(root)
  writeDeclarations(source, join(folder, "types"))
  const { output } = await build({
    cwd: source,
    input: { index: "src/Main.ts", server: "src/Server.ts", testing: "src/Testing.ts" },
    external: [/^node:/],
    platform: "browser",
    // The other entries then import `index.js`, which imports no file itself.
    preserveEntrySignatures: "allow-extension",
    output: { dir: folder, comments: false, minify: "dce-only" }
  })
  const modules = output.flatMap((file) => file.type === "chunk" ? file.moduleIds : [])
  // That library has bundled others itself.
  const inner = await readFile(join(root, "node_modules/standardwebhooks/dist/THIRD_PARTY_LICENSES"), "utf8")
  await writeFile(join(folder, "THIRD-PARTY-NOTICES.txt"), `${noticesOfClient(modules)}\n${inner}`)
  await writeFile(join(folder, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`)
}
