/** Details of a status: its thread, its earlier versions, and who liked and reposted it. */
import * as PostText from "@rookery/domain/formatting/PostText"
import type { Post } from "@rookery/domain/posts/Post"
import * as Replies from "@rookery/domain/posts/Replies"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import type { PostEdit } from "@rookery/store/posts/PostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Addresses } from "../../http/Addresses.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import type { KeysIn, None } from "../../http/json/Mismatches.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, personal, type Route, route } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import { visiting } from "../../read/Relationships.ts"
import { jsonOf } from "../../read/RenderedAccounts.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PeoplePages from "../accounts/PeoplePages.ts"
import * as Emoji from "../community/Emoji.ts"
import * as GroupMedia from "../groups/GroupMedia.ts"
import * as HandedBack from "../groups/HandedBack.ts"
import * as MediaJson from "../media/MediaJson.ts"
import { within } from "../replies/Threads.ts"
import { addressOf, targetOf, viewerOf } from "../RouteSteps.ts"
import * as PartsJson from "./PartsJson.ts"
import * as PostSchemas from "./PostSchemas.ts"
import * as ReactionInput from "./reactions/ReactionInput.ts"
import { namesOf, withCurrentText } from "./StatusJson.ts"
import * as TextHtml from "./TextHtml.ts"
import * as ThreadCursors from "./threads/ThreadCursors.ts"
import * as ThreadPages from "./threads/ThreadPages.ts"

type Needs = ThreadPages.Needs & Pick<Deps, "accounts" | "blocksAndMutes" | "remotePosts" | "settings">

const peopleDefault = 40
const peopleMax = 80

const decodePage = Input.decoder(Schema.Struct(Input.Paging))

const decodeReacted = Input.decoder(Schema.Struct({ ...Input.Paging, ...ReactionInput.fields }))

const decodeThread = Input.decoder(Schema.Struct({
  alternate: Input.maybe(Input.Flag),
  cursor: Input.maybe(Input.shortText(ThreadCursors.lengthMax)),
  order: Input.maybe(Schema.Literals(["oldest", "top"])),
  page_size: Input.maybe(Input.WholeNumber),
  with_hidden: Input.maybe(Input.Flag)
}))

const badCursor = invalid("Validation failed: cursor is not one from a Link header of this route")

const Context = Output.object({
  ...Output.each(["ancestors", "descendants"], Output.list(PostSchemas.Status)),
  has_hidden_replies: Output.optional(Output.about(Output.Flag, "`with_hidden` would give more replies")),
  truncated: Output.optional(
    Output.about(Output.Flag, "Some replies are on no page. Ask for the thread of a reply")
  )
})

const pieces = {
  ancestors: '{"ancestors":',
  descendants: ',"descendants":',
  hasHidden: ',"has_hidden_replies":true',
  isCut: ',"truncated":true'
} as const

type _Checked = None<Exclude<KeysIn<(typeof pieces)[keyof typeof pieces]>, keyof Output.TypeOf<typeof Context>>>

const context = (deps: Needs) =>
  route("GET", "/api/v1/statuses/:id/context", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const viewer = viewerOf(request)
      const input = yield* decodeThread(request.fields)
      const most = Replies.pageMax[viewer === undefined ? "visitor" : "member"]
      const limit = Math.max(1, Math.min(Number(input.page_size ?? most), most))
      const item = yield* targetOf(deps, request)
      const thread = yield* deps.reader.threads.of(item)
      const hidden = input.with_hidden === true ? undefined : ReplyRules.hiddenIn(thread)
      const { group, rendered: { post } } = item
      const cursor = input.cursor ? ThreadCursors.decode(post.id, input.cursor) : undefined
      if (input.cursor && cursor === undefined) return yield* Effect.fail(badCursor)
      const page = yield* ThreadPages.read(deps, {
        viewer: visiting(viewer, group?.row.id),
        post,
        cursor,
        limit,
        isTop: input.order === "top",
        alternates: input.alternate === true,
        hidden
      })
      const [ancestors, descendants] = yield* Effect.all(
        [page.ancestors, page.descendants].map((items) =>
          deps.reader.present(viewer, items.map((one) => within(thread, one)))
        ),
        { concurrency: 2 }
      )
      const body = JsonText.unchecked<Output.TypeOf<typeof Context>>(Buffer.concat([
        Buffer.from(pieces.ancestors),
        ancestors!,
        Buffer.from(pieces.descendants),
        descendants!,
        Buffer.from(`${page.hasHidden ? pieces.hasHidden : ""}${page.isCut ? pieces.isCut : ""}}`)
      ]))
      const kept = `page_size=${limit}${input.with_hidden === true ? "&with_hidden=true" : ""}`
      const link = page.next &&
        `<${addressOf(deps, request)}?${kept}&cursor=${ThreadCursors.encode(post.id, page.next)}>; rel="next"`
      return Answer.partial(Answer.bytes(body, link), page.isPartial || hidden === "unknown")
    }))

