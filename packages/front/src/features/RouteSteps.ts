/** Steps that several routes share. */
import type { FilterMatcher } from "@rookery/domain/filters/Filters"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { FeaturedTagStore } from "@rookery/store/hashtags/FeaturedTagStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../Deps.ts"
import * as Answer from "../http/Answer.ts"
import { ApiError, loginDisabled, notFound } from "../http/Errors.ts"
import * as Input from "../http/input/Input.ts"
import * as LinkHeader from "../http/LinkHeader.ts"
import type { Request } from "../http/Route.ts"
import type { Hydrated } from "../read/Hydration.ts"
import * as Rules from "../read/Rules.ts"
import * as AccountJson from "./accounts/AccountJson.ts"
import type { Account } from "./auth/Identity.ts"
import type { Tag } from "./hashtags/TagJson.ts"
import type { SearchAndTrends } from "./search/SearchAndTrends.ts"

/** Returns a value that was looked up; 404 if there is none. */
export const found = <A>(value: A | undefined): Effect.Effect<A, ApiError> =>
  value === undefined ? Effect.fail(notFound()) : Effect.succeed(value)

/** Returns an id among the parameters of the path; 404 if it is invalid. */
export const idIn = (request: Request, place = 0): Effect.Effect<bigint, ApiError> =>
  found(Snowflake.parse(request.params[place]!))

/** The error of an edit whose record another edit has changed since it was read. */
export const outdated = new ApiError({ status: 409, error: "Other requests are changing this record: try again" })

