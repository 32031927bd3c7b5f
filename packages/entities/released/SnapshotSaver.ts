/** `SnapshotSaver` for programs that were written against a release. */
import * as Live from "../src/timelines/memory/SnapshotSaver.ts"
import { asFiber } from "./AsFiber.ts"

export * from "../src/timelines/memory/SnapshotSaver.ts"

/** @public */
export const start = asFiber(Live.start)
