/** Direct posts, grouped into conversations. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { mentionsMax } from "@rookery/domain/text/TextTokens"
import type { ConversationStore, WithChat } from "@rookery/store/conversations/ConversationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import * as CursorPages from "../../read/CursorPages.ts"
import type { Account } from "../auth/Identity.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { addressOf } from "../RouteSteps.ts"
import * as ConversationJson from "./ConversationJson.ts"
import * as ConversationSchemas from "./ConversationSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "reader" | "settings"> {
  readonly conversations: ConversationStore["Service"]
}

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const decodeList = Input.decoder(Schema.Struct({ ...Input.Paging, only_unread: Input.maybe(Input.Flag) }))

/** Enough for a badge that ends at "99+". */
const unreadPageMax = 100

const list = (deps: Needs) =>
  personal("GET", "/api/v1/conversations", "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodeList(request.fields)
      const onlyUnread = input.only_unread === true
      const query = Input.cursorQuery(input, undefined, onlyUnread ? unreadPageMax : undefined)
      const found = yield* CursorPages.page(
        {
          read: (bounds) => deps.conversations.list(me.id, { ...bounds, onlyUnread }),
          cursorOf: (row) => row.lastPost,
          show: (rows) => {
            const cursors = new Map(rows.map(({ id, lastPost }) => [String(id), lastPost]))
            return Effect.map(
              ConversationJson.entities(deps, me, rows),
              (entities) => entities.map((entity) => ({ entity, cursor: cursors.get(entity.id)! }))
            )
          }
        },
        me,
        query
      )
      const link = LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(found))
      return { ...Answer.json(found.map(({ entity }) => entity)), link }
    }))

/** Parses the id of a conversation; 404 if it is not a number. */
const idOf = (request: Request) => {
  const text = request.params[0]!
  return /^[1-9][0-9]{0,17}$/.test(text) ? Effect.succeed(BigInt(text)) : Effect.fail(notFound())
}

const mark = (deps: Needs, name: "read" | "unread") =>
  personal("POST", `/api/v1/conversations/:id/${name}`, "write:conversations", (request, me) =>
    Effect.gen(function*() {
      const row = yield* deps.conversations.setUnread(me.id, yield* idOf(request), name === "unread")
      const [entity] = row === undefined ? [] : yield* ConversationJson.entities(deps, me, [row])
      return entity === undefined ? yield* Effect.fail(notFound()) : Answer.json(entity)
    }))

const remove = (deps: Needs) =>
  personal("DELETE", "/api/v1/conversations/:id", "write:conversations", (request, me) =>
    Effect.gen(function*() {
      const isGone = yield* deps.conversations.remove(me.id, yield* idOf(request))
      return isGone ? Answer.json({}) : yield* Effect.fail(notFound())
    }))

const leave = (deps: Needs) =>
  personal("POST", "/api/x/conversations/:id/leave", "write:conversations", (request, me) =>
    Effect.gen(function*() {
      const hasLeft = yield* deps.conversations.leave(me.id, yield* idOf(request))
      if (hasLeft === undefined) return yield* Effect.fail(notFound())
      return hasLeft ? Answer.json({}) : yield* Effect.fail(invalid("Only a chat of three or more people can be left"))
    }))

const directPosts = (deps: Needs, request: Request, me: Account, chosen: WithChat) =>
  Effect.gen(function*() {
    const bounds = Input.pageBounds(yield* decodePage(request.fields))
    const page = yield* deps.reader.readPage({
      viewer: me,
      context: "offered",
      filterContext: null,
      skeleton: (query) => deps.conversations.posts(me.id, { ...query, ...chosen })
    }, bounds)
    const bytes = yield* deps.reader.present(me, page.items)
    return Answer.bytes(bytes, LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors))
  })

/** Lists single direct posts, for older clients that do not know conversations. */
const timeline = (deps: Needs) =>
  personal("GET", "/api/v1/timelines/direct", "read:statuses", (request, me) => directPosts(deps, request, me, {}))

const decodeChat = Input.decoder(Schema.Struct({
  account_ids: Schema.optionalKey(Input.listOf(Input.Id, mentionsMax)),
  conversation_id: Schema.optionalKey(Input.Id)
}))

/**
 * A conversation is one thread, and the context of a post is cut after 100 ancestors. People expect all that they wrote
 * to each other.
 */
const history = (deps: Needs) =>
  personal(
    "GET",
    "/api/x/conversations/statuses",
    "read:statuses",
    (request, me) =>
      Effect.gen(function*() {
        const { account_ids: ids, conversation_id: conversation } = yield* decodeChat(request.fields)
        if ((ids === undefined) === (conversation === undefined)) {
          return yield* Effect.fail(invalid("Send either account_ids or conversation_id"))
        }
        const people = Input.asList<bigint>(ids).filter((id) => id !== me.id).map((id) => AccountId.make(id))
        return yield* directPosts(deps, request, me, {
          chat: conversation === undefined ? { people } : { conversation }
        })
      })
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), {
    summary: "My conversations, the last active first",
    input: decodeList,
    fields: { only_unread: `Leaves out those that I have read. \`limit\` may then be up to ${unreadPageMax}` },
    answer: Output.paged(ConversationSchemas.Conversation)
  }),
  documented(mark(deps, "read"), {
    summary: "Mark a conversation as read",
    answer: Output.partial(ConversationSchemas.Conversation)
  }),
  documented(mark(deps, "unread"), {
    summary: "Mark a conversation as unread",
    answer: Output.partial(ConversationSchemas.Conversation)
  }),
  documented(remove(deps), { summary: "Remove a conversation from my list", answer: Output.empty }),
  documented(leave(deps), {
    summary: "Get no more messages among the people of this conversation, until I write to them again",
    answer: Output.empty
  }),
  documented(timeline(deps), {
    summary: "My direct posts, for clients that do not know conversations",
    input: decodePage,
    answer: Output.paged(PostSchemas.Status)
  }),
  documented(history(deps), {
    summary: "The direct posts between you and exactly these people, from all your conversations with them",
    input: [decodeChat, decodePage],
    fields: {
      account_ids: "The other people. Your own id for posts that reached nobody else",
      conversation_id: "Instead of `account_ids`: the people of this conversation, including those who are gone"
    },
    answer: Output.paged(PostSchemas.Status)
  })
]
