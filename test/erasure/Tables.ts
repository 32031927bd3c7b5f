/**
 * What erasure does with each table that can hold text or addresses. A table whose rows go with their account by a
 * foreign key needs no entry.
 */
const names = (text: string): ReadonlyArray<string> => text.split(/\s+/)

/** markers.release.test.ts must put a marker into each, and find it gone. */
export const erased = names(
  `accounts app_accounts appeals attributions groups invitations media personal_invitations polls
  post_changes post_edits post_search post_tags posts sanctions sign_ups tags write_keys`
)

/** Erased too, but that story's markers do not reach them: emoji, the archive, links and trends. */
export const erasedUnmarked = names(`announcement_reactions likes link_pages notifications past_chunks post_links
  trending_links trending_tags`)

/** By the words with which docs/community/deletion.md lists the exception. */
export const kept = {
  "a username": names("account_moves deleted_private_groups replicated_rows retired_usernames username_claims"),
  "a reported post or profile": names("kept_files report_evidence report_files"),
  "reports' comments, and the staff's log": names("moderation_log report_notes reports"),
  "counters and other people's likes": names("post_counts post_counts_elsewhere remote_likes"),
  "hashes of an app's ids": names("app_account_cells erased_imports"),
  "the history of webhooks": names("webhook_deliveries"),
  "`gossip_refused`": names("gossip_refused"),
  "the checksum of a deleted file": names("backup_damage backup_media"),
  "a mail that waits": names("mails"),
  "what the staff has blocked or reviewed": names(
    "canonical_email_blocks email_domain_refusals ip_blocks trend_reviews"
  )
}

/** A row goes when its work is done. */
export const queues = names("backfills gossip_outbox media_conversions outbox post_removals search_reindex split_tags")

/** The texts of the server, its staff and its clients, and fixed words such as a role or a language. */
export const impersonal = names(
  `account_roles address_claims announcements app_keys apps backup_schedule cluster_settings
  custom_emoji deputy_copies documents email_domain_blocks follows for_you_tuning gossip_datacenters graph_runs group_roles
  imports instance_settings keyword_rules lease_levels logo_files machine_leases mail_server oauth_apps past_parts problems
  replicated_cursors replicated_tables rookery_migrations rules scheduled_backups server_options server_secrets setup_links
  sso_provider sweep_positions table_fills topology_readers webhooks`
)
