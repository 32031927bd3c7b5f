/**
 * Lets bundled code find files as it does in a checkout, so that no source needs to know about the bundle.
 *
 * - `new URL("./thread.ts", import.meta.url)` makes that file an entry of its own, and becomes the entry's address.
 *   This serves all threads.
 * - Any other `import.meta.url`, `.dirname` or `.filename` is the place that the source file would have in the package.
 *   So a data file works if `files` of package.json lists it. If a literal path names one that is not listed, the build
 *   fails.
 */
import { dirname, join, relative, sep } from "node:path"
import type { Plugin } from "rolldown"

const LITERAL_URL = /new URL\("([^"]{1,200})", import\.meta\.url\)/g
const LOCATION = /new URL\("([^"]{1,200}\.ts)", import\.meta\.url\)|import\.meta\.(url|dirname|filename)\b/g

/**
 * `shipped` has the files and folders of the package, relative to `root`. `threads` receives the sources of the
 * entries, by their names.
 */
export const sourceLocations = (root: string, shipped: ReadonlyArray<string>, threads: Map<string, string>): Plugin => {
  const pathOf = (file: string): string => relative(root, file).split(sep).join("/")
  const isShipped = (path: string): boolean => shipped.some((one) => path === one || path.startsWith(`${one}/`))
  return {
    name: "source-locations",
    transform: {
      filter: { id: { include: /\.ts$/, exclude: /Packaged\.ts$/ }, code: "import.meta." },
      handler(code, id) {
        for (const [, literal] of code.matchAll(LITERAL_URL)) {
          const path = pathOf(join(dirname(id), literal!))
          if (!path.endsWith(".ts") && !isShipped(path)) {
            this.error(`${pathOf(id)} reads ${path}: add it to "files" in package.json`)
          }
        }
        return code.replaceAll(LOCATION, (_, program?: string, property?: string) => {
          if (program !== undefined) {
            const file = join(dirname(id), program)
            // Two packages may give their threads the same name.
            const fileName = `${pathOf(file).replace(/\.ts$/, "").replaceAll("/", "-")}.js`
            threads.set(fileName, file)
            return `new URL("./${fileName}", import.meta.url)`
          }
          if (property === "url") return `new URL("../${pathOf(id)}", import.meta.url).href`
          return `(import.meta.dirname + "/../${pathOf(property === "dirname" ? dirname(id) : id)}")`
        })
      }
    }
  }
}
