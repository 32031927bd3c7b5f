/** `MediaRoutes` for programs that were written against a release. */
import * as Live from "../../../src/features/media/MediaRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/media/MediaRoutes.ts"

/** @public */
export const routes = supply(Live.routes, { clipUpload: undefined, fileUpload: undefined })
