/** Says why a post is in "For you", and lets the reader ask for less of it. */
import type { QueryClient } from "@tanstack/react-query"
import type { Api, Post } from "../api/Api.ts"
import { removeFrom } from "../api/Cache.ts"
import { groupOf } from "../groups/Group.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { textsOf } from "../words/Areas.ts"
import { reasons as postReasons } from "../words/en/community/reasons.ts"
import { forYou } from "../words/en/forYou.ts"
import type { Words } from "../words/Words.ts"
import { type Reason, routesOf } from "./Queries.ts"

const unknownReason = (words: Words): string => textsOf(words, "reasons", postReasons).whyUnknown

export const sentenceOf = (words: Words, { account, action, hashtag, source }: Reason, post: Post): string => {
  const { reasons } = textsOf(words, "forYou", forYou)
  if (source === "followed_account") {
    const group = groupOf(post)
    return group === undefined ? reasons.follow(nameOf(post.account)) : words.group.why(`@${group.acct}`)
  }
  if (source === "followed_hashtag") return reasons.hashtag(hashtag!)
  if (source === "followees_engaged") return reasons[action!](nameOf({ ...account!, acct: account!.username }))
  // A later server may have more sources.
  return reasons[source] ?? unknownReason(words)
}

interface Context {
  readonly api: Api
  readonly queries: QueryClient
  readonly words: Words
  readonly post: Post
}

/** Returns the items that the menu of a post has in this timeline. */
export const forYouItems = ({ api, post, queries, words }: Context): ReadonlyArray<MenuItem> => {
  const texts = textsOf(words, "forYou", forYou)
  const routes = routesOf(api)
  const about = { statusId: post.id }
  const failed = (error: unknown): void => void say(explainFailure(error, words))
  const explain = async (): Promise<void> => {
    const { score, sources } = await routes.explain.fetch(about)
    const parts = sources.map((one) => `${sentenceOf(words, one, post)} (${(one.weight * one.value).toFixed(2)})`)
    say(score === null ? unknownReason(words) : [texts.score(score.toFixed(2)), ...parts].join(" · "))
  }
  const showLess = async (): Promise<void> => {
    await routes.showLess.create(about)
    removeFrom(queries, ["forYou", "popular", "community"], post.id)
    const undo = (): void => void routes.showLess.remove(about).then(() => say(words.saved), failed)
    say(texts.showingLess, { label: words.write.undo, run: undo })
  }
  return [
    { id: "why", icon: "question", label: words.write.why, run: () => void explain().catch(failed) },
    { id: "show-less", icon: "minus", label: texts.showLess, run: () => void showLess().catch(failed) }
  ]
}
