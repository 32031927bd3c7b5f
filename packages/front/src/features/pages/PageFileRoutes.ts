/** Files that the front serves with or without the web app: default pictures, and the font of its own pages. */
import { Effect } from "effect"
import { readFile } from "node:fs/promises"
import type { Answer } from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, open, type Route, route, withRateClass } from "../../http/Route.ts"
import { pngHeaderPath } from "../accounts/AccountJson.ts"
import * as DefaultAvatar from "../accounts/DefaultAvatar.ts"
import * as Png from "../media/pictures/Png.ts"
import { fontFiles, fontFolder } from "./PageStyle.ts"

const cache = "public, max-age=604800"

/**
 * Serves a fixed set of files, and makes each only once. `makerOf` returns undefined for other names, which bounds the
 * memory: all avatars together take about 16 MB.
 */
const files = (
  pattern: string,
  type: string,
  makerOf: (name: string) => (() => Promise<Uint8Array>) | undefined
): Route => {
  const made = new Map<string, Promise<Uint8Array>>()
  return core(withRateClass(
    "file",
    route("GET", pattern, open, (request) => {
      const name = request.params[0] ?? ""
      const make = makerOf(name)
      if (make === undefined) return Effect.fail(notFound())
      return Effect.promise(async (): Promise<Answer> => {
        if (!made.has(name)) made.set(name, make())
        try {
          return { status: 200, type, cache, body: await made.get(name)! }
        } catch (error) {
          made.delete(name)
          throw error
        }
      })
    })
  ))
}

const avatarNamed = (name: string) => {
  const design = DefaultAvatar.designNamed(name)
  return design === undefined ? undefined : () => DefaultAvatar.draw(design)
}

/** 600×200 pixels of slate blue. */
const drawHeader = () => Png.ofRgb(Buffer.alloc(3 * 600 * 200, "2b3a4a", "hex"), 600)

const fontNamed = (name: string) =>
  fontFiles.includes(name)
    ? () => readFile(new URL(import.meta.resolve(`@fontsource-variable/figtree/files/${name}`)))
    : undefined

export const routes = (): ReadonlyArray<Route> => [
  documented(files(DefaultAvatar.pathPattern, "image/png", avatarNamed), {
    summary: "A default avatar",
    answer: Output.file("image/png")
  }),
  documented(files(pngHeaderPath, "image/png", () => drawHeader), {
    summary: "The default header for phone apps, and the server's default picture",
    answer: Output.file("image/png")
  }),
  documented(files(`${fontFolder}/:name`, "font/woff2", fontNamed), {
    summary: "The font of the server's own pages",
    answer: Output.file("font/woff2")
  })
]
