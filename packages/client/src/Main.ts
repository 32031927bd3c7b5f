/** `@rookery/client`: what runs in browsers and in Node. */
export type * from "./Api.ts"
export { type Client, createClient } from "./Client.ts"
export type { LiveOptions, LiveSnapshot, LiveTimeline } from "./LiveTimeline.ts"
export { accountRef, postRef } from "./References.ts"
export { RookeryError } from "./RookeryError.ts"
export type { ClientOptions } from "./Transport.ts"
