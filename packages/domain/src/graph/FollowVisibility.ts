/**
 * Decides who may learn that one account follows another, from common follows, suggestions and chains between people.
 * The graph of the runners, the fronts and the model in tests all ask this module.
 */

/**
 * What the decision needs to know about an account. A sum of these bits, since searches check many thousand accounts.
 */
export const facts = {
  /** The account hides whom it follows, and who follows it. */
  hidesFollows: 1,
  locked: 2,
  /** Suspended or deleted. */
  suspended: 4,
  /** May appear in suggestions. A group never does. */
  discoverable: 8,
  /** The account is the viewer. */
  isViewer: 16,
  followedByViewer: 32,
  /** One of them blocks the other, or the viewer mutes the account. */
  hiddenFromViewer: 64,
  /** Another datacenter owns the account. Here we know only a part of its followers. */
  remote: 128
} as const

const never = facts.suspended | facts.hiddenFromViewer

/**
 * Whether the viewer may learn that `follower` follows `followee`. Both are sums of {@link facts}.
 *
 * - Everybody knows their own follows and followers.
 * - An account that hides its follows hides them in both directions.
 * - Only its followers learn whom a locked account follows. Who follows a locked account is no secret.
 */
export const isFollowVisible = (follower: number, followee: number): boolean => {
  if (((follower | followee) & never) !== 0) return false
  if (((follower | followee) & facts.isViewer) !== 0) return true
  if (((follower | followee) & facts.hidesFollows) !== 0) return false
  return (follower & facts.locked) === 0 || (follower & facts.followedByViewer) !== 0
}
