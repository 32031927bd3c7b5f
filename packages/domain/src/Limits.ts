/** Limits of the product. */

/** Most entries of a home timeline in memory, and of an author feed cache. */
export const windowEntriesMax = 800

/** Most posts of one author that loading a window reads. If an author has more, the window's floor rises. */
export const loadPostsPerAuthorMax = 100

/** Posts in one page of a timeline: by default, and at most. */
export const pageDefault = 20
export const pageMax = 40

export const followeesMax = 7_500

/** Maximum hashtags that one person follows. Each page of their home timeline merges the posts of all of them. */
export const followedTagsMax = 200

/** Most characters of a display name, and of a profile's description. */
export const displayNameMax = 30
export const noteMax = 500

/** Most characters of a person's private note about another account. */
export const privateNoteMax = 2_000

/** Most fields of a profile, and most characters of a field's name or value. */
export const profileFieldsMax = 4
export const profileFieldCharactersMax = 255

/** Maximum hashtags that a profile features, and maximum websites that may name its owner as the author of articles. */
export const featuredTagsMax = 10
export const attributionDomainsMax = 10

/**
 * The longest time that a transaction may run (Postgres enforces it), and the largest difference of two clocks, in
 * milliseconds. A load from the database and live delivery must overlap by at least their sum; otherwise a post could
 * be in neither.
 */
export const transactionMillisMax = 10_000
export const clockSkewMillisMax = 2_000
export const overlapMillis = transactionMillisMax + clockSkewMillisMax

export const pinsMax = 5

/** Maximum edits of one post. Its history shows all versions in one answer. */
export const editsMax = 25

/**
 * Maximum scheduled posts of one account, in total and for one day, and how far ahead they must be scheduled. As in
 * Mastodon.
 */
export const scheduledPostsMax = 300
export const scheduledPostsPerDayMax = 25
export const scheduleLeadMillis = 300_000

/** Maximum options of a poll, and maximum characters of an option. */
export const pollOptionsMax = 4
export const pollOptionCharactersMax = 50

/** How long a poll may run, in seconds: from five minutes to a month. */
export const pollSecondsMin = 300
export const pollSecondsMax = 2_629_746

/** Most pictures of a post, and most characters of a picture's description. */
export const mediaPerPostMax = 4
export const mediaDescriptionMax = 1_500
