/** `CatchUp` for programs that were written against a release. */
import * as Live from "../../src/features/streaming/channels/CatchUp.ts"

export * from "../../src/features/streaming/channels/CatchUp.ts"

type Given = Parameters<typeof Live.make>

/** @public */
export const make = (people: Given[0], store: Given[1], dispatch: Given[2]) =>
  Live.make(people, store, dispatch, () => {})
