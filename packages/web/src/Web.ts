/** Loads a build of the web app for a front: its files, and the renderer of its pages. */
import { readdir, readFile } from "node:fs/promises"
import { extname, join, relative, sep } from "node:path"
import { pathToFileURL } from "node:url"
import * as RenderThread from "./server/RenderThread.ts"

const types: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2"
}

/** Vite's list of the files that it made, by source file. */
type Manifest = Readonly<
  Record<string, { readonly file: string; readonly name?: string; readonly css?: ReadonlyArray<string> }>
>

interface WebFile {
  readonly type: string
  readonly body: Uint8Array
  readonly encoding?: string
  readonly isHashed: boolean
}

/** Reads all files for browsers, by path. Compressed copies have the endings `.br` and `.gz`. */
const readFiles = async (folder: string): Promise<ReadonlyMap<string, Uint8Array>> => {
  const entries = (await readdir(folder, { withFileTypes: true, recursive: true })).filter((entry) => entry.isFile())
  const files = entries.map((entry) => join(entry.parentPath, entry.name))
  return new Map(
    await Promise.all(
      files.map(async (file) => [`/${relative(folder, file).split(sep).join("/")}`, await readFile(file)] as const)
    )
  )
}

const makeFind = (files: ReadonlyMap<string, Uint8Array>) => (path: string, accepted: string): WebFile | undefined => {
  const type = types[extname(path)]
  const plain = files.get(path)
  if (type === undefined || plain === undefined) return undefined
  const isHashed = path.startsWith("/assets/")
  for (const [encoding, ending] of [["br", ".br"], ["gzip", ".gz"]] as const) {
    const body = accepted.includes(encoding) ? files.get(path + ending) : undefined
    if (body !== undefined) return { type, body, encoding, isHashed }
  }
  return { type, body: plain, isHashed }
}

/** Returns the addresses of scripts and styles that every page needs. */
const entriesOf = (manifest: Manifest) => {
  const browser = manifest["src/browser.ts"]!
  // `vite.config.ts` gives this name.
  const app = Object.values(manifest).find(({ name }) => name === "app")!
  return {
    boot: `/${manifest["src/boot.ts"]!.file}`,
    script: `/${browser.file}`,
    styles: (browser.css ?? []).map((file) => `/${file}`),
    preloads: [`/${app.file}`]
  }
}

/** Loads a build from the folder that `ensureBuilt` returned. All files stay in memory, some 2 MB. */
export const load = async (folder: string) => {
  const client = join(folder, "client")
  const files = await readFiles(client)
  const entries = entriesOf(JSON.parse(Buffer.from(files.get("/manifest.json")!).toString("utf8")) as Manifest)
  const fonts = [...files.keys()].filter((path) => path.includes("-latin-wght-normal") && path.endsWith(".woff2"))
  return {
    page: RenderThread.make({
      renderer: pathToFileURL(join(folder, "server", "server.js")).href,
      assets: { ...entries, fonts }
    }),
    files: [
      "/assets/:name",
      ...[...files.keys()].filter((path) =>
        !path.startsWith("/assets/") && path !== "/manifest.json" && !/\.(?:br|gz)$/.test(path)
      )
    ],
    file: makeFind(files)
  }
}
