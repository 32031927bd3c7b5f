/** `PublicTimelineStreams` for programs that were written against a release. */
import * as Live from "../../src/features/timelines/PublicTimelineStreams.ts"
import { completed, retries, type Without } from "./Defaults.ts"

/** @public */
export type PublicTimelineDeps = Without<Live.PublicTimelineDeps, "retries">

/** @public */
export const listen = (bus: Parameters<typeof Live.listen>[0], deps: PublicTimelineDeps) =>
  Live.listen(bus, completed<Live.PublicTimelineDeps, "retries">(deps, { retries }))
