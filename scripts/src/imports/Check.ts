/** Checks every source file and package.json of the project against the import rules. */
import { glob, readdir, readFile } from "node:fs/promises"
import { dirname, join, posix, relative, sep } from "node:path"
import { outsiderProblems, stateProblems } from "./Actors.ts"
import { bareVisibilityProblems } from "./BareVisibilities.ts"
import { cycleProblems } from "./Cycles.ts"
import { datacenterProblems } from "./Datacenters.ts"
import { fileOf, folderProblems, targetProblem } from "./Layout.ts"
import { rawFieldProblems } from "./RawFields.ts"
import { importProblem, mayReadEnvironment, PACKAGES, type Place, relativeProblem } from "./Rules.ts"
import { readFacts } from "./SourceFile.ts"

const SOURCE = /\.[cm]?[jt]sx?$/

/** Returns the package of a file. `path` starts at the project's root and uses `/`. Undefined outside the packages. */
const placeOf = (path: string): Place | undefined => {
  const [top, second, third] = path.split("/")
  const within = (packageName: string, folder: string | undefined): Place => ({
    packageName,
    isTest: folder === "test"
  })
  if (top === "packages" && second !== undefined) return within(second, third)
  if (top === "cluster" || top === "config" || top === "scripts") return within(top, second)
  return top === "test" ? within(top, top) : undefined
}

/**
 * Returns the problems of one file, each as `path:line: problem`. With `paths`, all files of the project, it also
 * checks the names of the modules that the file imports.
 */
export const checkSource = (
  path: string,
  text: string,
  paths?: ReadonlySet<string>,
  facts = readFacts(path, text)
): Array<string> => {
  const place = placeOf(path)
  if (place === undefined) return []
  const wrongImports = facts.imports.flatMap(({ isTypeOnly, line, text: specifier }) => {
    const file = fileOf(path, specifier)
    if (file === undefined) return []
    const problem = (specifier.startsWith(".")
      ? relativeProblem(place, placeOf(file))
      : importProblem(place, specifier, isTypeOnly)) ??
      (paths && targetProblem(specifier, file, paths))
    return problem === undefined ? [] : [`${path}:${line}: ${problem} (${specifier})`]
  })
  const reads = mayReadEnvironment(place, path) ? [] : facts.environmentReads
  const datacenters = place.isTest ? [] : datacenterProblems(path, facts)
  return [
    ...wrongImports,
    ...datacenters,
    ...place.isTest ? [] : outsiderProblems(path, text, facts.imports.map((one) => one.text)),
    ...rawFieldProblems(path, text),
    ...bareVisibilityProblems(path, text),
    ...reads.map(({ line, text: what }) => `${path}:${line}: packages never read the environment (${what})`)
  ]
}

/** Returns the problems of a package.json. Its dependencies follow the same rules as imports. */
export const checkManifest = (path: string, text: string): Array<string> => {
  const place = placeOf(path)
  if (place === undefined) return []
  if (PACKAGES[place.packageName] === undefined) return [`${path}: package ${place.packageName} has no rule`]
  const { dependencies = {} }: { dependencies?: Record<string, string> } = JSON.parse(text)
  return Object.keys(dependencies).flatMap((name) => {
    const problem = importProblem(place, name)
    return problem === undefined ? [] : [`${path}: ${problem}`]
  })
}

interface ProjectFile {
  readonly path: string
  readonly text: string
}

const checkSqlFunctions = async (root: string): Promise<Array<string>> => {
  const problems: Array<string> = []
  for await (const file of glob("packages/*/src/**/functions.sql", { cwd: root })) {
    problems.push(...bareVisibilityProblems(file.split(sep).join("/"), await readFile(join(root, file), "utf8")))
  }
  return problems
}

/** Returns all problems of the project under `root`, and the number of checked files. */
export const checkProject = async (root: string): Promise<{ files: number; problems: Array<string> }> => {
  const files = await readProject(root)
  const paths = new Set(files.map(({ path }) => path))
  const imports = new Map<string, Array<string>>()
  const problems = files.flatMap(({ path, text }) => {
    if (posix.basename(path) === "package.json") return checkManifest(path, text)
    const facts = readFacts(path, text)
    if (placeOf(path)?.isTest === false) {
      imports.set(path, facts.imports.flatMap((one) => fileOf(path, one.text) ?? []))
    }
    return checkSource(path, text, paths, facts)
  })
  return {
    files: files.length,
    problems: [
      ...problems,
      ...folderProblems([...paths]),
      ...cycleProblems(imports),
      ...stateProblems(files),
      ...await checkSqlFunctions(root)
    ]
  }
}

/** Reads every source file and package.json of the project, sorted by path. Paths start at `root` and use `/`. */
export const readProject = async (root: string): Promise<Array<ProjectFile>> => {
  const folders = ["packages", "cluster", "config", "scripts", "test"].map((name) => join(root, name))
  const files = (await Promise.all(folders.map(listFiles))).flat().sort()
  return Promise.all(
    files.map(async (file) => ({ path: relative(root, file).split(sep).join("/"), text: await readFile(file, "utf8") }))
  )
}

const listFiles = async (folder: string): Promise<Array<string>> => {
  const entries = await readdir(folder, { withFileTypes: true, recursive: true }).catch(() => [])
  return entries
    .filter((entry) => entry.isFile() && (SOURCE.test(entry.name) || entry.name === "package.json"))
    .map((entry) => join(entry.parentPath, entry.name))
    .filter((file) => !dirname(file).split(sep).some((name) => name === "node_modules" || name === "dist"))
}
