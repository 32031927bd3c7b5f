/** The tables of posts, and of what people do with them. */
import type { Tables } from "../catalog/Table.ts"
import { hasRow } from "../db/Lookups.ts"
import { namesOrIsBy } from "./AudienceSql.ts"

export const postTables: Tables = {
  posts: {
    purpose: "Posts and reposts, partitioned by month. A deletion sets deleted_at, and erasure leaves a tombstone.",
    bound: "forGood",
    split: "converted",
    erasure: { erasedWith: "accounts" },
    personal: [{
      columns: `text:content spoiler:spoiler_text visibility sensitive language mentions media:media_attachments
          reply_to:in_reply_to_id repost_of:reblog edited_at app:application parts:quote`,
      move: "staysWithPosts",
      download: "posts.json"
    }],

    // The tombstone gets its content back, and the narrower of the two visibilities.
    returns: {
      posts: "id",
      onConflict: `(id) DO UPDATE SET deleted_at = NULL, visibility = greatest(t.visibility, excluded.visibility),
        parts = coalesce(excluded.parts || coalesce(lasting_parts(t.parts), '{}'), lasting_parts(t.parts)),
        (author_no, text, spoiler, media, mentions, language, app, content) = (excluded.author_no, excluded.text,
          excluded.spoiler, excluded.media, excluded.mentions, excluded.language, excluded.app, excluded.content)`
    },
    technical: "id author author_no version reply_to_author deleted_at conversation arrived content"
  },
  post_edits: {
    purpose: "Earlier versions of edited posts.",
    bound: "content",
    split: { by: ["post_id"], inSweep: true },
    erasure: { erasedWith: "posts" },
    personal: [{
      columns: "text:history spoiler:history sensitive:history at:history media:history poll:history parts:history",
      move: "staysWithPosts",
      download: "posts.json"
    }],
    returns: { posts: "post_id" },
    technical: "post_id version"
  },
  post_counts: {
    purpose: "The counters of a post, from the first interaction on.",
    bound: "forGood",
    split: "converted",
    erasure: { keptAs: "counters and other people's likes" },
    keptUnder: { post_id: "counters" },
    technical: "post_id likes reposts replies bookmarks pinned private_reposts polled reactions"
  },
  post_views: { purpose: "The view count of a post.", bound: "forGood", split: "stays", technical: "post_id views" },
  post_mentions: {
    purpose: "Posts by mentioned person.",
    bound: "content",
    split: { by: ["account", "post_id"], inSweep: true },
    erasure: { deletedBy: "account", inSteps: [["account", "post_id"]] },
    returns: { accounts: "account", posts: "post_id", where: namesOrIsBy("r.post_id", "r.account") },
    technical: "account post_id"
  },
  private_mentions: {
    purpose: "Followers-only posts by mentioned person.",
    bound: "content",
    split: "converted",
    erasure: { deletedBy: "account", inSteps: [["account", "author"]] },
    returns: { accounts: "account", posts: "post_id", where: namesOrIsBy("r.post_id", "r.account") },
    technical: "account author post_id"
  },
  post_tags: {
    purpose: "Posts by hashtag or feed.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    technical: "post_id tag author visibility"
  },
  post_changes: {
    purpose: "Recent edits and deletions, for resumable streams.",
    bound: "expiry",
    split: "both",
    erasure: { keptAs: "hashes of a post's hashtags" },
    technical: "id post_id author kind created_at arrived tags"
  },
  write_keys: {
    purpose: "Idempotency keys, kept for a day, and apps' own ids for posts, which stay.",
    bound: "content",
    split: { by: ["account"], inSweep: true },
    order: "post_id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "key post_id", move: "copied", download: "belongsToApp" }],
    // The ids that apps gave the posts. Other request keys last only a day.
    moved: { where: "key LIKE 'x:%'" },
    technical: "account"
  },
  past_limits: {
    purpose: "The progress of an account's latest request to limit its past posts.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account visibility below changed total served_at"
  },
  scheduled_posts: {
    purpose: "Posts that wait for their time, or for a moderator.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "scheduled_at draft:params media:media_attachments",
      move: "preventsMove",
      download: "scheduled_posts.json"
    }],
    technical: "id account request_key attempt_at begun failure review review_id keywords"
  },
  likes: {
    purpose: "Likes, with the emoji of reactions.",
    bound: "forGood",
    split: "converted",
    erasure: { deletedBy: "account" },
    keptUnder: { post_id: "other people's likes" },
    personal: [
      { columns: "post_id", move: "staysWithPosts", download: "likes.csv" },
      { columns: "emoji", move: "staysWithPosts", download: "reactions.json" }
    ],
    file: {
      name: "reactions.json",
      about: "the emoji with which you liked posts",
      // This condition fits no partial index, so it reads the person's own likes. With statistics from before the first
      // reaction, Postgres would read everybody's by post.
      select: `
        SELECT post_id AS cursor, post_id::text, emoji FROM likes WHERE account = $1 AND coalesce(emoji, '') <> ''
        UNION ALL SELECT post_id, post_id::text, emoji FROM withheld_reactions WHERE account = $1`
    },

    // The likes and bookmarks of a deleted post stay, so these return only with their account.
    returns: { accounts: "account" },
    technical: "account id"
  },
  withheld_reactions: {
    purpose: "The hidden emoji of suspended, blocked and banned people.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "post_id emoji", move: "staysWithPosts", download: "reactions.json" }],
    returns: { accounts: "account", after: "likes" },
    technical: "account"
  },
  reaction_reviews: {
    purpose: "The queue of people whose reactions may have to be hidden or shown again.",
    bound: "queue",
    split: "both",
    erasure: "temporary",
    technical: "id account after"
  },
  reposts: {
    purpose: "Finds a person's repost of a post.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    returns: { posts: "wrapper" },
    technical: "account post_id wrapper private"
  },
  bookmarks: {
    purpose: "The posts that a person has bookmarked.",
    bound: "content",
    split: "converted",
    order: "id",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "post_id", move: "copied", download: "bookmarks.csv" }],
    technical: "account id"
  },
  pins: {
    purpose: "The posts that a person has pinned.",
    bound: "content",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    personal: [{ columns: "post_id:pinned", move: "staysWithPosts", download: "posts.json" }],
    returns: { posts: "post_id" },
    technical: "account id"
  },
  quotes: {
    purpose: "The post that each quote refers to, and whether the quote is revoked.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    returns: {
      posts: "post_id",
      set: { revoked: `r.revoked OR ${hasRow("ended_relations", "subject = r.post_id AND kind = 'quote'")}` }
    },
    technical: "post_id quoted is_open revoked"
  },
  quote_counts: {
    purpose: "The number of quotes of a post.",
    bound: "forGood",
    split: "converted",
    technical: "post_id quotes"
  },
  polls: {
    purpose: "The options and totals of a poll. The ballot rises when an edit resets the votes.",
    bound: "content",
    split: "converted",
    erasure: { erasedWith: "posts" },
    personal: [{ columns: "options multiple expires_at", move: "staysWithPosts", download: "posts.json" }],

    // Nobody is notified of a poll that has ended meanwhile.
    returns: { posts: "post_id", set: { notified_to: "CASE WHEN r.expires_at > now() THEN r.notified_to END" } },
    technical: "post_id author hide_totals ballot votes voters version notified_to"
  },
  poll_votes: {
    purpose: "Votes. Only those of the poll's current ballot count.",
    bound: "content",
    split: { by: ["account", "post_id"], inSweep: true },
    erasure: { deletedBy: "account" },
    personal: [{ columns: "post_id choices", move: "staysWithPosts", download: "votes.json" }],
    file: {
      name: "votes.json",
      about: "your votes in polls",
      // Votes of an earlier ballot were for options that an edit has replaced.
      select: `
        SELECT v.post_id AS cursor, v.post_id::text AS post_id, ARRAY(
          SELECT o.title FROM unnest(q.options) WITH ORDINALITY AS o (title, place)
          WHERE (v.choices >> (o.place - 1)::int) & 1 = 1 ORDER BY o.place
        ) AS choices
        FROM poll_votes v JOIN polls q ON q.post_id = v.post_id AND q.ballot = v.ballot WHERE v.account = $1`
    },
    returns: { accounts: "account", posts: "post_id" },
    technical: "account ballot"
  },
  thread_locks: {
    purpose: "Threads that a group's moderators have locked.",
    bound: "content",
    returns: { accounts: "group_id" },
    technical: "thread group_id"
  },
  early_replies: {
    purpose: "Periods with replies that are older than their parent, so that other threads can skip old partitions.",
    bound: "calendar",
    split: "both",
    technical: "parent_period period"
  },
  liked_replies: {
    purpose: "Replies with 4 likes or more, by parent. Triggers update a row when the count passes a power of two.",
    bound: "content",
    split: "converted",
    technical: "post_id parent likes"
  }
}
