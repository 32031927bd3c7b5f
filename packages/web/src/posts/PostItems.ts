/** What one can do with a post, as items for its menu. */
import redraftIcon from "@phosphor-icons/core/assets/regular/arrow-counter-clockwise.svg?raw"
import { type QueryClient, useQueryClient } from "@tanstack/react-query"
import { useContext } from "react"
import type { Api, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { changePost } from "../api/Cache.ts"
import { visibilityOf } from "../audience/Visibility.ts"
import { useMe } from "../auth/Accounts.ts"
import { forYouItems } from "../forYou/Reasons.ts"
import { groupOf, isInPrivateGroup } from "../groups/Group.ts"
import { leave, navigate } from "../navigation/History.ts"
import { MatchContext } from "../navigation/Page.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import type { MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { KindContext } from "../timelines/Kind.ts"
import { useWords, type Words } from "../words/Words.ts"
import { draftOf, writtenText } from "../write/drafts/Draft.ts"
import { keyOf, save } from "../write/drafts/StoredDrafts.ts"
import { remove } from "../write/Send.ts"
import { pathOfPost } from "./Addresses.ts"
import { findReason } from "./Reasons.ts"

interface Context {
  readonly api: Api
  readonly queries: QueryClient
  readonly words: Words
  /** The id of the viewer. */
  readonly me: string
  readonly post: Post
}

/** Deletes the post, and opens its text as a draft. */
const rewrite = async ({ api, me, post, queries }: Context): Promise<void> => {
  const draft = draftOf(post, writtenText(await api.v1.statuses.$select(post.id).source.fetch()))
  // The address has the audience too, for an author who discards the text and starts again.
  const target = new URLSearchParams({
    ...(post.inReplyToId ? { reply: post.inReplyToId } : {}),
    again: post.id,
    ...(draft.group === undefined ? { visibility: visibilityOf(post) } : { group: draft.group })
  }).toString()
  // The draft comes first, so that the text is never lost.
  save(localStorage, keyOf(me, target), { draft, at: Date.now() })
  await remove(api, queries, post)
  navigate(`/write?${target}`)
}

const editItems = ({ api, post, queries, words }: Context): ReadonlyArray<MenuItem> => {
  const isPinned = post.pinned
  const pin = async (): Promise<void> => {
    const target = api.v1.statuses.$select(post.id)
    await (isPinned ? target.unpin() : target.pin())
    changePost(queries, post.id, (current) => ({ ...current, pinned: !isPinned }))
    say(isPinned ? words.write.unpinned : words.write.pinned)
  }
  return [
    { id: "edit", icon: "pencil", label: words.write.edit, href: `/write?edit=${post.id}` },
    // The server pins only posts that all the author's followers can see.
    ...(post.visibility === "direct" || post.audience !== undefined || isInPrivateGroup(post)
      ? []
      : [{
        id: "pin",
        icon: "pin" as const,
        label: isPinned ? words.write.unpin : words.write.pin,
        run: () => void pin().catch((error: unknown) => say(explainFailure(error, words)))
      }])
  ]
}

const deleteItems = (context: Context): ReadonlyArray<MenuItem> => {
  const { api, post, queries, words } = context
  const askAndRun = (text: string, yes: string, act: () => Promise<unknown>): void =>
    ask(
      { text, yes, no: words.write.keep },
      () => void act().catch((error: unknown) => say(explainFailure(error, words)))
    )
  return [
    {
      id: "rewrite",
      drawing: redraftIcon,
      label: words.write.rewrite,
      startsGroup: true,
      isDangerous: true,
      run: () => askAndRun(words.write.rewriteQuestion, words.write.rewrite, () => rewrite(context))
    },
    {
      id: "delete",
      icon: "trash",
      label: words.write.delete,
      isDangerous: true,
      run: () => askAndRun(words.write.deleteQuestion, words.write.delete, async () => {
        await remove(api, queries, post, { deleteMedia: true })
        // The page of the post has nothing to show any more.
        if (location.pathname === pathOfPost(post)) leave()
        say(words.write.deleted)
      })
    }
  ]
}

const muteItem = ({ api, post, queries, words }: Context): MenuItem => {
  const isMuted = post.muted
  const run = (): void => {
    const target = api.v1.statuses.$select(post.id)
    const sent = isMuted ? target.unmute() : target.mute()
    sent.then(() => {
      changePost(queries, post.id, (current) => ({ ...current, muted: !isMuted }))
      say(isMuted ? words.write.unmuted : words.write.muted)
    }, (error: unknown) => say(explainFailure(error, words)))
  }
  return {
    id: "mute-conversation",
    icon: isMuted ? "bell" : "bellSlash",
    label: isMuted ? words.write.unmute : words.write.mute,
    run
  }
}

/** Returns the items for a post. `entry` is the post itself, or the repost that brought it to the viewer. */
export const usePostItems = (post: Post, entry: Post): ReadonlyArray<MenuItem> => {
  const api = useApi()
  const queries = useQueryClient()
  const words = useWords()
  const me = useMe()?.id
  const kind = useContext(KindContext)
  const match = useContext(MatchContext)
  const copy = (): void => {
    navigator.clipboard.writeText(post.url ?? post.uri).then(() => say(words.write.copied), () => say(words.notDone))
  }
  const explain = (): void => {
    const group = groupOf(post)
    const isHereForGroup = group !== undefined && entry === post && (kind === "home" || kind === "group")
    if (isHereForGroup) return void say(words.group.why(`@${group.acct}`))
    findReason({ api, kind, entry, match, words }).then(
      say,
      (error: unknown) => say(explainFailure(error, words))
    )
  }
  const why: MenuItem = { id: "why", icon: "question", label: words.write.why, run: explain }
  const items: ReadonlyArray<MenuItem> = [
    { id: "copy", icon: "link", label: words.write.copyLink, run: copy },
    ...(post.visibility === "direct" ? [] : kind === "forYou" ? forYouItems({ api, queries, words, post }) : [why])
  ]
  if (me === undefined) return items
  const context = { api, queries, words, me, post }
  const isOwn = post.account.id === me
  const takesPart = isOwn || post.inReplyToAccountId === me || post.mentions.some(({ id }) => id === me)
  const mute = takesPart ? [muteItem(context)] : []
  return isOwn ? [...editItems(context), ...items, ...mute, ...deleteItems(context)] : [...items, ...mute]
}
