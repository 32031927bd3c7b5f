/**
 * Protects people from mentioning somebody by mistake. The client sends the accounts that it expects in the post. If
 * the text mentions others, the post is refused.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Mention } from "@rookery/domain/posts/Post"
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
 * the field. For an edit, `before` has the post's earlier mentions.
 */
export const refusalOf = Effect.fnUntraced(function*(
  deps: Pick<Deps, "accounts" | "settings">,
  author: AccountId,
  allowed: typeof AllowedMentions.Type | undefined,
  usernames: ReadonlyArray<string>,
  before: ReadonlyArray<Mention> = []
) {
  if (allowed === undefined || allowed === null || usernames.length === 0) return undefined
  const ids = new Set<unknown>([author, ...Input.asList<unknown>(allowed)])
  const placeOf = ({ username }: Mention): number => usernames.indexOf(username.toLowerCase())
  const others = (yield* deps.accounts.mentioned(usernames, before))
    .filter(({ id }) => !ids.has(id)).toSorted((a, b) => placeOf(a) - placeOf(b)).map(({ id }) => id)
  const rows = others.length === 0 ? [] : yield* deps.accounts.byIds(others)
  const unexpected = others.flatMap((id) => rows.filter((row) => row.id === id && row.disabledAt === null))
    .map((row) => AccountJson.entity(row, deps.settings))
  return unexpected.length === 0
    ? undefined
    : Answer.json({ error: "Post would be sent to unexpected accounts", unexpected_accounts: unexpected }, 422)
})
