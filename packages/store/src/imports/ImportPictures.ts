/** The pictures of an import: how a writer gets them stored, and those of profiles. ImportPosts.ts attaches the others. */
import type { AccountId, MediaId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, storable } from "../db/Statement.ts"
import { AttachmentStore, type ProfilePicture } from "../media/AttachmentStore.ts"
import { withoutWebhooks } from "../webhooks/Silence.ts"
import { isUndone } from "./Undos.ts"

export interface Picture {
  /** A path in the folder that the command names. */
  readonly file: string
  readonly description: string | null
}

export interface OfProfile extends Picture {
  readonly account: AccountId
  readonly which: ProfilePicture
}

/** Port: stores files as uploads of an account. The sweep deletes those that nothing shows after a day. */
export interface Uploads<E> {
  readonly forPost: (account: AccountId, picture: Picture) => Effect.Effect<MediaId, E>
  readonly forProfile: (picture: OfProfile) => Effect.Effect<{ readonly id: MediaId; readonly key: string }, E>
}

/** Pictures in one batch. They wait unattached until it commits, and an account can have only 200 such pictures. */
export const perBatch = 16

/** Each takes a core. */
export const atOnce = 2

/** Whether the profile lacks this picture, and its owner never removed one. In a transaction, it locks the account. */
const isWanted = (sql: SqlClient.SqlClient, { account, which }: OfProfile): Sql<boolean> =>
  Effect.map(
    sql`
      SELECT FROM accounts a WHERE id = ${account} AND ${sql(which)} IS NULL
        AND NOT ${sql.literal(isUndone("picture", "a.id", `'${which}'`))} FOR NO KEY UPDATE`,
    (rows) => rows.length > 0
  )

/** Returns whether the profile got the picture. */
export const showOnProfile = Effect.fnUntraced(
  function*<E>(sql: SqlClient.SqlClient, uploads: Uploads<E>, picture: OfProfile) {
    const { account, description, which } = picture
    if (!(yield* isWanted(sql, picture))) return false
    const [attachments, stored] = [yield* AttachmentStore.make, yield* uploads.forProfile(picture)]
    return yield* withoutWebhooks(
      sql,
      Effect.gen(function*() {
        // The owner may have chosen a picture while this one was encoded.
        if (!(yield* isWanted(sql, picture))) return false
        yield* sql`UPDATE accounts SET ${sql(`${which}_description`)} = ${
          storable(description ?? "")
        } WHERE id = ${account}`
        return yield* attachments.setProfilePicture(account, which, stored)
      })
    )
  }
)
