/** `SnapshotSaver` for programs that were written against a release. */
import * as Live from "../src/userTimeline/SnapshotSaver.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/userTimeline/SnapshotSaver.ts"

/** @public */
export const start = asFiber(Live.start)
