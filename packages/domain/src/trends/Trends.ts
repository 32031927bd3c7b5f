/**
 * Scores tags and posts that many more accounts use than usual. The score combines two known methods:
 * - Activity is a sum of weights, one for each account. A weight is 1 at the account's latest use and halves with every
 *   half-life (exponential decay as in Cormode et al., "Forward Decay", 2009). So an account counts once, however much
 *   it posts.
 * - The comparison with normal activity is that of Mastodon's `Trends::Tags`: (observed - expected)² / expected, or 0
 *   if less was observed than expected.
 */

/** The weight of a use that is `millis` old. A use in the future counts as now. */
export const decay = (millis: number, halfLifeMillis: number): number => 2 ** (-Math.max(0, millis) / halfLifeMillis)

/**
 * The normal activity of a tag that `accountsPerDay` accounts use on a normal day: the sum of their weights if their
 * uses are spread evenly over the day.
 */
export const expected = (accountsPerDay: number, halfLifeMillis: number): number =>
  Math.max(1, accountsPerDay * halfLifeMillis / (Math.LN2 * 86_400_000))

/** How unusual an activity is. `observed` is a sum of weights, `usual` comes from {@link expected}. */
export const surprise = (observed: number, usual: number): number =>
  observed <= usual ? 0 : (observed - usual) ** 2 / usual

/**
 * The score of a post, as in Mastodon's `Trends::Statuses`: one account is expected, and the score decays with the
 * post's age. `accounts` is the number of accounts that like or repost it, without its author.
 */
export const postScore = (accounts: number, ageMillis: number, halfLifeMillis: number): number =>
  surprise(accounts, 1) * decay(ageMillis, halfLifeMillis)

/** Sorts items by score, the best first. Drops those without a score, and all but the best `perGroup` of each group. */
export const rank = <A extends { readonly score: number }>(
  items: ReadonlyArray<A>,
  groupOf: (item: A) => unknown,
  perGroup: number,
  limit: number
): ReadonlyArray<A> => {
  const taken = new Map<unknown, number>()
  return items.filter((item) => item.score > 0).toSorted((a, b) => b.score - a.score).filter((item) => {
    const count = (taken.get(groupOf(item)) ?? 0) + 1
    taken.set(groupOf(item), count)
    return count <= perGroup
  }).slice(0, limit)
}
