/** Gives TypeScript's checker the modules of releases and today's, in one program. */
import { withoutWildcards } from "@rookery/scripts/internal/imports/Exports"
import { globSync, readFileSync, realpathSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { API, type Checker, type Symbol, SymbolFlags } from "typescript/unstable/sync"

export const root = realpathSync(fileURLToPath(new URL("../../..", import.meta.url)))

const PACKAGES = "{packages/*,cluster,config,scripts}"

/** Returns each specifier that the packages in a checkout promise, with its file. */
export const modulesIn = (checkout: string): Map<string, string> => {
  const paths = globSync(`${PACKAGES}/src/**/*.ts`, { cwd: checkout })
  return new Map(
    globSync(`${PACKAGES}/package.json`, { cwd: checkout }).flatMap((manifest) => {
      const { exports = {}, name } = JSON.parse(readFileSync(join(checkout, manifest), "utf8"))
      return Object.entries(withoutWildcards(exports, manifest, paths))
        .filter(([key]) => !key.startsWith("./internal/"))
        .map(([key, target]) => [name + key.slice(1), join(checkout, dirname(manifest), target)] as const)
    })
  )
}

/** Returns the file that Node loads for a specifier today. Undefined if there is none. */
export const fileToday = (specifier: string): string | undefined => {
  try {
    return createRequire(import.meta.url).resolve(specifier)
  } catch (error) {
    if (/^(?:ERR_PACKAGE_PATH_NOT_EXPORTED|MODULE_NOT_FOUND)$/.test(error.code)) return undefined
    throw error
  }
}

export interface Program extends Disposable {
  readonly checker: Checker
  /** The values and types that a file exports, by name. */
  readonly exportsOf: (file: string) => ReadonlyMap<string, Symbol>
}

/** `folder` gets the program's tsconfig.json. The checker reads the texts in `edited` in place of their files. */
export const open = (folder: string, files: ReadonlyArray<string>, edited?: ReadonlyMap<string, string>): Program => {
  const config = join(folder, "tsconfig.json")
  const compilerOptions = {
    types: ["node"],
    typeRoots: [join(root, "node_modules/@types")],
    // The releases all call themselves 0.1.0, so the compiler would take their packages for copies of each other.
    deduplicatePackages: false
  }
  // The web app's options are those of the server, and the browser's globals.
  const base = join(root, "packages/web/tsconfig.json")
  const all = [...files, join(root, "node_modules/vite/client.d.ts")]
  writeFileSync(config, JSON.stringify({ extends: base, compilerOptions, include: [], files: all }))
  const api = new API({ cwd: folder, ...edited && { fs: { readFile: (file) => edited.get(file) } } })
  const { checker, program } = api.updateSnapshot({ openProjects: [config] }).getProject(config)!
  const resolved = (symbol: Symbol) => symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol
  const exportsOf = (file: string) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)
    return new Map(module ? checker.getExportsOfModule(module).map((one) => [one.name, resolved(one)]) : [])
  }
  return { checker, exportsOf, [globalThis.Symbol.dispose]: () => api.close() }
}
