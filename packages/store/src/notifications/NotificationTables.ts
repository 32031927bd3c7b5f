/** The tables of notifications, reading positions and presence. */
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import type { Tables } from "../catalog/Table.ts"

export const notificationTables: Tables = {
  markers: {
    purpose: "Reading positions. A move copies only that of home, since notifications stay behind.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "timeline:home last_read_id updated_at", move: "copied", download: "settings.json" }],
    moved: { also: "version", where: `timeline = ${markerTimelines.indexOf("home")}` },
    technical: "account version"
  },
  presence_shown: {
    purpose: "People who show their followers whether they are online.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "account:shows_presence", move: "copied", download: "settings.json" }],
    technical: ""
  },
  presence_hidden: {
    purpose: "People who have turned presence off at a front of 0.11. Only such fronts read it.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "account:shows_presence", move: "copied", download: "settings.json" }],
    technical: ""
  },
  notifications: {
    purpose:
      "Notifications. A trigger merges those of one new post or edit, and the column merged has the other kinds.",
    bound: "expiry",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account", inSteps: [["account", "id"]] },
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
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["account", "id"]] },
    personal: [
      { columns: "from_account:account accepted", move: "copied", download: "notification_senders.json" },
      { columns: "dismissed:accepted", move: "staysWithPosts", download: "notification_senders.json" }
    ],
    moved: { where: "accepted" },
    file: {
      name: "notification_senders.json",
      about: "people whose filtered notifications you accepted or dismissed",
      select: `
        SELECT r.from_account AS cursor, a.username AS account, r.accepted
        FROM notification_requests r JOIN accounts a ON a.id = r.from_account
        WHERE r.account = $1 AND (r.accepted OR r.dismissed)`
    },
    technical: "id account created_at updated_at"
  },
  safety_modes: {
    purpose: "Until when a person keeps strangers out of replies, quotes and messages.",
    bound: "perAccount",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    personal: [{ columns: "ends_at", move: "copied", download: "safety_mode.json" }],
    file: { name: "safety_mode.json", about: "when your safety mode ends" },
    technical: "account"
  },
  newcomer_mentions: {
    purpose: "Recent mentions of strangers by new accounts, and whether each was held.",
    bound: "expiry",
    split: { by: ["recipient"] },
    erasure: "temporary",
    technical: "sender recipient post_id held in_crowd created_at counted is_message"
  },
  newcomer_releases: {
    purpose: "Accounts for which the staff has vouched, and whose held posts have yet to be released.",
    bound: "queue",
    split: "both",
    erasure: "temporary",
    technical: "sender"
  },
  notification_fanouts: {
    purpose: "Large audiences that are still being notified.",
    bound: "queue",
    split: "both",
    erasure: "temporary",
    technical: "post_id kind author group_id next_place created_at turn"
  }
}
