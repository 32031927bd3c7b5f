/** Searches people, hashtags and posts. If the text is a URL of this server, the result is what the URL shows. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { isTimeZone } from "@rookery/domain/search/SearchQuery"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { usernameKey } from "@rookery/store/accounts/AccountStore"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { SearchStore } from "@rookery/store/search/SearchStore"
import { Effect, Schema } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import * as OffsetCursors from "../../cache/OffsetCursors.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { unauthorized } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as JsonText from "../../http/json/JsonText.ts"
import * as Output from "../../http/Output.ts"
import { documented, extra, optional, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import type * as AccountJson from "../accounts/AccountJson.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import type { Account } from "../auth/Identity.ts"
import * as HashtagSchemas from "../hashtags/HashtagSchemas.ts"
import type { Tag } from "../hashtags/TagJson.ts"
import * as PostSchemas from "../posts/PostSchemas.ts"
import { accountList, viewerOf } from "../RouteSteps.ts"
import type { PostSearch } from "./PostSearch.ts"
import * as SearchAccounts from "./SearchAccounts.ts"
import type { SearchAndTrends } from "./SearchAndTrends.ts"
import { type StatusesPage, statusesPage } from "./SearchStatuses.ts"
import { spelledTagList, tagsPage } from "./SearchTags.ts"
import { formsOn } from "./WordForms.ts"

interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "reader" | "remotePosts" | "settings"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly postSearch: PostSearch
  readonly search: SearchStore["Service"]
  readonly searchAndTrends: SearchAndTrends
  readonly searches: FairQueue
}

const kinds = ["accounts", "hashtags", "statuses"] as const

const TimeZone = Input.Text.check(
  Schema.makeFilter((name) => name === "" || isTimeZone(name) || "expected a time zone such as Europe/Berlin")
)

const decode = Input.decoder(Schema.Struct({
  ...Input.Paging,
  offset: Input.Offsets.offset,
  q: Schema.optionalKey(Input.Text),
  type: Schema.optionalKey(Schema.Literals(["", ...kinds])),
  resolve: Schema.optionalKey(Input.Flag),
  following: Schema.optionalKey(Input.Flag),
  exclude_unreviewed: Schema.optionalKey(Input.Flag),
  account_id: Input.MaybeId,
  group_id: Input.MaybeId,
  word_forms: Schema.optionalKey(Input.Flag),
  time_zone: Schema.optionalKey(TimeZone)
}))

const SearchResults = Output.entity("SearchResults", "What a search has found", () => ({
  accounts: Output.list(AccountSchemas.Account),
  hashtags: Output.list(HashtagSchemas.Tag),
  statuses: Output.list(PostSchemas.Status),
  word_forms: Output.optional(Output.list(Output.Text))
}))

type SearchInput = Effect.Success<ReturnType<typeof decode>>

interface Found {
  readonly accounts: ReadonlyArray<ReturnType<typeof AccountJson.entity>>
  readonly hashtags: ReadonlyArray<Tag>
  readonly statuses: ReadonlyArray<Hydrated>
  readonly forms?: ReadonlyArray<string> | undefined
  readonly link?: string | undefined
  readonly isPartial?: boolean
}

const nothing: Found = { accounts: [], hashtags: [], statuses: [] }

/** Paths of profiles, posts and hashtags on this server. */
const urlPatterns = [
  /^\/(?:@|users\/)(?<name>[^/]+)$/,
  /^\/(?:@(?<name>[^/]+)|users\/(?<user>[^/]+)\/statuses)\/(?<id>[0-9]{1,19})$/,
  /^\/tags\/(?<tag>[^/]+)$/
]

const withoutScheme = (address: string): string => address.replace(/^(?:https?:\/\/)?(?:www\.)?/i, "")

/** Returns the path of a URL on this server, with or without `https://` and `www.`. Undefined for any other text. */
const ownPath = (deps: Needs, text: string): string | undefined => {
  const host = withoutScheme(deps.settings.publicUrl)
  const address = withoutScheme(text)
  if (address.slice(0, host.length).toLowerCase() !== host.toLowerCase() || address[host.length] !== "/") {
    return undefined
  }
  return new URL(address.slice(host.length), "https://host").pathname.replace(/\/$/, "")
}

const decoded = (part: string): string => {
  try {
    return decodeURIComponent(part)
  } catch {
    return ""
  }
}

/** The address of a post stays valid after a rename, even if the former name leads nowhere. */
const statusNamed = Effect.fnUntraced(function*(deps: Needs, viewer: Account | undefined, id: bigint, name: string) {
  const [item] = yield* deps.reader.visible(viewer, [id], "named")
  if (item === undefined) return []
  const { row } = item.author
  return [usernameKey(row.username), ...yield* deps.accounts.formerNames(row.id)].includes(usernameKey(name))
    ? [item]
    : []
})

const atPath = (deps: Needs, viewer: Account | undefined, path: string) =>
  Effect.gen(function*() {
    const { id, name, tag, user } =
      urlPatterns.map((pattern) => pattern.exec(path)?.groups).find((groups) => groups !== undefined) ?? {}
    const post = Snowflake.parse(id ?? "")
    if (post !== undefined) {
      return { ...nothing, statuses: yield* statusNamed(deps, viewer, post, decoded(name ?? user ?? "")) }
    }
    const key = tag === undefined ? undefined : TextTokens.tagNamed(decoded(tag))
    if (key !== undefined) return { ...nothing, hashtags: yield* spelledTagList(deps, [key], viewer) }
    const account = name === undefined ? undefined : yield* deps.accounts.byUsername(decoded(name))
    return account === undefined
      ? nothing
      : { ...nothing, accounts: yield* accountList(deps, [account.id], viewer, Rules.isFound) }
  })

