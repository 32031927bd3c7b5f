/**
 * Protects people from mentioning somebody by mistake. The client sends the accounts that it expects in the post. If
 * the text mentions others, the post is refused.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"

/** Maximum accounts in the field. No post can mention as many. */
const allowedMax = 1_000

/** Forms send an empty list as an empty text. */
export const AllowedMentions = Schema.optionalKey(
  Schema.NullOr(Input.listOf(Schema.Union([Schema.Literal(""), Input.Id]), allowedMax))
)

/**
 * Returns the refusal, which names the unexpected accounts. Undefined if there are none, or if the client did not send
 * the field.
 */
export const refusalOf = Effect.fnUntraced(function*(
  deps: Pick<Deps, "accounts" | "settings">,
  author: AccountId,
  allowed: typeof AllowedMentions.Type | undefined,
  usernames: ReadonlyArray<string>
) {
  if (allowed === undefined || allowed === null) return undefined
  const ids = new Set<unknown>([author, ...Input.asList<unknown>(allowed)])
  const rows = yield* Effect.forEach(usernames, deps.accounts.byUsername, { concurrency: 4 })
  const unexpected = rows.flatMap((row) =>
    row === undefined || row.disabledAt !== null || ids.has(row.id)
      ? []
      : [AccountJson.entity(row, deps.settings)]
  )
  return unexpected.length === 0
    ? undefined
    : Answer.json({ error: "Post would be sent to unexpected accounts", unexpected_accounts: unexpected }, 422)
})
