/** `SessionTable` for programs that were written against a release. */
export * from "../src/session/SessionState.ts"

/** @public */
export { channelChunksMax as feedChunksMax } from "../src/session/SessionState.ts"
