/** `LiveEvents` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/channels/LiveEvents.ts"
import { completed, notificationSubjects, retries } from "./Defaults.ts"
import type { DispatchDeps } from "./Dispatch.ts"

export * from "../../src/features/streaming/channels/LiveEvents.ts"

type Given = Parameters<typeof Live.make>

/** @public */
export const make = (deps: Given[0], frontId: string, dispatching: DispatchDeps) =>
  Live.make(
    deps,
    frontId,
    completed<Given[2], "notificationSubjects" | "retries">(dispatching, { notificationSubjects, retries })
  )
