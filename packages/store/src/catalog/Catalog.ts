/**
 * The catalogue of tables: the purpose and bound of each table, and whether each personal column is erased, moved and downloaded.
 *
 * test/erasure/tables.fast.test.ts compares the catalogue with Postgres, with the deletion of an account and with a
 * move. packages/front/test/features/transfer/ownData.slow.test.ts compares the catalogue with a download.
 */
import { accountTables } from "../accounts/AccountTables.ts"
import { appTables } from "../apps/AppTables.ts"
import { archiveTables } from "../archive/ArchiveTables.ts"
import { authTables } from "../auth/AuthTables.ts"
import { backupTables } from "../backup/BackupTables.ts"
import { clusterTables } from "../cluster/ClusterTables.ts"
import { datacenterTables } from "../cluster/DatacenterTables.ts"
import { communityTables } from "../community/CommunityTables.ts"
import { conversationTables } from "../conversations/ConversationTables.ts"
import { erasureTables } from "../erasure/ErasureTables.ts"
import { filterTables } from "../filters/FilterTables.ts"
import { forYouTables } from "../forYou/ForYouTables.ts"
import { graphTables } from "../graph/GraphTables.ts"
import { groupTables } from "../groups/GroupTables.ts"
import { hashtagTables } from "../hashtags/HashtagTables.ts"
import { instanceTables } from "../instance/InstanceTables.ts"
import { linkTables } from "../links/LinkTables.ts"
import { listTables } from "../lists/ListTables.ts"
import { logInTables } from "../logIn/LogInTables.ts"
import { mailTables } from "../mail/MailTables.ts"
import { mediaTables } from "../media/MediaTables.ts"
import { moderationTables } from "../moderation/ModerationTables.ts"
import { notificationTables } from "../notifications/NotificationTables.ts"
import { postTables } from "../posts/PostTables.ts"
import { pushTables } from "../push/PushTables.ts"
import { relationTables } from "../relations/RelationTables.ts"
import { searchTables } from "../search/SearchTables.ts"
import { signUpTables } from "../signUp/SignUpTables.ts"
import { trendTables } from "../trends/TrendTables.ts"
import { webhookTables } from "../webhooks/WebhookTables.ts"
import type { PersonalColumns, Tables } from "./Table.ts"

export const tables: Tables = {
  ...accountTables,
  ...appTables,
  ...archiveTables,
  ...authTables,
  ...backupTables,
  ...clusterTables,
  ...communityTables,
  ...conversationTables,
  ...datacenterTables,
  ...erasureTables,
  ...filterTables,
  ...forYouTables,
  ...graphTables,
  ...groupTables,
  ...hashtagTables,
  ...instanceTables,
  ...linkTables,
  ...listTables,
  ...logInTables,
  ...mailTables,
  ...mediaTables,
  ...moderationTables,
  ...notificationTables,
  ...postTables,
  ...pushTables,
  ...relationTables,
  ...searchTables,
  ...signUpTables,
  ...trendTables,
  ...webhookTables
}

interface PersonalColumn extends Omit<PersonalColumns, "columns"> {
  readonly table: string
  readonly column: string
  /** The column's key in a JSON file of the download. */
  readonly key: string
}

const wordsOf = (text: string): ReadonlyArray<string> => text.split(/\s+/).filter((word) => word !== "")

export const personalColumns: ReadonlyArray<PersonalColumn> = Object.entries(tables).flatMap(([table, entry]) =>
  (entry.personal ?? []).flatMap(({ columns, download, move }) =>
    wordsOf(columns).map((word) => {
      const [column = word, key = column] = word.split(":")
      return { table, column, key, move, download }
    })
  )
)

/** Every column, as `table.column`. */
export const allColumns: ReadonlyArray<string> = [
  ...personalColumns.map(({ column, table }) => `${table}.${column}`),
  ...Object.entries(tables).flatMap(([table, { technical }]) => wordsOf(technical).map((name) => `${table}.${name}`))
]
