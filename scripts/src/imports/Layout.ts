/** Rules for the names of files, the size of folders, and the specifiers of packages. CONTRIBUTING.md states them. */
import { posix } from "node:path"

/** A folder should have about 20 files. This leaves some room before it must be split. */
const FILES_MAX = 24

/** Migrations, translations, React's hooks, and the programs that the package's entry imports to start them. */
const FIXED_NAME = /\/migrations\/|\/words\/(?:problems\/)?[a-z]{2}[./]|\/use[A-Z]|^cluster\/src\/\w+\.ts$/

/** Returns the problem of a module's name. Files that nothing imports, such as programs and tests, are no modules. */
export const nameProblem = (path: string): string | undefined =>
  !/\.tsx?$/.test(path) || FIXED_NAME.test(path) || /^[A-Z][A-Za-z0-9]*\.tsx?$/.test(posix.basename(path))
    ? undefined
    : "the names of modules are in PascalCase"

/** Returns a line for each source folder that has too many files. */
export const folderProblems = (paths: ReadonlyArray<string>): Array<string> => {
  const sources = paths.filter((path) => path.includes("/src/") && !path.includes("/migrations/"))
  return [...Map.groupBy(sources, (path) => posix.dirname(path))]
    .filter(([, files]) => files.length > FILES_MAX)
    .map(([folder, files]) => `${folder}: ${files.length} files; split it into folders of about 20`)
}

/** Returns the file that a specifier names. Undefined for a library. */
export const fileOf = (from: string, specifier: string): string | undefined => {
  if (specifier.startsWith(".")) return posix.join(posix.dirname(from), specifier)
  const [scope, name = "", ...path] = specifier.split("/")
  if (scope !== "@rookery") return undefined
  return `${["cluster", "config", "scripts"].includes(name) ? "" : "packages/"}${name}/src/${path.join("/")}.ts`
}

/** Returns the problem of an import that leads to `file`. `paths` has all files of the project. */
export const targetProblem = (specifier: string, file: string, paths: ReadonlySet<string>): string | undefined => {
  if (paths.has(file)) return nameProblem(file)
  return specifier.startsWith(".") ? undefined : "no module has this path"
}
