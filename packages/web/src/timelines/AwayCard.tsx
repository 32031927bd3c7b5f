/** "While you were away": who posted how much during a break, and which posts got replies. */
import { skipToken, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { home } from "../api/Queries.ts"
import { Name } from "../community/CustomEmoji.tsx"
import { Avatar } from "../parts/Avatar.tsx"
import { pathOfAccount, pathOfPost } from "../posts/Addresses.ts"
import { directionOfHtml } from "../posts/Direction.ts"
import { excerpt } from "../posts/PlainText.ts"
import { textlessLabel } from "../posts/Textless.ts"
import { track } from "../reactions/OnScreen.ts"
import { useWords } from "../words/Words.ts"
import { authorsOf, awayKey, type Missed, mostAnswered } from "./Away.ts"
import { useShowWaiting } from "./NewPosts.tsx"

const authorsMax = 4
const postsMax = 3

export const AwayCard = (): ReactNode => {
  const words = useWords()
  const show = useShowWaiting(home)
  const { data: missed } = useQuery<Missed | null>({ queryKey: awayKey, queryFn: skipToken })
  if (!missed) return null
  const { hasGap, items } = missed
  const authors = authorsOf(items)
  return (
    <section className="away" aria-label={words.whileAway}>
      <header>
        <h2>{words.whileAway}</h2>
        <p className="quiet">
          {hasGap ? words.manyPosts(items.length) : words.awayPosts(items.length, authors.length)}
        </p>
      </header>
      <ul className="away-authors">
        {authors.slice(0, authorsMax).map(({ account, count }) => (
          <li key={account.id}>
            <a href={pathOfAccount(account)}>
              <Avatar account={account} size={36} />
              <bdi className="name">
                <Name account={account} />
              </bdi>{" "}
              <span className="quiet">{words.serverPosts(count)}</span>
            </a>
          </li>
        ))}
      </ul>
      {mostAnswered(items).slice(0, postsMax).map(({ friends, post }) => (
        <a key={post.id} ref={(link) => track(link!, post.id)} className="away-post" href={pathOfPost(post)}>
          <span>
            <bdi className="name">
              <Name account={post.account} />
            </bdi>{" "}
            <bdi dir={directionOfHtml(post.spoilerText || post.content)}>
              {post.spoilerText || excerpt(post.content, 90) || textlessLabel(post, words)}
            </bdi>
          </span>
          <span className="quiet">
            {friends > 0 ? words.friendsReplied(friends) : words.replyCount(post.repliesCount)}
          </span>
        </a>
      ))}
      <button type="button" className="button" onClick={show}>{words.showNew}</button>
    </section>
  )
}
