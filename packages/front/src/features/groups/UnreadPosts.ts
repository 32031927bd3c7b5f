/** The number of unread posts in a member's groups, by the rules of the groups' timelines. */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Unread } from "@rookery/store/groups/GroupStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { visiting } from "../../read/Relationships.ts"
import type { Account } from "../auth/Identity.ts"
import * as Counts from "../Counts.ts"

/** Leaves out the groups that the viewer is not in. */
export const of = Effect.fnUntraced(
  function*(deps: Pick<Deps, "groups" | "reader">, viewer: Account, groups: ReadonlyArray<AccountId>) {
    const found = yield* deps.groups.store.unread(viewer.id, groups)
    const each = Counts.checkedOfEach(found.filter(({ count }) => count > 0).length)
    const hidden = new Set(found.flatMap(({ posts }) => posts.slice(0, each)))
    if (hidden.size === 0) return found
    for (const { rendered } of yield* deps.reader.visible(visiting(viewer, "everyGroup"), [...hidden], "profile")) {
      hidden.delete(rendered.id)
    }
    return found.map((one): Unread => ({
      ...one,
      count: Math.min(one.posts.filter((id) => !hidden.has(id)).length, Groups.unreadMax)
    }))
  }
)
