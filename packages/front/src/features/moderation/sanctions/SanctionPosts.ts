/** The posts that sanctions name. A suspended or frozen person can read them in no other way. */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Audience from "@rookery/domain/posts/Audience"
import type { Background, Sanction } from "@rookery/store/moderation/sanctions/SanctionStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"

export interface Excerpt {
  readonly id: string
  readonly created_at: string
  readonly deleted: boolean
  /** The content warning and the text. Empty if the post is gone without a kept text, or not for this reader. */
  readonly text: string
  readonly media_count: number
}

/** Loads the posts, and returns a function that gives those of one of the sanctions. `kept` is for the staff. */
export const load = (
  { hydration }: Pick<Deps, "hydration">,
  sanctions: ReadonlyArray<Sanction>,
  reader: AccountId
): Effect.Effect<(sanction: Sanction, kept?: Background["kept"]) => ReadonlyArray<Excerpt>, StoreError> => {
  const ids = [...new Set(sanctions.flatMap(({ posts }) => posts))]
  return Effect.map(hydration.posts(ids), (items) => {
    const byId = new Map(ids.map((id, i) => [id, items[i]?.rendered.post]))
    return ({ account, posts }, kept) =>
      posts.map((id) => {
        const post = byId.get(id)
        const shown = account === reader || (post !== undefined && Audience.isOpen(Audience.of(post)))
          ? post
          : undefined
        return {
          id: String(id),
          created_at: new Date(PastIds.millisOf(id)).toISOString(),
          deleted: post === undefined && !hydration.isUnavailable(id),
          text: kept?.text ?? [shown?.spoiler, shown && PostText.shownOf(shown)].filter(Boolean).join("\n\n"),
          media_count: kept?.mediaCount ?? shown?.media.length ?? 0
        }
      })
  })
}
