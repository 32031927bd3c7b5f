/** `RelationWriter` for programs that were written against a release. It changes the own window by a message too. */
import { unlessMoving } from "../src/Unavailability.ts"
import * as Live from "../src/userTimeline/RelationWriter.ts"

export * from "../src/userTimeline/RelationWriter.ts"

export type RelationWriterDeps = Omit<Live.RelationWriterDeps, "changeOwnWindow">

/** @public */
export const make = (runner: Parameters<typeof Live.make>[0], deps: RelationWriterDeps): Live.RelationWriter =>
  Live.make(runner, {
    ...deps,
    changeOwnWindow: (window) => unlessMoving(runner.directory, window.readerShard, Live.updateWindow(runner, window))
  })
