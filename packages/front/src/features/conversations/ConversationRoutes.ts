/** Direct posts, grouped into conversations. */
import { AccountId } from "@rookery/domain/ids/Ids"
import { mentionsMax } from "@rookery/domain/text/TextTokens"
import type { ConversationStore, WithPeople } from "@rookery/store/conversations/ConversationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { notFound } from "../../http/Errors.ts"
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
          show: (rows) => ConversationJson.entities(deps, me, rows)
        },
        me,
        query
      )
      const cursors = LinkHeader.cursorsOf(found.map((one) => ({ cursor: BigInt(one.last_status.id) })))
      return { ...Answer.json(found), link: LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, cursors) }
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

const directPosts = (deps: Needs, request: Request, me: Account, chosen: WithPeople) =>
  Effect.gen(function*() {
    const bounds = Input.pageBounds(yield* decodePage(request.fields))
    const page = yield* deps.reader.readPage({
      viewer: me,
      context: "offered",
      skeleton: (query) => deps.conversations.posts(me.id, { ...query, ...chosen })
    }, bounds)
    const bytes = yield* deps.reader.present(me, page.items)
    return Answer.bytes(bytes, LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, page.cursors))
  })

/** Lists single direct posts, for older clients that do not know conversations. */
const timeline = (deps: Needs) =>
  personal("GET", "/api/v1/timelines/direct", "read:statuses", (request, me) => directPosts(deps, request, me, {}))

const decodePeople = Input.decoder(Schema.Struct({ account_ids: Input.listOf(Input.Id, mentionsMax) }))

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
      Effect.flatMap(decodePeople(request.fields), ({ account_ids: ids }) => {
        const people = Input.asList<bigint>(ids).filter((id) => id !== me.id).map((id) => AccountId.make(id))
        return directPosts(deps, request, me, { people })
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
  documented(timeline(deps), {
    summary: "My direct posts, for clients that do not know conversations",
    input: decodePage,
    answer: Output.paged(PostSchemas.Status)
  }),
  documented(history(deps), {
    summary: "The direct posts between you and exactly these people, from all your conversations with them",
    input: [decodePeople, decodePage],
    fields: { account_ids: "The other people. Your own id for posts that reached nobody else" },
    answer: Output.paged(PostSchemas.Status)
  })
]
