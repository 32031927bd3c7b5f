/** Who liked a post, who reposted it, or its quotes. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { postQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { notifiedOf } from "../notifications/Texts.ts"
import { PagedList } from "../parts/LongList.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { QuoteList } from "../quotes/QuoteList.tsx"
import { reactionsOf } from "../reactions/Likes.ts"
import { Counted, pathOfReaction } from "../reactions/ReactionChips.tsx"
import { useWords } from "../words/Words.ts"
import { nameOf, pathOfPost } from "./Addresses.ts"
import { emojiIn, type Reaction, reactionsQuery } from "./Reactions.ts"

interface EmojiProps {
  readonly post: Post
  readonly emoji: string | undefined
}

/** Narrows the likes to those with one emoji. */
const EmojiLinks = ({ emoji, post }: EmojiProps): ReactNode => {
  const words = useWords()
  const current = (name?: string) => name === emoji ? "page" as const : undefined
  return reactionsOf(post).length > 0 && (
    <nav className="reactions reactions-choice" aria-label={words.threads.reactions}>
      <a href={`${pathOfPost(post)}/likes`} aria-current={current()}>
        <span className="reaction">{notifiedOf(words).show.all}</span>
      </a>
      {reactionsOf(post).map((one) => (
        <a key={one.name} href={pathOfReaction(post, one)} aria-current={current(one.name)}>
          <Counted reaction={one} />
        </a>
      ))}
    </nav>
  )
}

const List = ({ emoji, kind, post }: EmojiProps & { readonly kind: Reaction }): ReactNode => {
  const { openPostPage, threads: words } = useWords()
  const query = useInfiniteQuery(reactionsQuery(useApi(), post.id, kind, emoji))
  // The counters include people whom the reader has blocked or muted.
  const [count, nobody] = kind === "likes"
    ? [post.favouritesCount, words.noLikes]
    : [post.reblogsCount, words.noReposts]
  return (
    <PagedList
      query={query}
      empty={
        <Empty title={count > 0 ? words.hiddenPeople : nobody}>
          <a className="button" href={pathOfPost(post)}>{openPostPage}</a>
        </Empty>
      }
    >
      {(person) => <PersonRow key={person.id} account={person} />}
    </PagedList>
  )
}

type Tab = Reaction | "quotes"

const makePage = (kind: Tab) =>
  function ReactionsPage({ params, query }: PageProps): ReactNode {
    const words = useWords()
    const me = useMe()
    const { data, error, refetch } = useQuery({ ...postQuery(useApi(), params["id"]!), staleTime: 0 })
    if (isMissing(error)) return <Missing />
    if (data === undefined) return error === null ? <Loading /> : <Failed onRetry={() => void refetch()} />
    const post = data.reblog ?? data
    const emoji = emojiIn(query, post, kind)
    const tab = (name: Tab, label: string): ReactNode => (
      <a href={`${pathOfPost(post)}/${name}`} aria-current={name === kind ? "page" : undefined}>{label}</a>
    )
    const title = words.threads.postBy(nameOf(post.account))
    return (
      <>
        <PageHeader title={title} hasBack />
        <nav className="tabs" aria-label={title}>
          {tab("likes", words.likedBy(post.favouritesCount))}
          {tab("reposts", words.repostedBy(post.reblogsCount))}
          {me !== undefined && tab("quotes", words.quote.count(post.quotesCount))}
        </nav>
        {kind === "likes" && <EmojiLinks post={post} emoji={emoji} />}
        {kind === "quotes" ? <QuoteList post={post} /> : <List post={post} kind={kind} emoji={emoji} />}
      </>
    )
  }

export const likes = { default: makePage("likes") }
export const reposts = { default: makePage("reposts") }
export const quotes = { default: makePage("quotes") }
