/** `MediaFileRoutes` for programs that were written against a release. */
import type { ByteRange, MediaStore } from "@rookery/store/internal/media/MediaStore"
import * as Live from "../../../src/features/media/MediaFileRoutes.ts"
import { supplyGroups } from "../Groups.ts"

export * from "../../../src/features/media/MediaFileRoutes.ts"

type LiveNeeds = Parameters<typeof Live.routes>[0]
type Get = MediaStore["Service"]["get"]

/** A store of 0.2 has no `putFile`, and does not know ranges that count from the end. */
interface Objects {
  readonly get: (key: string, range?: ByteRange) => ReturnType<Get>
  readonly putFile?: unknown
}

interface Needs extends Omit<LiveNeeds, "objects"> {
  readonly objects: Objects
}

/** Such a store is asked for the whole object, which HTTP allows. */
const withSuffixes = (deps: Needs): LiveNeeds => {
  const { objects } = deps
  if (objects.putFile !== undefined) return deps as LiveNeeds
  const get: Get = (key, range) => objects.get(key, range !== undefined && "last" in range ? undefined : range)
  return { ...deps, objects: { get } }
}

/** @public */
export const routes = supplyGroups((deps: Needs) => Live.routes(withSuffixes(deps)))