/** Starts an `outdated` edit again, so that simultaneous edits of different fields all hold. */
export const retryIfOutdated = <A, E>(edit: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.retry(edit, { times: 3, while: (error) => error === outdated })

export const viewerOf = (request: Request): Account | undefined => request.identity?.account

/** Reads an account, suspended or not; 404 if it does not exist. */
export const anyAccount = (
  deps: Pick<Deps, "accounts">,
  id: AccountId
): Effect.Effect<AccountRow, ApiError | StoreError> =>
  Effect.flatMap(
    deps.accounts.byIds([id]),
    ([row]) => row === undefined ? Effect.fail(notFound()) : Effect.succeed(row)
  )

/** Reads the caller's account as they may see it: 404 if it is suspended, except in the download of their data. */
export const ownAccount = (
  deps: Pick<Deps, "accounts">,
  me: Account
): Effect.Effect<AccountRow, ApiError | StoreError> =>
  me.isDownloading
    ? Effect.map(anyAccount(deps, me.id), (row) => ({ ...row, disabledAt: null }))
    : activeAccount(deps, me.id)

/** Reads the account of somebody who may be suspended or frozen; 403 once its deletion has begun. */
export const remainingAccount = (
  deps: Pick<Deps, "accounts"> & { readonly oauth: Pick<OAuthStore["Service"], "isLockedOut"> },
  id: AccountId
): Effect.Effect<AccountRow, ApiError | StoreError> =>
  Effect.gen(function*() {
    const row = yield* anyAccount(deps, id)
    return row.disabledAt === null || (yield* deps.oauth.isLockedOut(id)) ? row : yield* Effect.fail(loginDisabled)
  })

/** Reads an account; 404 if it does not exist or is suspended. */
export const activeAccount = (
  deps: Pick<Deps, "accounts">,
  id: AccountId
): Effect.Effect<AccountRow, ApiError | StoreError> =>
  Effect.flatMap(anyAccount(deps, id), (row) => row.disabledAt === null ? Effect.succeed(row) : Effect.fail(notFound()))

/**
 * Returns accounts in the order of `ids`. It leaves out unknown and suspended accounts, and those that the rule hides
 * from the viewer.
 */
export const accountList = (
  deps: Pick<Deps, "accounts" | "blocksAndMutes" | "settings">,
  ids: ReadonlyArray<AccountId>,
  viewer?: Account,
  rule: Rules.PeopleRule = Rules.isListed
) =>
  ids.length === 0 ?
    Effect.succeed([]) :
    Effect.map(
      Effect.flatMap(deps.accounts.byIds(ids), (rows) => Rules.peopleFor(deps, viewer, rows, rule)),
      (rows) => {
        const byId = new Map(rows.map((row) => [row.id, row]))
        return ids.flatMap((id) => {
          const row = byId.get(id)
          return row === undefined || row.disabledAt !== null ? [] : [AccountJson.entity(row, deps.settings)]
        })
      }
    )

/** Number of accounts in one read. */
const chunk = 100

/** Returns the page after `offset`, counting only people that the rule shows to this viewer. */
export const accountPage = (
  deps: Pick<Deps, "accounts" | "blocksAndMutes" | "settings">,
  ids: ReadonlyArray<AccountId>,
  viewer: Account | undefined,
  { limit, offset }: { readonly limit: number; readonly offset: number },
  rule: Rules.PeopleRule = Rules.isListed
) =>
  Effect.gen(function*() {
    const shown: Array<Effect.Success<ReturnType<typeof accountList>>[number]> = []
    for (let at = 0; at < ids.length && shown.length < offset + limit; at += chunk) {
      shown.push(...(yield* accountList(deps, ids.slice(at, at + chunk), viewer, rule)))
    }
    return shown.slice(offset, offset + limit)
  })

/** Returns the status in the path; 404 if the caller may not see it. For a repost, this is the reposted status. */
export const targetOf = (
  deps: Pick<Deps, "reader">,
  request: Request
): Effect.Effect<Hydrated, ApiError | StoreError> =>
  Effect.flatMap(
    Input.postId(request.params[0]!),
    (id) =>
      Effect.map(
        deps.reader[request.method === "POST" ? "toActOn" : "one"](viewerOf(request), id),
        (item) => item.inner ?? item
      )
  )

/** Answers with one status, as the viewer sees it. */
export const statusAnswer = (deps: Pick<Deps, "reader">, viewer: Account | undefined, item: Hydrated) =>
  Effect.map(deps.reader.presentOne(viewer, item), (bytes) => Answer.bytes(bytes))

/**
 * Answers with a status after the viewer changed it. The change is done, so if the status cannot be read again now, the
 * answer is its earlier state.
 */
export const changedAnswer = (deps: Pick<Deps, "reader">, viewer: Account, before: Hydrated) =>
  Effect.flatMap(
    deps.reader.visible(viewer, [before.rendered.id], "named"),
    ([item = before]) => statusAnswer(deps, viewer, item)
  )

/** Parses a hashtag with or without `#`; 404 if it is invalid. */
export const tagNamed = (name: string): Effect.Effect<string, ApiError> => found(TextTokens.tagNamed(name))

interface TagNeeds extends Pick<Deps, "blocksAndMutes"> {
  readonly featuredTags: FeaturedTagStore["Service"]
  readonly searchAndTrends: SearchAndTrends
}

const arabic = /\p{Script=Arabic}/u

/** Returns the names to show for hashtags. Keys in Arabic script look misspelled, since they merge variants of letters. */
export const shownTagNames = (
  { searchAndTrends }: Pick<TagNeeds, "searchAndTrends">,
  keys: ReadonlyArray<string>
): Effect.Effect<(key: string) => string, StoreError> => {
  const wanted = keys.filter((key) => arabic.test(key))
  return Effect.map(wanted.length === 0 ? Effect.succeed([]) : searchAndTrends.spellings(wanted), (known) => {
    const spellings = new Map(known.map(({ spelling, tag }) => [tag, spelling]))
    return (key) => spellings.get(key) ?? key
  })
}

/** Returns `Tag` entities, which say whether the viewer follows and features the hashtag. */
export const tagList = (
  deps: TagNeeds,
  names: ReadonlyArray<string>,
  viewer: Account | undefined
): Effect.Effect<ReadonlyArray<Tag>, StoreError> =>
  Effect.gen(function*() {
    const nameOf = yield* shownTagNames(deps, names)
    const list = (yield* deps.searchAndTrends.tagEntities(names)).map((tag) => ({ ...tag, name: nameOf(tag.id) }))
    if (viewer === undefined || list.length === 0) return list
    const { tags: followed } = yield* deps.blocksAndMutes.of(viewer, () => [])
    const featured = new Set((yield* deps.featuredTags.list(viewer.id)).map(({ tag }) => tag))
    return list.map((tag) => ({
      ...tag,
      following: followed?.has(tag.id) === true,
      featuring: featured.has(tag.id)
    }))
  })

/** Undefined for a visitor, and for a member without filters. */
export const filtersOf = (
  deps: Pick<Deps, "blocksAndMutes">,
  viewer: Account | undefined
): Effect.Effect<FilterMatcher | undefined, StoreError> =>
  viewer === undefined
    ? Effect.undefined
    : Effect.map(deps.blocksAndMutes.of(viewer, () => []), ({ filters }) => filters)

/** The absolute URL of a request, for `Link` headers. */
export const addressOf = (deps: Pick<Deps, "settings">, request: Request): string =>
  deps.settings.publicUrl + request.path

/** The `Link` header for a page that is sorted by the ids of its rows. */
export const linkOf = (deps: Pick<Deps, "settings">, request: Request, rows: ReadonlyArray<{ readonly id: bigint }>) =>
  LinkHeader.ofPage(
    addressOf(deps, request),
    request.rawQuery,
    LinkHeader.cursorsOf(rows.map(({ id }) => ({ cursor: id })))
  )
