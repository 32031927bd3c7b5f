/** `ScheduledPosts` for programs that were written against a release. */
import * as LaterStores from "@rookery/store/internal/releases/LaterStores"
import * as Live from "../src/posts/ScheduledPosts.ts"

export * from "../src/posts/ScheduledPosts.ts"

/** @public */
export const start = (...args: Parameters<typeof Live.start>) => LaterStores.provide(Live.start(...args))
