/**
 * The catalogue of tables (docs/development/data-model.md#tables). It drives the plain cases of erasure, moves, splits and
 * downloads. test/erasure/tables.fast.test.ts compares it with Postgres.
 */
import { Predicate, Record } from "effect"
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
import type { Index, PersonalColumns, Table, Tables } from "./Table.ts"

const byName: Tables = {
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

/** A table's description, with its lists of columns taken apart. */
export interface Entry extends Omit<Table, "personal" | "technical"> {
  readonly name: string
  /** The column of the account that a row belongs to, and is deleted with. */
  readonly owner: string | undefined
  readonly inSteps: ReadonlyArray<Index>
  readonly personal: ReadonlyArray<PersonalColumn>
  readonly technical: ReadonlyArray<string>
}

export const wordsOf = (text: string): ReadonlyArray<string> => text.split(/\s+/).filter((word) => word !== "")

const entryOf = (table: Table, name: string): Entry => {
  const deletion = Predicate.hasProperty(table.erasure, "deletedBy") ? table.erasure : undefined
  const personal = (table.personal ?? []).flatMap(({ columns, download, move }) =>
    wordsOf(columns).map((word) => {
      const [column = word, key = column] = word.split(":")
      return { table: name, column, key, move, download }
    })
  )
  const technical = wordsOf(table.technical)
  return { ...table, name, owner: deletion?.deletedBy, inSteps: deletion?.inSteps ?? [], personal, technical }
}

export const tables: Readonly<Record<string, Entry>> = Record.map(byName, entryOf)

export const entries: ReadonlyArray<Entry> = Object.values(tables)
