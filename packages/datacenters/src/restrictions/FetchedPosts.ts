/** A front's part of the rule: a private post that it has fetched needs its owner's restrictions before it is shown. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import { Effect } from "effect"
import { audienceOf, type ReplicatedPost } from "../messages/ReplicatedChange.ts"
import type { Linked } from "../Topology.ts"

/**
 * Catches up with the owner if the posts of one answer need that, and returns those that may not be shown yet. `rows` has
 * the versions that are stored here, for which a runner has kept the rule already.
 */
export const withheld = Effect.fnUntraced(function*(
  { restrictions }: Linked,
  owner: number,
  posts: Iterable<ReplicatedPost>,
  rows: ReadonlyArray<{ readonly id: PostId; readonly version: number }>
): Effect.fn.Return<ReadonlyArray<PostId>> {
  const unchecked = [...posts].filter((post) =>
    !Audience.isOpen(audienceOf(post)) && !rows.some(({ id, version }) => id === post.id && version >= post.version)
  )
  if (restrictions === undefined || unchecked.length === 0) return []
  return (yield* restrictions.tryCatchUp(owner, unchecked[0]!.senderPositions)) ? [] : unchecked.map(({ id }) => id)
})
