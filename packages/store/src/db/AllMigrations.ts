/** The migrations by the names under which a database records them. */
import accounts from "./migrations/0001_accounts.ts"
import follows from "./migrations/0002_follows.ts"
import posts from "./migrations/0003_posts.ts"
import work from "./migrations/0004_work.ts"
import oauthCodes from "./migrations/0005_oauth_codes.ts"
import relations from "./migrations/0006_relations.ts"
import postParts from "./migrations/0007_post_parts.ts"
import notifications from "./migrations/0008_notifications.ts"
import media from "./migrations/0009_media.ts"
import search from "./migrations/0010_search.ts"
import moderation from "./migrations/0011_moderation.ts"
import gossip from "./migrations/0020_gossip.ts"
import claims from "./migrations/0021_claims.ts"
import past from "./migrations/0022_past.ts"
import farWords from "./migrations/0023_far_words.ts"
import direct from "./migrations/0028_direct.ts"
import gone from "./migrations/0029_gone.ts"
import ends from "./migrations/0030_ends.ts"
import knownPlaces from "./migrations/0031_known_places.ts"
import openPosts from "./migrations/0032_open_posts.ts"
import privateCounts from "./migrations/0033_private_counts.ts"
import followedTags from "./migrations/0034_followed_tags.ts"
import lists from "./migrations/0036_lists.ts"
import filters from "./migrations/0038_filters.ts"
import scheduledPosts from "./migrations/0039_scheduled_posts.ts"
import withdrawnNotifications from "./migrations/0040_withdrawn_notifications.ts"
import polls from "./migrations/0041_polls.ts"
import letters from "./migrations/0042_letters.ts"
import profiles from "./migrations/0043_profiles.ts"
import webApp from "./migrations/0044_web_app.ts"
import postApps from "./migrations/0045_post_apps.ts"
import graph from "./migrations/0047_graph.ts"
import graphRuns from "./migrations/0048_graph_runs.ts"
import ownAccounts from "./migrations/0050_own_accounts.ts"
import communityTrends from "./migrations/0051_community_trends.ts"
import latePosts from "./migrations/0052_late_posts.ts"
import accountMoves from "./migrations/0053_account_moves.ts"
import scripts from "./migrations/0054_scripts.ts"
import owner from "./migrations/0055_owner.ts"
import optionalContent from "./migrations/0056_optional_content.ts"
import replicatedTables from "./migrations/0057_replicated_tables.ts"
import community from "./migrations/0058_community.ts"
import signUp from "./migrations/0059_sign_up.ts"
import loginMethods from "./migrations/0060_login_methods.ts"
import reports from "./migrations/0061_reports.ts"
import sanctions from "./migrations/0062_sanctions.ts"
import insights from "./migrations/0063_insights.ts"
import video from "./migrations/0064_video.ts"
import links from "./migrations/0065_links.ts"
import quotes from "./migrations/0066_quotes.ts"
import push from "./migrations/0067_push.ts"
import forYou from "./migrations/0068_for_you.ts"
import confirmationStaysOff from "./migrations/0069_confirmation_stays_off.ts"
import oneNotification from "./migrations/0072_one_notification.ts"
import sharedFanouts from "./migrations/0073_shared_fanouts.ts"
import batchedLikes from "./migrations/0074_batched_likes.ts"
import quotesWithPosts from "./migrations/0075_quotes_with_posts.ts"
import firstSteps from "./migrations/0077_first_steps.ts"
import activityMail from "./migrations/0079_activity_mail.ts"
import forYouTuning from "./migrations/0080_for_you_tuning.ts"
import sparseRows from "./migrations/0081_sparse_rows.ts"
import partialTrends from "./migrations/0086_partial_trends.ts"
import listedBackfills from "./migrations/0087_listed_backfills.ts"
import cells from "./migrations/0088_cells.ts"
import groups from "./migrations/0090_groups.ts"
import groupsAcrossDatacenters from "./migrations/0091_groups_across_datacenters.ts"
import apps from "./migrations/0094_apps.ts"
import externalIds from "./migrations/0096_external_ids.ts"
import webhooks from "./migrations/0097_webhooks.ts"
import mergedKinds from "./migrations/0098_merged_kinds.ts"
import featureLevels from "./migrations/0099_feature_levels.ts"
import audiences from "./migrations/0100_audiences.ts"
import relatedPostsTied from "./migrations/0101_related_posts_tied.ts"
import groupModeration from "./migrations/0102_group_moderation.ts"
import machineNumbers from "./migrations/0103_machine_numbers.ts"
import privateGroups from "./migrations/0104_private_groups.ts"
import groupCounts from "./migrations/0105_group_counts.ts"
import joinLinks from "./migrations/0106_join_links.ts"
import groupEvents from "./migrations/0107_group_events.ts"
import deputies from "./migrations/0108_deputies.ts"
import mailServer from "./migrations/0109_mail_server.ts"
import appCells from "./migrations/0110_app_cells.ts"
import appMessages from "./migrations/0111_app_messages.ts"
import replyRules from "./migrations/0112_reply_rules.ts"
import webhookPauses from "./migrations/0113_webhook_pauses.ts"
import formattingStaysOff from "./migrations/0114_formatting_stays_off.ts"
import reactions from "./migrations/0115_reactions.ts"
import filesStayOff from "./migrations/0116_files_stay_off.ts"
import appFields from "./migrations/0117_app_fields.ts"
import shortConditions from "./migrations/0118_short_conditions.ts"
import forYouLessWal from "./migrations/0119_for_you_less_wal.ts"
import oldServers from "./migrations/0120_old_servers.ts"
import hiddenStaysHidden from "./migrations/0121_hidden_stays_hidden.ts"
import formattedTags from "./migrations/0122_formatted_tags.ts"
import erasure from "./migrations/0123_erasure.ts"
import appActiveDays from "./migrations/0124_app_active_days.ts"
import sweepPositions from "./migrations/0125_sweep_positions.ts"
import problems from "./migrations/0126_problems.ts"
import scheduledBackups from "./migrations/0127_scheduled_backups.ts"
import clock from "./migrations/0128_clock.ts"
import importantPosts from "./migrations/0129_important_posts.ts"
import personalInvitations from "./migrations/0130_personal_invitations.ts"
import likedReplies from "./migrations/0131_liked_replies.ts"
import expiredPosts from "./migrations/0132_expired_posts.ts"
import notificationFanouts from "./migrations/0133_notification_fanouts.ts"
import invitationUsers from "./migrations/0134_invitation_users.ts"
import searchStems from "./migrations/0135_search_stems.ts"
import crowdCaching from "./migrations/0136_crowd_caching.ts"
import backupMedia from "./migrations/0137_backup_media.ts"
import reactionsByAccount from "./migrations/0138_reactions_by_account.ts"
import exclusiveInvitations from "./migrations/0139_exclusive_invitations.ts"
import revokedWrites from "./migrations/0140_revoked_writes.ts"
import newcomers from "./migrations/0141_newcomers.ts"
import strangers from "./migrations/0142_strangers.ts"
import discountedAccounts from "./migrations/0143_discounted_accounts.ts"
import batchesAndHolds from "./migrations/0144_batches_and_holds.ts"
import strangerExceptions from "./migrations/0145_stranger_exceptions.ts"
import heldMessages from "./migrations/0146_held_messages.ts"
import crowdsAndVouching from "./migrations/0147_crowds_and_vouching.ts"
import searchSeparators from "./migrations/0148_search_separators.ts"
import agedServers from "./migrations/0149_aged_servers.ts"
import cacheChanges from "./migrations/0150_cache_changes.ts"
import cacheSizes from "./migrations/0151_cache_sizes.ts"
import restrictionsFirst from "./migrations/0152_restrictions_first.ts"
import cachedMarkers from "./migrations/0153_cached_markers.ts"
import optionsCopied from "./migrations/0154_options_copied.ts"
import earlierProcesses from "./migrations/0155_earlier_processes.ts"
import saferBackups from "./migrations/0157_safer_backups.ts"
import whoGetsIn from "./migrations/0159_who_gets_in.ts"
import mediaOpenUntil from "./migrations/0160_media_open_until.ts"
import sharing from "./migrations/0161_sharing.ts"
import appUndos from "./migrations/0162_app_undos.ts"
import cachedNotifications from "./migrations/0164_cached_notifications.ts"
import readChatsAndNotificationHooks from "./migrations/0165_read_chats_and_notification_hooks.ts"
import peopleConcerned from "./migrations/0167_people_concerned.ts"
import rejectionsAndDismissals from "./migrations/0168_rejections_and_dismissals.ts"
import continuedReplies from "./migrations/0169_continued_replies.ts"
import letterVariants from "./migrations/0170_letter_variants.ts"
import formerUsernames from "./migrations/0172_former_usernames.ts"
import appDatacenters from "./migrations/0173_app_datacenters.ts"
import appModeration from "./migrations/0174_app_moderation.ts"
import outboxStatistics from "./migrations/0175_outbox_statistics.ts"

