/** Finds that the media folder has lost its files, as when a container without a volume was replaced. */
import * as Problems from "@rookery/domain/health/Problems"
import * as NewestUploads from "@rookery/store/media/NewestUploads"
import { Effect } from "effect"
import { access } from "node:fs/promises"
import { join } from "node:path"
import type { Check } from "./Check.ts"

const isMissing = (path: string) =>
  Effect.tryPromise(() =>
    access(path).then(() => false, (error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return true
      throw error
    })
  )

export const make = (folder: string): Check => ({
  name: "media",
  title: "Media files",
  fine: "the newest uploads are in the media folder",
  needs: "server",
  run: Effect.gen(function*() {
    const missing = yield* Effect.filter(yield* NewestUploads.keys, (key) => isMissing(join(folder, key)))
    // An upload may have been deleted meanwhile.
    const isLost = missing.length > 0 && (yield* NewestUploads.keys).some((key) => missing.includes(key))
    return isLost ? [Problems.make("media-missing", { folder })] : []
  })
})
