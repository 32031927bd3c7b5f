/**
 * What admins do for somebody who cannot get in, in the datacenter of the account. Neither action takes an address from
 * the admin or returns a secret, so neither lets them into the account.
 */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { HelpResult } from "@rookery/domain/signUp/MemberHelp"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import * as AccessMails from "../logIn/AccessMails.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"
import { isLockedOut } from "../moderation/sanctions/Restrictions.ts"

export interface Help {
  readonly account: AccountId
  readonly by: AccountId
  readonly role: Roles.Role
  readonly reason: string
}

interface Member extends Roles.Stored {
  readonly email: string | null
  readonly isConfirmed: boolean
  /** Suspended and frozen people may log in to read why, and to appeal. */
  readonly mayLogIn: boolean
}

export const make = (sql: SqlClient.SqlClient) => {
  const withMember = ({ account, role }: Help, act: (member: Member) => Sql<HelpResult>): Sql<HelpResult> =>
    sql.withTransaction(Effect.gen(function*() {
      // A change of the address takes this lock first, too.
      yield* sql`SELECT 1 FROM sign_ups WHERE account = ${account} FOR UPDATE`
      const [member] = yield* sql<Member>`
        SELECT a.admin, a.role, a.email, u.confirmed IS NOT FALSE AS "isConfirmed",
          u.pending IS NOT TRUE AND (a.disabled_at IS NULL OR ${sql.literal(isLockedOut("a.id"))}) AS "mayLogIn"
        FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
        WHERE a.id = ${account} AND NOT a.remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)`
      if (member === undefined) return "NotFound"
      return Roles.maySanction(role, Roles.of(member)) ? yield* act(member) : "NotAllowed"
    }))

  return operations("SignUpStore", {
    /**
     * Only for a new account, which has nothing to read yet, and only if its address is still `email`. A member's new
     * address needs its link: somebody with their open browser may have entered it.
     */
    confirmMember: (help: Help, email: string) =>
      withMember(
        help,
        Effect.fnUntraced(function*(member) {
          const { account } = help
          if (member.isConfirmed) return "Confirmed"
          if (!EmailSpellings.isSame(email, member.email)) return "OtherAddress"
          yield* sql`DELETE FROM account_keys WHERE account = ${account} AND purpose IN ('email', 'password')`
          yield* sql`
            UPDATE sign_ups SET confirmed = true, email = CASE WHEN NOT approved THEN email END WHERE account = ${account}`
          yield* ModerationLog.record(sql, help, "confirm_email", { account })
          return "Done"
        })
      ),
    /** Queues the mail. Its link is made when it is sent. */
    mailResetLink: (help: Help) =>
      withMember(
        help,
        Effect.fnUntraced(function*({ email, mayLogIn }) {
          if (email === null) return "NoAddress"
          if (!mayLogIn) return "Pending"
          if (!(yield* AccessMails.queueResetLink(sql, help.account))) return "QueueFull"
          yield* ModerationLog.record(sql, help, "send_password_reset", { account: help.account })
          return "Done"
        })
      )
  })
}
