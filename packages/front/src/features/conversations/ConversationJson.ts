/** Renders conversations for one of their participants. */
import type { Conversation } from "@rookery/store/conversations/ConversationStore"
import { Effect } from "effect"
import { createHash } from "node:crypto"
import type { Deps } from "../../Deps.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import type { Account } from "../auth/Identity.ts"

type Needs = Pick<Deps, "accounts" | "reader" | "settings">

const chatIdOf = ({ people }: Conversation): string =>
  createHash("sha256").update(people.join()).digest("hex").slice(0, 32)

/**
 * Returns one person's `Conversation` entities, in order. It leaves out conversations with a last post that the person
 * may not see.
 */
export const entities = (deps: Needs, me: Account, conversations: ReadonlyArray<Conversation>) =>
  Effect.gen(function*() {
    if (conversations.length === 0) return []
    const rows = yield* deps.accounts.byIds([...new Set([me.id, ...conversations.flatMap(({ people }) => people)])])
    const byId = new Map(rows.map((row) => [row.id, row]))
    const shown = (id: Account["id"]) => {
      const row = byId.get(id)
      return row === undefined || row.disabledAt !== null ? [] : [AccountJson.entity(row, deps.settings)]
    }
    const items = yield* deps.reader.visible(
      me,
      conversations.map((conversation) => conversation.shownPost),
      "offered",
      null
    )
    const statuses = JsonText.parse(yield* deps.reader.present(me, items))
    const lastOf = new Map(statuses.map((status) => [status.id, status]))
    return conversations.flatMap((conversation) => {
      const last = lastOf.get(String(conversation.shownPost))
      if (last === undefined) return []
      const others = conversation.people.flatMap(shown)
      // Apps need at least one account, also after all others are suspended or deleted.
      const accounts = others.length > 0 ? others : shown(me.id)
      const gone = conversation.people.length - others.length
      return [{
        id: String(conversation.id),
        chat_id: chatIdOf(conversation),
        unread: conversation.unread,
        accounts,
        last_status: last,
        ...gone > 0 && { gone_count: gone },
        ...gone > 0 && others.length === 0 && { others_gone: true },
        ...conversation.hasLeft && { left: true }
      }]
    })
  })
