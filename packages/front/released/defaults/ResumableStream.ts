/** `ResumableStream` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/ResumableStream.ts"
import { notificationSubjects, supply, type Without } from "./Defaults.ts"

export * from "../../src/features/streaming/ResumableStream.ts"

/** @public */
export type ResumableStreamDeps = Without<Live.ResumableStreamDeps, "notificationSubjects">

/** @public */
export const make = supply(Live.make, { notificationSubjects })
