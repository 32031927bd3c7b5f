/** A poll: the form to vote, or the result. */
import { useQueryClient } from "@tanstack/react-query"
import { type ReactNode, type SubmitEvent, useEffect, useEffectEvent, useState } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { useIsBanned } from "../groups/useIsBanned.ts"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { useNow } from "../parts/Time.tsx"
import { isServer } from "../Platform.ts"
import { directionOf } from "../posts/Direction.ts"
import { MarkedText } from "../posts/Marks.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { type Poll, reloadPoll, showPoll } from "./Polls.ts"

/** With several choices, shares are of the people who voted, and not of their ticks. */
const totalOf = (poll: Poll): number => poll.votersCount ?? poll.votesCount

const Results = ({ emojis, poll }: Pick<Post, "emojis"> & { readonly poll: Poll }): ReactNode => {
  const { code } = useLocale()
  const share = new Intl.NumberFormat(code, { style: "percent" })
  const total = totalOf(poll)
  return (
    <ul className="poll">
      {poll.options.map(({ title, votesCount }, i) => {
        const part = total > 0 ? (votesCount ?? 0) / total : 0
        return (
          <li key={i} className="poll-option">
            <progress max={1} value={part} aria-hidden="true" />
            <span dir={directionOf(title)}>
              <MarkedText text={title} emojis={emojis} />
              {poll.ownVotes.includes(i) && " ✓"}
            </span>
            <span className="poll-share">{votesCount === null ? "" : share.format(part)}</span>
          </li>
        )
      })}
    </ul>
  )
}

const Ends = ({ at }: { readonly at: string }): ReactNode => {
  const { code, words } = useLocale()
  const now = useNow()
  const time = Date.parse(at)
  return (
    <time dateTime={at} title={Times.full(time, code)}>
      {words.pollEnds(isServer ? Times.date(time, code) : Times.relative(time, now, code))}
    </time>
  )
}

const PollOf = ({ poll, post }: { readonly poll: Poll; readonly post: Post }): ReactNode => {
  const me = useMe()
  const api = useApi()
  const queries = useQueryClient()
  const { words } = useLocale()
  const [isSending, setSending] = useState(false)
  const now = useNow()
  const hasEnded = poll.expired || Date.parse(poll.expiresAt ?? "") <= now
  const show = (result: Poll): void => showPoll(queries, post.id, result)
  const reload = (): Promise<void> => reloadPoll(api, queries, post.id, poll.id)
  // The loaded totals are old, or hidden. Each tick of the clock asks until the final ones are there.
  const staleAt = hasEnded && !poll.expired ? now : undefined
  const loadResult = useEffectEvent(reload)
  useEffect(() => {
    if (staleAt !== undefined) void loadResult()
  }, [staleAt])
  const isOpen = me !== undefined && !hasEnded && !poll.voted && post.account.id !== me.id
  const isBanned = useIsBanned(isOpen ? post : undefined)
  // A tick belongs to a position, so an edit of the options must clear it.
  const optionsKey = JSON.stringify(poll.options.map(({ title }) => title))
  const vote = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const choices = new FormData(event.currentTarget).getAll("choice").map(Number)
    if (choices.length === 0) return
    setSending(true)
    api.v1.polls.$select(poll.id).votes.create({ choices }).then(show, (error: unknown) => {
      say(explainFailure(error, words))
      // The poll has probably changed. If it cannot be read either, the message has said why.
      return reload()
    }).finally(() => setSending(false))
  }
  return (
    <div className="post-poll">
      {isOpen && !isBanned
        ? (
          <form key={optionsKey} className="poll" onSubmit={vote}>
            {poll.options.map(({ title }, i) => (
              <label key={i} className="poll-choice">
                <input type={poll.multiple ? "checkbox" : "radio"} name="choice" value={i} />
                <span dir={directionOf(title)}>
                  <MarkedText text={title} emojis={post.emojis} />
                </span>
              </label>
            ))}
            <button className="button" disabled={isSending}>{words.vote}</button>
          </form>
        )
        : <Results poll={poll} emojis={post.emojis} />}
      <p className="quiet">
        {poll.multiple ? words.voters(totalOf(poll)) : words.votes(poll.votesCount)} ·{" "}
        {hasEnded || !poll.expiresAt ? words.pollEnded : <Ends at={poll.expiresAt} />}
      </p>
    </div>
  )
}

export const PollView = ({ post }: { readonly post: Post }): ReactNode =>
  post.poll && <PollOf poll={post.poll} post={post} />
