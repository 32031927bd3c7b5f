/** The migrations by the names under which a database records them. */
import accounts from "./released/0001_accounts.ts"
import follows from "./released/0002_follows.ts"
import posts from "./released/0003_posts.ts"
import work from "./released/0004_work.ts"
import oauthCodes from "./released/0005_oauth_codes.ts"
import relations from "./released/0006_relations.ts"
import postParts from "./released/0007_post_parts.ts"
import notifications from "./released/0008_notifications.ts"
import media from "./released/0009_media.ts"
import search from "./released/0010_search.ts"
import moderation from "./released/0011_moderation.ts"
import gossip from "./released/0020_gossip.ts"
import claims from "./released/0021_claims.ts"
import past from "./released/0022_past.ts"
import farWords from "./released/0023_far_words.ts"
import direct from "./released/0028_direct.ts"
import gone from "./released/0029_gone.ts"
import ends from "./released/0030_ends.ts"
import knownPlaces from "./released/0031_known_places.ts"
import openPosts from "./released/0032_open_posts.ts"
import privateCounts from "./released/0033_private_counts.ts"
import followedTags from "./released/0034_followed_tags.ts"
import lists from "./released/0036_lists.ts"
import filters from "./released/0038_filters.ts"
import scheduledPosts from "./released/0039_scheduled_posts.ts"
import withdrawnNotifications from "./released/0040_withdrawn_notifications.ts"
import polls from "./released/0041_polls.ts"
import letters from "./released/0042_letters.ts"
import profiles from "./released/0043_profiles.ts"
import webApp from "./released/0044_web_app.ts"
import postApps from "./released/0045_post_apps.ts"
import graph from "./released/0047_graph.ts"
import graphRuns from "./released/0048_graph_runs.ts"
import ownAccounts from "./released/0050_own_accounts.ts"
import communityTrends from "./released/0051_community_trends.ts"
import latePosts from "./released/0052_late_posts.ts"
import accountMoves from "./released/0053_account_moves.ts"
import scripts from "./released/0054_scripts.ts"
import owner from "./released/0055_owner.ts"
import optionalContent from "./released/0056_optional_content.ts"
import replicatedTables from "./released/0057_replicated_tables.ts"
import community from "./released/0058_community.ts"
import signUp from "./released/0059_sign_up.ts"
import loginMethods from "./released/0060_login_methods.ts"
import reports from "./released/0061_reports.ts"
import sanctions from "./released/0062_sanctions.ts"
import insights from "./released/0063_insights.ts"
import video from "./released/0064_video.ts"
import links from "./released/0065_links.ts"
import quotes from "./released/0066_quotes.ts"
import push from "./released/0067_push.ts"
import forYou from "./released/0068_for_you.ts"
import confirmationStaysOff from "./released/0069_confirmation_stays_off.ts"
import oneNotification from "./released/0072_one_notification.ts"
import sharedFanouts from "./released/0073_shared_fanouts.ts"
import batchedLikes from "./released/0074_batched_likes.ts"
import quotesWithPosts from "./released/0075_quotes_with_posts.ts"
import firstSteps from "./released/0077_first_steps.ts"
import activityMail from "./released/0079_activity_mail.ts"
import forYouTuning from "./released/0080_for_you_tuning.ts"
import sparseRows from "./released/0081_sparse_rows.ts"
import partialTrends from "./released/0086_partial_trends.ts"
import listedBackfills from "./released/0087_listed_backfills.ts"
import cells from "./released/0088_cells.ts"
import groups from "./released/0090_groups.ts"
import groupsAcrossDatacenters from "./released/0091_groups_across_datacenters.ts"
import apps from "./released/0094_apps.ts"
import externalIds from "./released/0096_external_ids.ts"
import webhooks from "./released/0097_webhooks.ts"
import mergedKinds from "./released/0098_merged_kinds.ts"
import featureLevels from "./released/0099_feature_levels.ts"
import audiences from "./released/0100_audiences.ts"
import relatedPostsTied from "./released/0101_related_posts_tied.ts"
import groupModeration from "./released/0102_group_moderation.ts"
import machineNumbers from "./released/0103_machine_numbers.ts"
import privateGroups from "./released/0104_private_groups.ts"
import groupCounts from "./released/0105_group_counts.ts"
import joinLinks from "./released/0106_join_links.ts"
import groupEvents from "./released/0107_group_events.ts"
import deputies from "./released/0108_deputies.ts"
import mailServer from "./released/0109_mail_server.ts"
import appCells from "./released/0110_app_cells.ts"
import appMessages from "./released/0111_app_messages.ts"
import replyRules from "./released/0112_reply_rules.ts"
import webhookPauses from "./released/0113_webhook_pauses.ts"
import formattingStaysOff from "./released/0114_formatting_stays_off.ts"
import reactions from "./released/0115_reactions.ts"
import filesStayOff from "./released/0116_files_stay_off.ts"
import appFields from "./released/0117_app_fields.ts"
import shortConditions from "./released/0118_short_conditions.ts"
import forYouLessWal from "./released/0119_for_you_less_wal.ts"
import oldServers from "./released/0120_old_servers.ts"
import hiddenStaysHidden from "./released/0121_hidden_stays_hidden.ts"
import formattedTags from "./released/0122_formatted_tags.ts"
import erasure from "./released/0123_erasure.ts"
import appActiveDays from "./released/0124_app_active_days.ts"
import sweepPositions from "./released/0125_sweep_positions.ts"
import problems from "./released/0126_problems.ts"
import scheduledBackups from "./released/0127_scheduled_backups.ts"
import clock from "./released/0128_clock.ts"
import importantPosts from "./released/0129_important_posts.ts"
import personalInvitations from "./released/0130_personal_invitations.ts"
import likedReplies from "./released/0131_liked_replies.ts"
import expiredPosts from "./released/0132_expired_posts.ts"
import notificationFanouts from "./released/0133_notification_fanouts.ts"
import invitationUsers from "./released/0134_invitation_users.ts"
import searchStems from "./released/0135_search_stems.ts"
import crowdCaching from "./released/0136_crowd_caching.ts"
import backupMedia from "./released/0137_backup_media.ts"
import reactionsByAccount from "./released/0138_reactions_by_account.ts"
import exclusiveInvitations from "./released/0139_exclusive_invitations.ts"
import revokedWrites from "./released/0140_revoked_writes.ts"
import newcomers from "./released/0141_newcomers.ts"
import strangers from "./released/0142_strangers.ts"
import discountedAccounts from "./released/0143_discounted_accounts.ts"
import batchesAndHolds from "./released/0144_batches_and_holds.ts"
import strangerExceptions from "./released/0145_stranger_exceptions.ts"
import heldMessages from "./released/0146_held_messages.ts"
import crowdsAndVouching from "./released/0147_crowds_and_vouching.ts"
import searchSeparators from "./released/0148_search_separators.ts"
import agedServers from "./released/0149_aged_servers.ts"
import cacheChanges from "./released/0150_cache_changes.ts"
import cacheSizes from "./released/0151_cache_sizes.ts"
import restrictionsFirst from "./released/0152_restrictions_first.ts"
import cachedMarkers from "./released/0153_cached_markers.ts"
import optionsCopied from "./released/0154_options_copied.ts"
import earlierProcesses from "./released/0155_earlier_processes.ts"
import saferBackups from "./released/0157_safer_backups.ts"
import whoGetsIn from "./released/0159_who_gets_in.ts"
import mediaOpenUntil from "./released/0160_media_open_until.ts"
import sharing from "./released/0161_sharing.ts"
import appUndos from "./released/0162_app_undos.ts"
import cachedNotifications from "./released/0164_cached_notifications.ts"
import readChatsAndNotificationHooks from "./released/0165_read_chats_and_notification_hooks.ts"
import peopleConcerned from "./released/0167_people_concerned.ts"
import rejectionsAndDismissals from "./released/0168_rejections_and_dismissals.ts"
import continuedReplies from "./released/0169_continued_replies.ts"
import letterVariants from "./released/0170_letter_variants.ts"
import formerUsernames from "./released/0172_former_usernames.ts"
import appDatacenters from "./released/0173_app_datacenters.ts"
import appModeration from "./released/0174_app_moderation.ts"
import outboxStatistics from "./released/0175_outbox_statistics.ts"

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