export const migrations = {
  "0001_accounts": accounts,
  "0002_follows": follows,
  "0003_posts": posts,
  "0004_work": work,
  "0005_oauth_codes": oauthCodes,
  "0006_relations": relations,
  "0007_post_parts": postParts,
  "0008_notifications": notifications,
  "0009_media": media,
  "0010_search": search,
  "0011_moderation": moderation,
  "0020_gossip": gossip,
  "0021_claims": claims,
  "0022_past": past,
  "0023_far_words": farWords,
  "0028_direct": direct,
  "0029_gone": gone,
  "0030_ends": ends,
  "0031_known_places": knownPlaces,
  "0032_open_posts": openPosts,
  "0033_private_counts": privateCounts,
  "0034_followed_tags": followedTags,
  "0036_lists": lists,
  "0038_filters": filters,
  "0039_scheduled_posts": scheduledPosts,
  "0040_withdrawn_notifications": withdrawnNotifications,
  "0041_polls": polls,
  "0042_letters": letters,
  "0043_profiles": profiles,
  "0044_web_app": webApp,
  "0045_post_apps": postApps,
  "0047_graph": graph,
  "0048_graph_runs": graphRuns,
  "0050_own_accounts": ownAccounts,
  "0051_community_trends": communityTrends,
  "0052_late_posts": latePosts,
  "0053_account_moves": accountMoves,
  "0054_scripts": scripts,
  "0055_owner": owner,
  "0056_optional_content": optionalContent,
  "0057_replicated_tables": replicatedTables,
  "0058_community": community,
  "0059_sign_up": signUp,
  "0060_login_methods": loginMethods,
  "0061_reports": reports,
  "0062_sanctions": sanctions,
  "0063_insights": insights,
  "0064_video": video,
  "0065_links": links,
  "0066_quotes": quotes,
  "0067_push": push,
  "0068_for_you": forYou,
  "0069_confirmation_stays_off": confirmationStaysOff,
  "0072_one_notification": oneNotification,
  "0073_shared_fanouts": sharedFanouts,
  "0074_batched_likes": batchedLikes,
  "0075_quotes_with_posts": quotesWithPosts,
  "0077_first_steps": firstSteps,
  "0079_activity_mail": activityMail,
  "0080_for_you_tuning": forYouTuning,
  "0081_sparse_rows": sparseRows,
  "0086_partial_trends": partialTrends,
  "0087_listed_backfills": listedBackfills,
  "0088_cells": cells,
  "0090_groups": groups,
  "0091_groups_across_datacenters": groupsAcrossDatacenters,
  "0094_apps": apps,
  "0096_external_ids": externalIds,
  "0097_webhooks": webhooks,
  "0098_merged_kinds": mergedKinds,
  "0099_feature_levels": featureLevels,
  "0100_audiences": audiences,
  "0101_related_posts_tied": relatedPostsTied,
  "0102_group_moderation": groupModeration,
  "0103_machine_numbers": machineNumbers,
  "0104_private_groups": privateGroups,
  "0105_group_counts": groupCounts,
  "0106_join_links": joinLinks,
  "0107_group_events": groupEvents,
  "0108_deputies": deputies,
  "0109_mail_server": mailServer,
  "0110_app_cells": appCells,
  "0111_app_messages": appMessages,
  "0112_reply_rules": replyRules,
  "0113_webhook_pauses": webhookPauses,
  "0114_formatting_stays_off": formattingStaysOff,
  "0115_reactions": reactions,
  "0116_files_stay_off": filesStayOff,
  "0117_app_fields": appFields,
  "0118_short_conditions": shortConditions,
  "0119_for_you_less_wal": forYouLessWal,
  "0120_old_servers": oldServers,
  "0121_hidden_stays_hidden": hiddenStaysHidden,
  "0122_formatted_tags": formattedTags,
  "0123_erasure": erasure,
  "0124_app_active_days": appActiveDays,
  "0125_sweep_positions": sweepPositions,
  "0126_problems": problems,
  "0127_scheduled_backups": scheduledBackups,
  "0128_clock": clock,
  "0129_important_posts": importantPosts,
  "0130_personal_invitations": personalInvitations,
  "0131_liked_replies": likedReplies,
  "0132_expired_posts": expiredPosts,
  "0133_notification_fanouts": notificationFanouts,
  "0134_invitation_users": invitationUsers,
  "0135_search_stems": searchStems,
  "0136_crowd_caching": crowdCaching,
  "0137_backup_media": backupMedia,
  "0138_reactions_by_account": reactionsByAccount,
  "0139_exclusive_invitations": exclusiveInvitations,
  "0140_revoked_writes": revokedWrites,
  "0141_newcomers": newcomers,
  "0142_strangers": strangers,
  "0143_discounted_accounts": discountedAccounts,
  "0144_batches_and_holds": batchesAndHolds,
  "0145_stranger_exceptions": strangerExceptions,
  "0146_held_messages": heldMessages,
  "0147_crowds_and_vouching": crowdsAndVouching,
  "0148_search_separators": searchSeparators,
  "0149_aged_servers": agedServers,
  "0150_cache_changes": cacheChanges,
  "0151_cache_sizes": cacheSizes,
  "0152_restrictions_first": restrictionsFirst,
  "0153_cached_markers": cachedMarkers,
  "0154_options_copied": optionsCopied,
  "0155_earlier_processes": earlierProcesses,
  "0157_safer_backups": saferBackups,
  "0159_who_gets_in": whoGetsIn,
  "0160_media_open_until": mediaOpenUntil,
  "0161_sharing": sharing,
  "0162_app_undos": appUndos,
  "0164_cached_notifications": cachedNotifications,
  "0165_read_chats_and_notification_hooks": readChatsAndNotificationHooks,
  "0167_people_concerned": peopleConcerned,
  "0168_rejections_and_dismissals": rejectionsAndDismissals,
  "0169_continued_replies": continuedReplies,
  "0170_letter_variants": letterVariants,
  "0172_former_usernames": formerUsernames,
  "0173_app_datacenters": appDatacenters,
  "0174_app_moderation": appModeration,
  "0175_outbox_statistics": outboxStatistics
}