/** Applies `type` and `offset` to the one result of a URL. */
const narrowed = ({ offset, type }: SearchInput) => (found: Found): Found =>
  !type ? found : { ...nothing, [type]: Number(offset ?? 0) > 0 ? [] : found[type] }

const groupOf = (deps: Needs, viewer: Account | undefined, input: SearchInput) => {
  const given = Input.idOf(input.group_id)
  if (given === undefined || viewer === undefined) return Effect.undefined
  const id = AccountId.make(given)
  return Effect.map(deps.search.isInGroup(viewer.id, id), (isMember) => ({ id, isMember }))
}

const makeFind = (
  deps: Needs,
  request: Request,
  input: SearchInput,
  text: string,
  offsetCursors: OffsetCursors.OffsetCursors
) => {
  const viewer = viewerOf(request)
  const wants = (kind: typeof kinds[number]): boolean =>
    input.type === undefined || input.type === "" || input.type === kind
  const { limit, ...bounds } = Input.pageBounds(input)
  // Without a type the result has three lists, so an offset would be ambiguous.
  const offset = input.type === undefined || input.type === "" ? 0 : Input.offsetBounds(input, limit, limit).offset
  return Effect.gen(function*() {
    const accounts = wants("accounts") && !/^[#\uff03]/.test(text)
      ? yield* SearchAccounts.namesPage(deps, viewer, {
        text,
        following: input.following === true,
        limit,
        offset
      })
      : []
    const findTags = wants("hashtags") ? tagsPage(deps, viewer, text, offset, limit) : Effect.succeed([])
    const findPosts = wants("statuses") && viewer !== undefined
      ? statusesPage(deps, offsetCursors, request, viewer, {
        text,
        anyForm: input.word_forms === true,
        timeZone: input.time_zone || undefined,
        author: Input.idOf(input.account_id),
        group: yield* groupOf(deps, viewer, input),
        ...bounds,
        limit,
        offset
      })
      : Effect.succeed<StatusesPage>({ items: [], link: undefined })
    // Both may wait for the same datacenter.
    const [hashtags, posts] = yield* Effect.all([findTags, findPosts], { concurrency: 2 })
    const isPartial = posts.isPartial === true || (wants("hashtags") && (yield* deps.remotePosts.discovery.isPartial))
    const forms = input.word_forms === true ? yield* formsOn(deps.search, text, posts.items) : undefined
    const found: Found = { accounts, forms, hashtags, statuses: posts.items, link: posts.link, isPartial }
    return found
  })
}

/** Refuses further pages and remote lookups to clients without a token, as Mastodon does. Both are expensive. */
const checkAccess = (viewer: Account | undefined, input: SearchInput) => {
  if (viewer !== undefined) return Effect.void
  if (Number(input.offset ?? 0) > 0) {
    return Effect.fail(unauthorized("Search queries pagination is not supported without authentication"))
  }
  if (input.following === true) {
    return Effect.fail(unauthorized("A search among followed accounts needs authentication"))
  }
  return input.resolve === true
    ? Effect.fail(unauthorized("Search queries that resolve remote resources are not supported without authentication"))
    : Effect.void
}

const answer = (
  deps: Needs,
  viewer: Account | undefined,
  { accounts, forms, hashtags, isPartial, link, statuses }: Found
) =>
  Effect.map(
    deps.reader.present(viewer, statuses),
    (bytes) =>
      Answer.partial(
        Answer.bytes(JsonText.object({ accounts, hashtags, word_forms: forms }, { statuses: bytes }), link),
        isPartial
      )
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => {
  const offsetCursors = OffsetCursors.make(() => performance.now())
  return [
    ...SearchAccounts.routes(deps),
    documented(
      extra(
        withRateClass(
          "search",
          route("GET", "/api/v2/search", optional("read:search"), (request) =>
            Effect.gen(function*() {
              const input = yield* decode(request.fields)
              const viewer = viewerOf(request)
              yield* checkAccess(viewer, input)
              const text = (input.q ?? "").trim().slice(0, SearchAccounts.questionMax)
              const path = ownPath(deps, text)
              const find = path === undefined
                ? makeFind(deps, request, input, text, offsetCursors)
                : Effect.map(atPath(deps, viewer, path), narrowed(input))
              return yield* answer(deps, viewer, text === "" ? nothing : yield* find)
            }))
        )
      ),
      {
        summary: "Search accounts, hashtags and posts. Posts, `following`, `offset` and `resolve` need a token",
        input: decode,
        fields: {
          q: "Words, a name, or a URL of this server. Only `type` and `offset` narrow the result of a URL",
          offset: "How many to skip. It needs `type`",
          following: "Only accounts that I follow",
          account_id: "Only posts by this account",
          group_id: "Only posts in this group. In a private one, only members find any",
          time_zone: "The zone of the days in `before:`, `after:` and `during:`, such as `Asia/Tokyo`. Default: UTC",
          word_forms: "Words outside quotation marks also find their other forms. The response lists those in its posts"
        },
        required: ["q"],
        ignored: ["exclude_unreviewed"],
        answer: Output.partial(Output.linked(SearchResults))
      }
    )
  ]
}
