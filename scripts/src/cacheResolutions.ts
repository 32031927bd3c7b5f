/**
 * Preloaded by test workers. Node parses a package's `exports` again for each import of or within that package, and
 * ours and Effect's have hundreds of entries. This resolves each module once.
 */
import { registerHooks, type ResolveFnOutput, type ResolveHookContext } from "node:module"

/** An unpacked release has packages of the same names, so only this checkout's files share their resolutions. */
const OWN_FOLDERS = ["cluster", "config", "packages", "scripts", "test"]
  .map((name) => new URL(`../../${name}/`, import.meta.url).href)

/** These are installed once. Other names may mean another version in each workspace. */
const SHARED_PACKAGES = ["@rookery", "@effect", "effect"]

const keyOf = (specifier: string, { conditions, parentURL = "" }: ResolveHookContext): string | undefined => {
  if (!parentURL.startsWith("file:") || !conditions.includes("import")) return undefined
  if (specifier.startsWith(".")) return new URL(specifier, parentURL).href
  const isOwn = OWN_FOLDERS.some((folder) => parentURL.startsWith(folder)) && !parentURL.includes("/node_modules/")
  return isOwn && SHARED_PACKAGES.includes(specifier.split("/", 1)[0]!) ? specifier : undefined
}

/** At most two entries for each module that the process has loaded. */
const resolutions = new Map<string, ResolveFnOutput>()

registerHooks({
  resolve: (specifier, context, next) => {
    const key = keyOf(specifier, context)
    if (key === undefined) return next(specifier, context)
    if (!resolutions.has(key)) resolutions.set(key, { ...next(specifier, context), shortCircuit: true })
    return resolutions.get(key)!
  }
})
