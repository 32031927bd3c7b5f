/**
 * The pages of a move, as release 0.11 sends and reads them. A receiver stores a missing key as NULL, and ignores a key
 * that it does not know, such as `replies_as_comments`.
 */
export const movedKeys = {
  account_notes: "target note",
  accounts: `password_hash proven_email display_name note locked bot discoverable fields default_privacy
    default_sensitive default_language default_quote_policy custom avatar header indexable hide_collections
    show_media show_media_replies show_featured avatar_description header_description attribution_domains
    replies_as_comments`,
  acknowledgements: "marking created_at",
  announcement_dismissals: "announcement text_hash",
  blocks: "target",
  bookmarks: "post_id",
  conversation_mutes: "thread created_at",
  dismissed_suggestions: "target",
  endorsements: "target",
  featured_tags: "tag",
  filters: "version list",
  followed_tags: "tag",
  for_you_controls: "strangers languages",
  for_you_less: "post_id author tags",
  group_markers: "group_id last_read_id",
  lists: "lists",
  login_methods: "kind secret name public_key handle counter created_at used_at",
  mail_choices: "mentions messages follow_requests groups digest language",
  markers: "timeline last_read_id version updated_at",
  mutes: "target notifications expires_at",
  notification_policies: "not_following not_followers new_accounts private_mentions limited_accounts",
  notification_requests: "from_account accepted",
  presence_shown: "",
  safety_modes: "ends_at",
  write_keys: "key post_id"
}
