/** The tables of relations, timelines and notifications. */
import type { Table } from "./Table.ts"

export const tables: Readonly<Record<string, Table>> = {
  follows: {
    purpose: "Follows and group memberships. An ended follow stays as an inactive row, with its version.",
    bound: "content",
    erasure: { deletedBy: "follower" },
    personal: [
      { columns: "followee reblogs notify languages", move: "otherStep", download: "following_accounts.csv" },
      { columns: "follower", move: "otherStep", download: "followers.csv" }
    ],
    technical: "follower_no followee_no follower_shard active version id created_at"
  },
  follow_requests: {
    purpose: "Requests to follow a locked account or to join a group.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "target:account reblogs notify languages",
      move: "otherStep",
      download: "follow_requests.json"
    }],
    technical: "account account_no target_no id created_at"
  },
  blocks: {
    purpose: "Blocks, and the bans of groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target", move: "copied", download: "blocked_accounts.csv" }],
    technical: "account account_no target_no id created_at"
  },
  mutes: {
    purpose: "The accounts that a person has muted.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "target notifications", move: "copied", download: "muted_accounts.csv" },
      { columns: "expires_at", move: "copied", download: "temporary_mutes.json" }
    ],
    technical: "account account_no target_no id created_at"
  },
  endorsements: {
    purpose: "The accounts that a profile features.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target:account", move: "copied", download: "featured_accounts.json" }],
    technical: "account account_no target_no id created_at"
  },
  account_notes: {
    purpose: "Private notes about other accounts.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target:account note", move: "copied", download: "notes.json" }],
    technical: "account"
  },
  dismissed_suggestions: {
    purpose: "Suggested accounts that a person has dismissed.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "target:account", move: "copied", download: "dismissed_suggestions.json" }],
    technical: "account target_no id"
  },
  lists: {
    purpose: "A person's lists.",
    bound: "content",
    erasure: { deletedBy: "owner" },
    personal: [{ columns: "title replies:replies_policy exclusive", move: "copied", download: "lists.json" }],
    technical: "id owner"
  },
  list_members: {
    purpose: "The members of lists.",
    bound: "content",
    erasure: { deletedBy: "owner" },
    personal: [{ columns: "account", move: "otherStep", download: "lists.csv" }],
    technical: "list account_no owner exclusive id"
  },
  filters: {
    purpose: "All filters of a person, in one row.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "list:keywords", move: "copied", download: "filters.json" }],
    technical: "account version"
  },
  markers: {
    purpose: "Reading positions. A move copies only that of home, since notifications stay behind.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "timeline:home last_read_id updated_at", move: "copied", download: "settings.json" }],
    technical: "account version"
  },
  followed_tags: {
    purpose: "The hashtags and feeds that a person follows.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "tag:name", move: "copied", download: "followed_hashtags.json" }],
    technical: "account id is_outdated"
  },
  featured_tags: {
    purpose: "The hashtags that a profile features.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "tag:name", move: "copied", download: "featured_hashtags.json" }],
    technical: "account id"
  },
  conversations: {
    purpose: "A person's inbox of direct messages.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "thread people unread", move: "staysWithPosts", download: "aboutOthers" }],
    technical: "id account last_post read_up_to"
  },
  conversation_posts: {
    purpose: "The messages of each conversation.",
    bound: "content",
    erasure: { erasedWith: "conversations" },
    technical: "conversation post_id"
  },
  conversation_mutes: {
    purpose: "The threads that a person has muted.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "thread:post_id created_at", move: "copied", download: "muted_conversations.json" }],
    technical: "account"
  },
  presence_shown: {
    purpose: "People who show their followers whether they are online.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "account:shows_presence", move: "copied", download: "settings.json" }],
    technical: ""
  },
  presence_hidden: {
    purpose: "People who have turned presence off, for processes of 0.10.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "account:shows_presence", move: "copied", download: "settings.json" }],
    technical: ""
  },
  notifications: {
    purpose:
      "Notifications. A trigger merges those of one new post or edit, and the column merged has the other kinds.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "kind object from_account dismissed created_at",
      move: "staysWithPosts",
      download: "aboutOthers"
    }],
    technical: "id account group_key filtered arrived withdrawn merged discarded"
  },
  notification_policies: {
    purpose: "Whose notifications a person accepts.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: `not_following:for_not_following not_followers:for_not_followers new_accounts:for_new_accounts
          private_mentions:for_private_mentions limited_accounts:for_limited_accounts`,
      move: "copied",
      download: "settings.json"
    }],
    technical: "account"
  },
  notification_requests: {
    purpose: "The senders of filtered notifications. A move copies the accepted senders.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "from_account:account accepted", move: "copied", download: "notification_senders.json" },
      { columns: "dismissed:accepted", move: "staysWithPosts", download: "notification_senders.json" }
    ],
    technical: "id account created_at updated_at"
  },
  safety_modes: {
    purpose: "Until when a person keeps strangers out of replies, quotes and messages.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "ends_at", move: "copied", download: "safety_mode.json" }],
    technical: "account"
  },
  newcomer_mentions: {
    purpose: "Recent mentions of strangers by new accounts, and whether each was held.",
    bound: "expiry",
    erasure: "temporary",
    technical: "sender recipient post_id held in_crowd created_at counted is_message"
  },
  newcomer_releases: {
    purpose: "Accounts for which the staff has vouched, and whose held posts have yet to be released.",
    bound: "queue",
    erasure: "temporary",
    technical: "sender"
  },
  notification_fanouts: {
    purpose: "Large audiences that are still being notified.",
    bound: "queue",
    erasure: "temporary",
    technical: "post_id kind author group_id next_place created_at turn"
  },
  push_subscriptions: {
    purpose: "Web Push subscriptions, each of which ends with its token or its app's key.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "endpoint p256dh auth sealed_token alerts policy language",
      move: "endsWithLogin",
      download: "secret"
    }],
    technical: "id token_hash account standard server_key renewed_at app_key"
  },
  push_messages: {
    purpose: "The queue of Web Push, filled by triggers.",
    bound: "queue",
    erasure: "temporary",
    technical: "subscription kind notification account attempts due_at created_at"
  },
  mails: {
    purpose: "The queue of mails about accounts.",
    bound: "queue",
    erasure: { keptAs: "a mail that waits" },
    technical: "id kind login language created_at attempt_at recipient about"
  },
  mail_choices: {
    purpose: "Which mails about activity a person wants.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "mentions messages follow_requests groups digest language",
      move: "copied",
      download: "settings.json"
    }],
    technical: "account"
  },
  mail_progress: {
    purpose: "How far a person has been mailed about activity.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account due_at attempts notified_up_to notified_at digest_at refused_address"
  },
  mail_search: {
    purpose: "The cursor of the search for people who are due a mail.",
    bound: "fixed",
    technical: "single after due_at checked_to"
  },
  engagements: {
    purpose: "A log of recent likes, reposts and replies, for the ranked timeline.",
    bound: "expiry",
    erasure: "temporary",
    technical: "at arrived account post_id kind more_accounts more_posts"
  },
  for_you_controls: {
    purpose: "A person's settings for the ranked timeline.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "strangers languages", move: "copied", download: "settings.json" }],
    technical: "account"
  },
  for_you_less: {
    purpose: "The posts of which a person wants to see less.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "post_id:show_less", move: "copied", download: "settings.json" },
      { columns: "author tags", move: "copied", download: "aboutOthers" }
    ],
    technical: "account id"
  },
  for_you_lists: {
    purpose: "A person's latest ranked lists.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    technical: "account id created_at entries placed"
  },
  for_you_rankings: {
    purpose: "The entries of ranked lists. Unlogged, and in no backup.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    technical: "account id entries"
  },
  for_you_seen: {
    purpose: "The posts that a person has seen in the ranked timeline, as releases up to 0.4 stored them.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account post_ids"
  },
  for_you_seen_parts: {
    purpose: "The latest posts that the ranked timeline has shown to a person, so that none repeats.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account id post_ids"
  },
  for_you_tuning: {
    purpose: "The weights and time scales that the server has learned.",
    bound: "fixed",
    technical: "one tuning"
  },
  graph_runs: {
    purpose: "Runs of the job that computes influence and communities.",
    bound: "replaced",
    technical: `id started_at published_at attempts retry_at seen_at phase share problem imported accounts edges
      communities modularity seconds memory_bytes`
  },
  graph_scores: {
    purpose: "The influence and community of each account, by run.",
    bound: "replaced",
    erasure: "temporary",
    technical: "run account_no influence community"
  }
}