/** The `StatusEdit` entity. `isOpen`: everybody may read the post. */
export const editEntity = <Author>(
  edit: PostEdit,
  account: Author,
  names: TextHtml.Names,
  addresses: Addresses,
  post?: Post
) => ({
  content: TextHtml.ofReading(PostText.read(edit), names),
  spoiler_text: edit.spoiler,
  sensitive: edit.sensitive,
  created_at: new Date(edit.at).toISOString(),
  account,
  poll: edit.poll === null ? null : { options: edit.poll.map((title) => ({ title })) },
  ...PartsJson.ofVersion(edit.parts, addresses),
  media_attachments: edit.media.map((media) => MediaJson.entity(media, addresses, post)),
  emojis: Emoji.of(addresses, edit, ({ poll, spoiler, text }) => [spoiler, text, ...poll ?? []])
})

const history = (deps: Needs) =>
  route("GET", "/api/v1/statuses/:id/history", optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const item: Hydrated = yield* targetOf(deps, request)
      const { author, rendered } = item
      // All versions quote the same post.
      const quote = rendered.quoteOf === null
        ? null
        : JsonText.parse(yield* deps.reader.presentOne(viewerOf(request), item)).quote
      const account = JsonText.parse(jsonOf(author))
      const edits = yield* deps.remotePosts.history(rendered.post) ?? deps.posts.history(rendered.post.id)
      const names = namesOf(rendered.post, deps.settings.publicUrl, rendered.changedNames)
      const addresses = GroupMedia.addressesFor(deps.settings, viewerOf(request), item)
      const current = new Set(edits.at(-1)?.media.map(({ id }) => id))
      // The download of a person's own data has all that is stored.
      const showsAll = viewerOf(request)?.isDownloading === true
      return Answer.json(edits.map((edit) => {
        const media = edit.media.filter(({ file, id }) => file === undefined || current.has(id) || showsAll)
        const removed = edit.media.length - media.length
        return {
          ...editEntity({ ...edit, media }, account, names, addresses, rendered.post),
          quote,
          ...removed > 0 && { removed_files: removed }
        }
      }))
    }))

const source = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/statuses/:id/source",
    "read:statuses",
    (request) =>
      Effect.map(
        targetOf(deps, request),
        ({ group, rendered }) =>
          Answer.json({
            id: String(rendered.id),
            ...HandedBack.ofPost(
              withCurrentText(rendered, deps.settings.publicUrl),
              group?.row.username,
              deps.settings.publicUrl
            ),
            spoiler_text: rendered.post.spoiler
          })
      )
  )

const people = (deps: Needs, path: string, which: "likedBy" | "repostedBy", hasEmoji = false) =>
  route("GET", path, optional("read:statuses"), (request) =>
    Effect.gen(function*() {
      const item = yield* targetOf(deps, request)
      const { post } = item.rendered
      const viewer = viewerOf(request)
      const query = Input.cursorQuery(yield* decodePage(request.fields), peopleDefault, peopleMax)
      const filter = hasEmoji ? { emoji: yield* ReactionInput.nameIn(request.fields, deps.settings) } : {}
      let isPartial = false
      const { accounts, link } = yield* PeoplePages.page(deps, request, {
        viewer: (yield* deps.reader.moderates(viewer, item)) ? undefined : viewer,
        query,
        read: (bounds) =>
          Effect.gen(function*() {
            const wanted = { ...bounds, ...filter }
            const local = yield* deps.posts[which](post.id, wanted)
            const completed = yield* deps.reader.owners.people(which, post.id, wanted, local, viewer?.id)
            isPartial ||= completed.isPartial
            return completed.value
          })
      })
      return { ...Answer.partial(Answer.json(accounts), isPartial), link }
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(context(deps), {
    summary: "The thread of a post: its author's own replies, then the others depth first",
    input: decodeThread,
    fields: {
      alternate: "With `order=top`, answered replies, liked ones and those of followed people take turns",
      cursor: "From the `Link` header, which names the next page of a long thread. Later pages have no ancestors",
      order: "With `top`, these replies come first: the reader's, those that the author answered, those of followed " +
        "people, and the most liked. Default: `oldest`. A cursor keeps the order of its first page",
      with_hidden: "Also the replies that the author of the thread has hidden, and those below them",
      page_size:
        `Most replies. Default and maximum: ${Replies.pageMax.member}, or ${Replies.pageMax.visitor} without a login`
    },
    answer: Output.partial(Output.linked(Context))
  }),
  documented(history(deps), {
    summary: "The versions of a post, oldest first",
    answer: Output.list(PostSchemas.StatusEdit)
  }),
  documented(source(deps), {
    summary: "The texts of a post as they were typed, for editing",
    answer: Output.object({ id: Output.Id, ...PostSchemas.source(), spoiler_text: Output.Text })
  }),
  documented(people(deps, "/api/v1/statuses/:id/favourited_by", "likedBy"), {
    summary: "Who likes a post",
    input: decodePage,
    answer: Output.partial(Output.paged(AccountSchemas.Account))
  }),
  documented(people(deps, "/api/x/statuses/:id/reacted_by", "likedBy", true), {
    summary: "Who has reacted to a post with an emoji",
    input: decodeReacted,
    fields: ReactionInput.sentences,
    answer: Output.partial(Output.paged(AccountSchemas.Account))
  }),
  documented(people(deps, "/api/v1/statuses/:id/reblogged_by", "repostedBy"), {
    summary: "Who has reposted a post",
    input: decodePage,
    answer: Output.partial(Output.paged(AccountSchemas.Account))
  })
]
