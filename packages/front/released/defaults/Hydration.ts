/** `Hydration` for programs that were written against a release. */
import * as Live from "../../src/read/Hydration.ts"
import { type ReleasedRemotePosts, remotePostsOf } from "./Defaults.ts"

export * from "../../src/read/Hydration.ts"

type Arguments = Parameters<typeof Live.make>

/** @public */
export const make = (
  stores: Arguments[0],
  addresses: Arguments[1],
  limits: Arguments[2],
  remotePosts: ReleasedRemotePosts
): ReturnType<typeof Live.make> => Live.make(stores, addresses, limits, remotePostsOf(remotePosts))
