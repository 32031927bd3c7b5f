/** Collects the licences of the libraries in the package, which ask to be passed on with their code. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"

interface Manifest {
  readonly name: string
  readonly version: string
  readonly license?: string
  readonly author?: string | { readonly name: string }
  readonly dependencies?: Readonly<Record<string, string>>
}

const HEAD = `Rookery's programs and its web app contain code, fonts, icons and data of the libraries below.
Each keeps its own licence. Dependencies that npm installs beside Rookery bring their licences with them.`

const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|unlicense|ofl)/i

const manifestOf = (folder: string): Manifest => JSON.parse(readFileSync(join(folder, "package.json"), "utf8"))

/** Returns the folder of the library that a module belongs to. Undefined for our own modules. */
const libraryOf = (module: string): string | undefined => {
  const parts = module.split(/[/\\]/)
  const at = parts.lastIndexOf("node_modules")
  return at === -1 ? undefined : parts.slice(0, at + (parts[at + 1]!.startsWith("@") ? 3 : 2)).join("/")
}

/** Adds the folders of all libraries that the package in `folder` depends on, also indirectly. */
const addDependencies = (folder: string, found: Set<string>): void => {
  for (const name of Object.keys(manifestOf(folder).dependencies ?? {})) {
    const places = createRequire(join(folder, "package.json")).resolve.paths(name) ?? []
    const library = places.map((place) => join(place, name)).find((path) => existsSync(path))
    if (library === undefined) throw new Error(`${name} is not installed, but ${folder} depends on it`)
    if (found.has(library)) continue
    if (!name.startsWith("@rookery/")) found.add(library)
    // Vite adds a few lines of its own to the app, and none of its dependencies.
    if (name !== "vite") addDependencies(library, found)
  }
}

const noticeOf = (folder: string): string => {
  const { author, license, name, version } = manifestOf(folder)
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && LICENCE_FILE.test(entry.name))
    .map((entry) => readFileSync(join(folder, entry.name), "utf8").trim())
  if (texts.length === 0 && license === undefined) {
    throw new Error(`${name} names no licence, so it cannot be passed on`)
  }
  const by = author === undefined ? "" : ` Its author is ${typeof author === "string" ? author : author.name}.`
  const body = texts.length > 0 ? texts.join("\n\n") : `The library comes without the text of its licence.${by}`
  return `${name} ${version}${license === undefined ? "" : ` (${license})`}\n\n${body}`
}

const textOf = (head: string, modules: ReadonlyArray<string>, libraries: Set<string>): string => {
  for (const library of modules.map(libraryOf)) if (library !== undefined) libraries.add(library)
  return `${[head, ...new Set(Array.from(libraries, noticeOf).sort())].join(`\n\n${"=".repeat(100)}\n`)}\n`
}

export const noticesOfClient = (modules: ReadonlyArray<string>): string =>
  textOf("@rookery/client contains code of the libraries below. Each keeps its own licence.", modules, new Set())

/**
 * Returns the text of the notices for the bundled `modules` and for the web app in the folder `web`. For the app it
 * takes all dependencies, since fonts and icons reach it through style sheets and as assets, which no list of modules
 * shows.
 */
export const noticesOf = (modules: ReadonlyArray<string>, web: string): string => {
  const libraries = new Set<string>()
  addDependencies(web, libraries)
  return textOf(HEAD, modules, libraries)
}
