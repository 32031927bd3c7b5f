/** `EventStreams` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/EventStreams.ts"
import { completed, notificationSubjects } from "./Defaults.ts"
import type { ResumableStreamDeps } from "./ResumableStream.ts"

export * from "../../src/features/streaming/EventStreams.ts"

export type EventStreamDeps = Omit<Live.EventStreamDeps, "resume"> & { readonly resume: ResumableStreamDeps }

/** @public */
export const tryServe = (deps: EventStreamDeps) =>
  Live.tryServe({
    ...deps,
    resume: completed<Live.EventStreamDeps["resume"], "notificationSubjects">(deps.resume, { notificationSubjects })
  })
