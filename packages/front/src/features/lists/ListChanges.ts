/** What changes of lists invalidate, and what keeps their cached timelines current. */
import { Effect } from "effect"
import * as Invalidations from "../../cache/Invalidations.ts"
import type { Deps } from "../../Deps.ts"
import type { Account } from "../auth/Identity.ts"
import type { ListCache } from "./ListCache.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "bus"> {
  readonly listCache: ListCache
}

/**
 * A list's settings or members changed, or it was deleted. The viewer context knows who is in an exclusive list. Call it
 * for a repeated request too, whose first attempt may have failed between its commit and its invalidation.
 */
export const changed = (deps: Needs, me: Account, list: bigint): Effect.Effect<void> =>
  Effect.suspend(() => {
    deps.listCache.drop(me.id, list)
    deps.blocksAndMutes.drop(me.id)
    return Invalidations.announce(deps, { _tag: "RelationChanged", accountIds: [String(me.id)], listId: String(list) })
  })

export const listener = ({ listCache }: Pick<Needs, "listCache">): Invalidations.Listener => ({
  AuthorsPosted: ({ accountIds, postIds }) =>
    accountIds.forEach((id, i) => listCache.posted(BigInt(id), BigInt(postIds[i] ?? 0))),
  Imported: () => listCache.clear(),
  RelationChanged: ({ accountIds, listId }) => {
    if (listId !== undefined) listCache.drop(BigInt(accountIds[0]!), BigInt(listId))
  },
  clear: () => listCache.clear()
})
