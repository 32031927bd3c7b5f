/** `StatusRoutes` for programs that were written against a release. */
import { Effect } from "effect"
import type { GroupLookup } from "../../../src/features/groups/GroupLookup.ts"
import * as Live from "../../../src/features/posts/StatusRoutes.ts"
import { groups, interactions, supply } from "../Defaults.ts"

export * from "../../../src/features/posts/StatusRoutes.ts"

const supplied = supply(Live.routes, {
  interactions,
  clipUpload: undefined,
  // Names of groups are plain mentions, and the database narrows a post to a private one.
  groups,
  // A repeated `external_id` is then found by the actor.
  posts: { byRequestKey: () => Effect.undefined },
  // Nobody counts as a follower, so posts that only followers may quote are refused.
  blocksAndMutes: { followees: () => Effect.succeed(() => false) }
})

type Given = Parameters<typeof supplied>[0]
type Groups = Pick<GroupLookup, "find" | "isMember" | "named">

/** A lookup of release 0.4 finds one name at a time, and no deleted group. */
const withAddressed = (groups: Groups): Given["groups"] => ({
  addressed: (me, names) =>
    Effect.map(
      Effect.forEach(names, (name) => groups.named(me, name)),
      (found) => found.flatMap((group, i) => group ? [{ ...group, username: names[i]!, isClosed: false }] : [])
    ),
  ...groups
})

/** @public */
export const routes = (given: Omit<Given, "groups"> & { readonly groups?: Groups | undefined }) =>
  supplied({ ...given, groups: given.groups && withAddressed(given.groups) })

/** @public */
export const published = supply(Live.published, { interactions })

/** @public */
export const removed = supply(Live.removed, { interactions })
