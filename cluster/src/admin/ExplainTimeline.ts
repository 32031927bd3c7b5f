/** Explains home timelines to operators, from the database. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as HomeExplanation from "@rookery/front/features/timelines/HomeExplanation"
import * as HomeTimeline from "@rookery/front/features/timelines/HomeTimeline"
import * as Hydration from "@rookery/front/read/Hydration"
import * as Reader from "@rookery/front/read/Reader"
import * as RemotePosts from "@rookery/front/read/RemotePosts"
import * as ViewerContext from "@rookery/front/read/ViewerContext"
import * as ViewerStates from "@rookery/front/read/ViewerStates"
import { defaultLimits } from "@rookery/front/Settings"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { FilterStore } from "@rookery/store/filters/FilterStore"
import { PollStore } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import * as accounts from "./Accounts.ts"
import { AdminError } from "./AdminError.ts"
import * as AppIds from "./AppIds.ts"

/** Makes the parts of a front that decide what a person sees. */
const makeParts = Effect.fnUntraced(function*(publicUrl: string) {
  const [posts, follows, people] = [yield* PostStore, yield* FollowStore, yield* AccountStore]
  const blocksAndMutes = yield* ViewerContext.make({
    relations: yield* RelationStore,
    filters: yield* FilterStore,
    follows
  })
  const hydration = yield* Hydration.make({ posts, accounts: people }, { publicUrl }, defaultLimits, RemotePosts.none)
  const viewerStates = yield* ViewerStates.make(
    { oauth: yield* OAuthStore, polls: yield* PollStore, posts },
    blocksAndMutes
  )
  const reader = Reader.make(hydration, viewerStates, { follows, blocksAndMutes })
  const { followedReposts, homePage } = yield* TimelineStore
  return { blocksAndMutes, followedReposts, follows, homePage, hydration, reader }
})

/** Returns the id at the end of a post's address, or the id itself. */
const idOf = (post: string) => {
  const id = Snowflake.parse(/(?:^|\/)([0-9]{1,19})\/?$/.exec(post)?.[1] ?? "")
  return id === undefined
    ? new AdminError({ message: `"${post}" is neither the id nor the address of a post` })
    : Effect.succeed(id)
}

/** Returns whether the home timeline of `username` has the post, and why, as a sentence. */
export const explain = Effect.fnUntraced(function*(username: string, post: string, publicUrl: string) {
  const account = yield* accounts.find(username)
  const id = yield* AppIds.isReference(post) ? AppIds.postOf(post, account.id) : idOf(post)
  const parts = yield* makeParts(publicUrl)
  const skeleton = HomeTimeline.idsFromDatabase(parts, account)
  const explanation = yield* HomeExplanation.explainWithReposts(parts, account, id, skeleton)
  return { isShown: explanation.isShown, sentence: HomeExplanation.sentenceOf(explanation, `@${account.username}`) }
})
