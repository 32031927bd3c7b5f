/** Details of a status: its thread, its earlier versions, and who liked and reposted it. */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import type { PostEdit, PostStore } from "@rookery/store/internal/posts/PostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Addresses } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, personal, type Route, route } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as JsonBytes from "../../read/JsonBytes.ts"
import * as Presentation from "../../read/Presentation.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import * as Emoji from "../community/Emoji.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import * as MediaJson from "../media/MediaJson.ts"
import { accountList, addressOf, targetOf, viewerOf } from "../RouteSteps.ts"
import * as PartsJson from "./PartsJson.ts"
import * as PostSchemas from "./PostSchemas.ts"
import { namesOf } from "./StatusJson.ts"
import * as TextHtml from "./TextHtml.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "reader" | "remotePosts" | "settings"> {
  readonly posts: PostStore["Service"]
}

const ancestorsMax = 100
const descendantsMax = 200
/** Maximum size of the ancestors, and of the descendants, in bytes. Ordinary posts reach a sixth of it. */
const threadBytesMax = 2 * 1024 * 1024
const peopleDefault = 40
const peopleMax = 80

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

/** Reads the replies that the viewer may see, so that hidden ones do not use up the limit in a long thread. */
const repliesTo = (deps: Needs, viewer: Account | undefined, id: PostId) =>
  Effect.flatMap(deps.posts.descendants(id, descendantsMax), (ids) =>
    ids.length < descendantsMax
      ? Effect.succeed(ids)
      : deps.posts.descendants(id, descendantsMax, { viewer: viewer?.id, context: "offered" }))

/** Returns the posts that fit into the limit, together with those that they quote. */
const firstOf = (deps: Needs, viewer: Account | undefined, items: ReadonlyArray<Hydrated>) => {
  const ids = items.flatMap(({ rendered }) => rendered.quoteOf ?? [])
  if (ids.length === 0) return Effect.succeed(Presentation.within(items, threadBytesMax))
  return Effect.map(deps.reader.visible(viewer, ids, "named"), (found) => {
    const quoted = new Map<bigint | null, Hydrated>(found.map((one) => [one.rendered.id, one]))
    const all = items.flatMap((item) => [quoted.get(item.rendered.quoteOf) ?? [], item].flat())
    const fitting = new Set(Presentation.within(all, threadBytesMax))
    return items.filter((item) => fitting.has(item))
  })
}

const context = (deps: Needs) =>
  route("GET", "/api/v1/statuses/:id/context", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const viewer = viewerOf(request)
      const { post } = (yield* targetOf(deps, request)).rendered
      const local = yield* Effect.all(
        { ancestors: deps.posts.ancestors(post.id, ancestorsMax), descendants: repliesTo(deps, viewer, post.id) },
        { concurrency: 2 }
      )
      const { isPartial, value } = yield* deps.reader.owners.thread(post.id, { ancestorsMax, descendantsMax }, local)
      const [older, newer] = yield* Effect.all(
        [value.ancestors, value.descendants].map((ids) => deps.reader.visible(viewer, ids, "offered", "thread")),
        { concurrency: 2 }
      )
      const nearest = [
        (yield* firstOf(deps, viewer, older!.toReversed())).toReversed(),
        yield* firstOf(deps, viewer, newer!)
      ]
      const [ancestors, descendants] = yield* Effect.all(nearest.map((items) => deps.reader.present(viewer, items)), {
        concurrency: 2
      })
      return Answer.partial(
        Answer.bytes(Buffer.concat([
          Buffer.from('{"ancestors":'),
          ancestors!,
          Buffer.from(',"descendants":'),
          descendants!,
          Buffer.from("}")
        ])),
        isPartial
      )
    }))

/** The `StatusEdit` entity. */
export const editEntity = (edit: PostEdit, account: unknown, names: TextHtml.Names, addresses: Addresses) => ({
  content: TextHtml.toHtml(edit.text, names),
  spoiler_text: edit.spoiler,
  sensitive: edit.sensitive,
  created_at: new Date(edit.at).toISOString(),
  account,
  poll: edit.poll === null ? null : { options: edit.poll.map((title) => ({ title })) },
  ...PartsJson.ofVersion(edit.parts, addresses),
  media_attachments: edit.media.map((media) => MediaJson.entity(media, addresses)),
  emojis: Emoji.of(addresses, edit, ({ poll, spoiler, text }) => [spoiler, text, ...poll ?? []])
})

const history = (deps: Needs) =>
  route("GET", "/api/v1/statuses/:id/history", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const item: Hydrated = yield* targetOf(deps, request)
      const { author, rendered } = item
      // All versions quote the same post.
      const quote: unknown = rendered.quoteOf === null
        ? null
        : JSON.parse((yield* deps.reader.presentOne(viewerOf(request), item)).toString("utf8")).quote
      const account = JSON.parse(JsonBytes.textOf(author.json))
      const edits = yield* deps.remotePosts.history(rendered.post) ?? deps.posts.history(rendered.post.id)
      const names = namesOf(rendered.post, deps.settings.publicUrl)
      const addresses = GroupMedia.addressesFor(deps.settings, viewerOf(request), item)
      return Answer.json(edits.map((edit) => ({ ...editEntity(edit, account, names, addresses), quote })))
    }))

const source = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/statuses/:id/source",
    "read:statuses",
    (request) =>
      Effect.map(
        targetOf(deps, request),
        ({ rendered: { post } }) => Answer.json({ id: String(post.id), text: post.text, spoiler_text: post.spoiler })
      )
  )

const people = (deps: Needs, name: string, which: "likedBy" | "repostedBy") =>
  route("GET", `/api/v1/statuses/:id/${name}`, optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const { post } = (yield* targetOf(deps, request)).rendered
      const query = Input.cursorQuery(yield* decodePage(request.fields), peopleDefault, peopleMax)
      const local = yield* deps.posts[which](post.id, query)
      const { isPartial, value: markers } = yield* deps.reader.owners.people(which, post.id, query, local)
      const list = yield* accountList(deps, markers.map((marker) => marker.id), viewerOf(request))
      return {
        ...Answer.partial(Answer.json(list), isPartial),
        link: LinkHeader.ofPage(addressOf(deps, request), request.rawQuery, LinkHeader.cursorsOf(markers))
      }
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(context(deps), {
    summary: "The thread of a post",
    answer: Output.partial(Output.object(Output.each(["ancestors", "descendants"], Output.list(PostSchemas.Status))))
  }),
  documented(history(deps), {
    summary: "The versions of a post, oldest first",
    answer: Output.list(PostSchemas.StatusEdit)
  }),
  documented(source(deps), {
    summary: "The texts of a post as they were typed, for editing",
    answer: Output.object({ id: Output.Id, text: Output.Text, spoiler_text: Output.Text })
  }),
  documented(people(deps, "favourited_by", "likedBy"), {
    summary: "Who likes a post",
    input: decodePage,
    answer: Output.partial(Output.paged(AccountSchemas.Account))
  }),
  documented(people(deps, "reblogged_by", "repostedBy"), {
    summary: "Who has reposted a post",
    input: decodePage,
    answer: Output.partial(Output.paged(AccountSchemas.Account))
  })
]
