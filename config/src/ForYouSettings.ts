/** The settings of the "For you" timeline. */
import * as Score from "@rookery/domain/forYou/Score"
import { fraction, integer, type Setting } from "./Setting.ts"

const weight = (source: Score.Source, doc: string): Setting<number> =>
  fraction(`FOR_YOU_WEIGHT_${source.toUpperCase()}`, 0, 1_000, {
    fallback: Score.defaults.weights[source],
    doc: `Weight of ${doc}`
  })

export const forYou = {
  forYouMegabytesMax: integer("FOR_YOU_MEGABYTES_MAX", 2, 1_000, {
    fallback: 256,
    doc: "Memory limit of each runner's recent likes, reposts and replies, in MB. Each takes about 20 bytes"
  }),
  forYouFadeMinutes: integer("FOR_YOU_FADE_MINUTES", 1, 10_080, {
    fallback: Score.defaults.fadeMillis / 60_000,
    doc:
      "Age at which a post or an engagement counts half, in minutes. At three times this age it counts a quarter. Unless you set it, it follows the server's pace"
  }),
  forYouNewAccountHours: integer("FOR_YOU_NEW_ACCOUNT_HOURS", 0, 8_760, {
    fallback: Score.defaults.newAccountMillis / 3_600_000,
    doc: "Age below which an account's likes, reposts and replies count only for its followers, in hours"
  }),
  forYouFollowedAccount: weight("followed_account", "a post by a followed account"),
  forYouFollowedHashtag: weight("followed_hashtag", "a post with a followed hashtag"),
  forYouFolloweesEngaged: weight("followees_engaged", "likes, reposts and replies by followed accounts"),
  forYouSimilarLikes: weight(
    "similar_likes",
    "what people with the same likes engaged with. Learned unless you set it"
  ),
  forYouRelatedPosts: weight(
    "related_posts",
    "what is liked together with the reader's likes. Learned unless you set it"
  ),
  forYouCommunity: weight("community", "a trend in the reader's community"),
  forYouPopular: weight("popular", "likes, reposts and replies by everybody. Learned unless you set it"),
  forYouSmallAccount: weight("small_account", "a new post by an account with fewer than 100 followers"),
  forYouRecent: weight("recent", "any other recent public post")
}
