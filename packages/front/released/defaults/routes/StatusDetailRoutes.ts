/** `StatusDetailRoutes` for programs that were written against a release. */
import { Effect } from "effect"
import * as Live from "../../../src/features/posts/StatusDetailRoutes.ts"
import { noCrowds, type SharedReads } from "../../../src/features/posts/threads/SharedReads.ts"
import { whole } from "../../../src/read/Owners.ts"
import { supplyRemotePosts } from "../Defaults.ts"

export * from "../../../src/features/posts/StatusDetailRoutes.ts"

type Needs = Omit<Parameters<typeof Live.routes>[0], "sharedReads">

const unshared = ({ posts }: Needs): SharedReads => ({
  ...noCrowds,
  branches: ({ id }, query) => posts.branches(id, query),
  candidates: ({ author, id }, _isInCrowd, screened) => Effect.flatMap(posts.topReplies(id, author, screened), whole)
})

/** @public */
export const routes = supplyRemotePosts((needs: Needs) => Live.routes({ ...needs, sharedReads: unshared(needs) }))
