/**
 * Remembers the posts that this front will probably need soon: new ones, and cached ones that a change has dropped. The
 * next statement that loads posts takes them along. Otherwise each front would need a statement for each such post.
 *
 * Only ids are kept. The posts come from Postgres, and are cached only if nothing invalidates them during the statement
 * (`SideLoads.ts`).
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"

export interface LikelyPosts {
  readonly add: (id: bigint) => void
  /** Returns some of the remembered ids that `isWanted`, oldest first, and forgets them. */
  readonly take: (isWanted: (id: bigint) => boolean) => ReadonlyArray<bigint>
}

/** A reader waits for these posts too. */
const perStatementMax = 64
const rememberedMax = 4_096
/** Few read an older post, and it would make the statement open more partitions. */
const ageMillisMax = 86_400_000

export const make = (): LikelyPosts => {
  const remembered = new Set<bigint>()
  return {
    add: (id) => {
      if (Snowflake.millisOf(id) >= Date.now() - ageMillisMax) RecentKeys.isRepeat(remembered, id, rememberedMax)
    },
    take: (isWanted) => {
      const taken: Array<bigint> = []
      for (const id of remembered) {
        remembered.delete(id)
        if (isWanted(id) && taken.push(id) === perStatementMax) break
      }
      return taken
    }
  }
}
