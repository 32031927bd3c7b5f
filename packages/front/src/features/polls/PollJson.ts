/**
 * Renders polls. Unlike the rest of a status, a poll depends on the viewer and on the time, so it is rendered for each
 * answer.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Poll } from "@rookery/domain/polls/Poll"
import type * as Emoji from "../community/Emoji.ts"

/**
 * The `Poll` entity. A poll has the id of its post. `choices` has the positions that the viewer chose; undefined if
 * they did not vote. `emojis` are those of the whole post.
 */
export const entity = (
  id: PostId,
  poll: Poll,
  choices: ReadonlyArray<number> | undefined,
  emojis?: ReadonlyArray<Emoji.Entity>
) => {
  const hasExpired = poll.expiresAt <= Date.now()
  const isHidden = poll.hideTotals && !hasExpired
  return {
    id: String(id),
    expires_at: new Date(poll.expiresAt).toISOString(),
    expired: hasExpired,
    multiple: poll.multiple,
    votes_count: poll.votes.reduce((sum, votes) => sum + votes, 0),
    voters_count: poll.voters,
    voted: choices !== undefined,
    own_votes: choices ?? [],
    options: poll.options.map((title, i) => ({ title, votes_count: isHidden ? null : poll.votes[i] ?? 0 })),
    emojis: emojis?.filter(({ shortcode }) => poll.options.some((title) => title.includes(`:${shortcode}:`))) ?? []
  }
}
