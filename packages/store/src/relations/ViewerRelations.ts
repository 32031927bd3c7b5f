/** What decides which posts a viewer sees: blocks, mutes, options of follows, groups, filters and followed hashtags. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { isMuteActive } from "./RelationRules.ts"
import { type BlockOrMute, blocksAndMutesMax, type BlocksAndMutesRow, relationBits } from "./RelationTypes.ts"

export interface Reason {
  readonly no: number
  readonly bits: number
  readonly languages: ReadonlyArray<string> | null
  /** Null in the row with the viewer's followed hashtags, which are in `languages`. */
  readonly id: AccountId | null
}

/**
 * SQL for every reason to hide posts from the viewer `i.viewer`, or to show them. Each row has the other account's
 * local number and id.
 */
export const reasons = (limit: string) => `
  (SELECT target_no AS no, ${relationBits.blocking} AS bits, NULL::text[] AS languages, target AS id FROM blocks WHERE account = i.viewer ${limit})
  UNION ALL (SELECT account_no, ${relationBits.blockedBy}, NULL, account FROM blocks WHERE target = i.viewer ${limit})
  UNION ALL (SELECT target_no, ${relationBits.muting}, NULL, target FROM mutes m WHERE account = i.viewer AND ${isMuteActive} ${limit})
  UNION ALL (SELECT followee_no, ${relationBits.withoutReposts}, NULL, followee FROM follows
    WHERE follower = i.viewer AND active AND NOT reblogs ${limit})
  UNION ALL (SELECT followee_no, ${relationBits.languageFilter}, languages, followee FROM follows
    WHERE follower = i.viewer AND active AND languages IS NOT NULL ${limit})
  UNION ALL (SELECT account_no, ${relationBits.inExclusiveList}, NULL, account FROM list_members
    WHERE owner = i.viewer AND account <> i.viewer AND exclusive ${limit})
  UNION ALL (SELECT (SELECT no FROM authors WHERE account = g.account), ${relationBits.member}, NULL, g.account FROM groups g
    WHERE EXISTS (SELECT FROM groups) AND g.account = ANY(ARRAY(SELECT followee FROM follows WHERE follower = i.viewer AND active)) ${limit})
  UNION ALL (SELECT no, ${relationBits.mutesConversations}, NULL, id FROM accounts
    WHERE id = i.viewer AND EXISTS (SELECT FROM conversation_mutes WHERE account = i.viewer))
  UNION ALL (SELECT a.no, ${relationBits.filters}, NULL, a.id FROM filters f JOIN accounts a ON a.id = f.account
    WHERE f.account = i.viewer AND f.list <> '[]')
  UNION ALL (SELECT 0, 0, array_agg(tag), NULL FROM followed_tags WHERE account = i.viewer HAVING count(*) > 0)`

/** One row more than the limit for each reason. If that row is there, the list was cut. */
export const limitedReasons = reasons(`LIMIT ${blocksAndMutesMax + 1}`)

const sumBits = (rows: ReadonlyArray<Reason>): Array<BlockOrMute> => {
  const others = new Map<number, BlockOrMute>()
  for (const { bits, languages, no } of rows) {
    const known = others.get(no)
    const wanted = languages ?? known?.[2]
    const sum = (known?.[1] ?? 0) | bits
    others.set(no, wanted === undefined ? [no, sum] : [no, sum, wanted])
  }
  return [...others.values()]
}

export const relationsIn = (rows: ReadonlyArray<Reason>) => ({
  others: sumBits(rows.filter(({ id }) => id !== null)),
  hidden: [
    ...new Set(
      rows.flatMap(({ bits, id }) =>
        id === null || (bits & (relationBits.blocking | relationBits.muting)) === 0 ? [] : [id]
      )
    )
  ],
  tags: rows.find(({ id }) => id === null)?.languages ?? []
})

const isComplete = (rows: ReadonlyArray<Reason>): boolean => {
  const counts = new Map<number, number>()
  for (const { bits } of rows) counts.set(bits, (counts.get(bits) ?? 0) + 1)
  return [...counts.values()].every((count) => count <= blocksAndMutesMax)
}

/** `rows` are the viewer's `limitedReasons`. */
export const rowOf = (viewer: AccountId, rows: ReadonlyArray<Reason>): BlocksAndMutesRow => ({
  viewer,
  isComplete: isComplete(rows),
  ...relationsIn(rows)
})
