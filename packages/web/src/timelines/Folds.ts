/** Folds the replies of long conversations in home, so that one of them does not bury all other posts. */
import type { Post } from "../api/Api.ts"
import { isNewer } from "../api/Ids.ts"
import { rulesOf } from "../replies/Rules.ts"
import type { Row } from "./Rows.ts"

/** A conversation with more replies than this shows only the latest two. */
const unfoldedMax = 3
const latestMax = 2

interface Conversation {
  readonly place: string
  /** The topmost post, and its author's own thread. The button stands below them. */
  readonly head: ReadonlyArray<Row>
  /** The replies that stand with the head. */
  readonly replies: Array<Row>
  readonly folded: Set<string>
  /** How many replies of others it has had, on all pages so far. */
  count: number
}

const shownOf = ({ post }: Row): Post => post.reblog ?? post

/**
 * Leaves out hidden replies and those below them, except one's own. Conversations keep their places, so that the
 * reader's place passes a hidden reply, which would otherwise wait as a new post.
 */
export const withoutHidden = (rows: ReadonlyArray<Row>, me: string | undefined): ReadonlyArray<Row> => {
  const hidden = new Set(rows.flatMap((row) => {
    const rules = rulesOf(shownOf(row))
    return rules.hiddenReplyIds ?? rules.foldedReplyIds ?? []
  }))
  const replies = Map.groupBy(rows, ({ post }) => post.inReplyToId)
  // The loop also visits the ids that it adds.
  for (const id of hidden) for (const { post } of replies.get(id) ?? []) hidden.add(post.id)
  return rows.filter(({ post }) => post.account.id === me || !hidden.has(post.id)).map((row, i, all) => ({
    ...row,
    isAnswer: all[i - 1]?.place === row.place && shownOf(all[i - 1]!).id === shownOf(row).inReplyToId
  }))
}

const begin = (rows: ReadonlyArray<Row>, isOthers: (row: Row) => boolean): Conversation => {
  const author = shownOf(rows[0]!).account.id
  const end = rows.findIndex((row, i) => i > 0 && !(row.isAnswer && shownOf(row).account.id === author))
  const replies = end === -1 ? [] : rows.slice(end)
  const ids = replies.filter(isOthers).map(({ post }) => post.id).sort((a, b) => isNewer(a, b) ? -1 : 1)
  return {
    place: rows[0]!.place,
    head: end === -1 ? rows : rows.slice(0, end),
    replies,
    folded: new Set(ids.length > unfoldedMax ? ids.slice(latestMax) : []),
    count: ids.length
  }
}

/** A conversation is one column, so all replies to its head count as answers to the row above. */
const rowsOf = ({ folded, head, place, replies }: Conversation, opened: ReadonlySet<string>): ReadonlyArray<Row> => {
  const closed = new Set([...folded].filter((id) => !opened.has(id)))
  return [...head, ...replies.filter(({ post }) => !closed.has(post.id))].map((row, i, all) => ({
    post: row.post,
    place,
    isAnswer: i > 0 && [all[i - 1]!, ...head].some((above) => shownOf(above).id === shownOf(row).inReplyToId),
    ...i === head.length - 1 && closed.size > 0 && { folded: [...closed] }
  }))
}

/**
 * `opened` has the replies that the reader has unfolded. Their own stay in view on the first page of a conversation.
 * Replies from a later page go into its fold, so they change only a number among the rows that somebody is reading.
 */
export const fold = (rows: ReadonlyArray<Row>, me: string | undefined, opened: ReadonlySet<string>): Array<Row> => {
  const isOthers = ({ post }: Row): boolean => post.account.id !== me
  const all: Array<Conversation> = []
  /** By the ids of its posts, and of the missing post above them. */
  const known = new Map<string, Conversation>()
  for (const block of Map.groupBy(rows, ({ place }) => place).values()) {
    const parent = block[0]!.post.inReplyToId
    const earlier = parent ? known.get(parent) : undefined
    const conversation = earlier ?? begin(block, isOthers)
    for (const id of [parent ?? [], block.map((row) => shownOf(row).id)].flat()) known.set(id, conversation)
    // The earlier posts of an author's own thread are no replies of others.
    const above = earlier?.head.map(shownOf).find(({ id }) => id === parent)
    const isOwnThread = earlier?.count === 0 &&
      block.every(({ post }) => [post.inReplyToAccountId, above?.account.id].includes(post.account.id))
    if (earlier === undefined) all.push(conversation)
    else if (isOwnThread || (earlier.count += block.length) <= unfoldedMax) all.push(begin(block, isOthers))
    else {
      earlier.replies.unshift(...block)
      for (const { post } of block) earlier.folded.add(post.id)
    }
  }
  return all.flatMap((conversation) => rowsOf(conversation, opened))
}
