/** `DownloadRoutes` for programs that were written against a release. */
import { Effect } from "effect"
import * as Live from "../../../src/features/transfer/DownloadRoutes.ts"
import { supply } from "../Defaults.ts"

export * from "../../../src/features/transfer/DownloadRoutes.ts"

/** Presence is shown unless a person has turned that off, which 0.2 did not offer. */
const defaults = { notificationPolicies: { presenceShown: () => Effect.succeed(true) } }

/** @public */
export const routes = supply(Live.routes, defaults)

/** @public */
export const downloads = supply(Live.downloads, defaults)
