/**
 * Filters, in both versions of the API. In version 1 each keyword is a filter of its own. Every change rewrites the
 * account's whole list. If another request changes the list meanwhile, the change is tried again.
 */
import type { Filter } from "@rookery/domain/filters/Filters"
import type { FilterStore } from "@rookery/store/filters/FilterStore"
import type { IdSource } from "@rookery/store/ids/IdSource"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, unavailable } from "../../http/Errors.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { found } from "../RouteSteps.ts"
import * as FilterChanges from "./FilterChanges.ts"
import * as FilterInput from "./FilterInput.ts"
import * as FilterJson from "./FilterJson.ts"
import * as FilterSchemas from "./FilterSchemas.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "bus" | "reader"> {
  readonly filters: FilterStore["Service"]
  readonly ids: IdSource["Service"]
}
type FilterList = ReadonlyArray<Filter>
type Attempt<A> = Effect.Effect<A, ApiError | StoreError>

/** Maximum attempts of a change, if other requests change the list at the same time. */
const attemptsMax = 10

const read = (deps: Needs, me: Account): Attempt<FilterList> =>
  Effect.map(deps.filters.read([me.id]), ([list]) => list!.filters)

const change = (
  deps: Needs,
  me: Account,
  edit: (filters: FilterList) => Attempt<FilterList>,
  attempt = 1
): Attempt<void> =>
  Effect.gen(function*() {
    const [list] = yield* deps.filters.read([me.id])
    const { filters, version } = list!
    // The first attempt of a repeated deletion may have committed, and failed before its invalidation.
    const changed = yield* Effect.tapError(
      edit(filters),
      (error) => error._tag === "ApiError" && error.status === 404 ? FilterChanges.replaced(deps, me) : Effect.void
    )
    yield* FilterInput.checkLimits(filters, changed)
    if (yield* deps.filters.replace(me.id, version, changed)) return yield* FilterChanges.replaced(deps, me)
    return yield* attempt < attemptsMax ? change(deps, me, edit, attempt + 1) : Effect.fail(unavailable())
  })

type Test = (filter: Filter) => boolean

const hasId = (id: string): Test => (filter) => filter.id === id
const hasKeyword = (id: string): Test => ({ keywords }) => keywords.some((keyword) => keyword.id === id)
const hasPost = (id: string): Test => ({ posts }) => posts.some((post) => post.id === id)

/** Changes the filter that passes the test, and returns it as it is now; 404 if there is none. */
const changeOne = (
  deps: Needs,
  me: Account,
  isIt: Test,
  edit: (filter: Filter) => Attempt<Filter>
): Attempt<Filter> => {
  let after: Filter | undefined
  const replaced = (filters: FilterList) =>
    Effect.gen(function*() {
      const before = yield* found(filters.find(isIt))
      const edited = after = yield* edit(before)
      yield* FilterInput.checkFilter(edited)
      return filters.map((filter) => filter === before ? edited : filter)
    })
  return Effect.map(change(deps, me, replaced), () => after!)
}

const idOf = (request: Request): string => request.params[0]!

const newIds = (deps: Needs, count: number): Attempt<ReadonlyArray<string>> =>
  Effect.mapBoth(deps.ids.mintMany(count), { onSuccess: (ids) => ids.map(String), onFailure: () => unavailable() })

const list = (deps: Needs) =>
  personal(
    "GET",
    "/api/v2/filters",
    "read:filters",
    (_, me) => Effect.map(read(deps, me), (filters) => Answer.json(filters.map(FilterJson.entity)))
  )

const create = (deps: Needs) =>
  personal("POST", "/api/v2/filters", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const input = yield* FilterInput.decodeFilter(request.fields)
      const [id, ...ids] = yield* newIds(deps, 1 + FilterInput.keywordsIn(input).length)
      const filter = yield* FilterInput.withFilterInput(FilterInput.blank(id!), input, ids)
      yield* FilterInput.checkFilter(filter)
      yield* change(deps, me, (filters) => Effect.succeed([...filters, filter]))
      return Answer.json(FilterJson.entity(filter))
    }))

const update = (deps: Needs) =>
  personal("PUT", "/api/v2/filters/:id", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const input = yield* FilterInput.decodeFilter(request.fields)
      const ids = yield* newIds(deps, FilterInput.keywordsIn(input).length)
      const filter = yield* changeOne(
        deps,
        me,
        hasId(idOf(request)),
        (before) => {
          // Such an app was shown `warn`, and sends it back with every change.
          const keepsBlur = request.identity?.quirks?.has("lacksBlur") && before.action === "blur" &&
            input.filter_action === "warn"
          return FilterInput.withFilterInput(before, keepsBlur ? { ...input, filter_action: null } : input, ids)
        }
      )
      return Answer.json(FilterJson.entity(filter))
    }))

const remove = (deps: Needs) => personal("DELETE", "/api/v2/filters/:id", "write:filters", (request, me) =>
  Effect.as(
    change(
      deps,
      me,
      (filters) =>
        Effect.map(found(filters.find(hasId(idOf(request)))), (gone) => filters.filter((filter) => filter !== gone))
    ),
    Answer.json({})
  ))

/** Answers with a part of one of the caller's filters; 404 if there is none. */
const part = <A>(
  deps: Needs,
  pattern: string,
  isIt: (id: string) => Test,
  render: (filter: Filter, id: string) => A
) =>
  personal("GET", pattern, "read:filters", (request, me) =>
    Effect.gen(function*() {
      const id = idOf(request)
      const filter = yield* found((yield* read(deps, me)).find(isIt(id)))
      return Answer.json(render(filter, id))
    }))

const keywordOf = ({ keywords }: Filter, id: string) => keywords.find((keyword) => keyword.id === id)!
const postOf = ({ posts }: Filter, id: string) => posts.find((post) => post.id === id)!

const addKeyword = (deps: Needs) =>
  personal("POST", "/api/v2/filters/:id/keywords", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const [id] = yield* newIds(deps, 1)
      const keyword = FilterInput.withKeywordInput(id!, yield* FilterInput.decodeKeyword(request.fields))
      yield* changeOne(
        deps,
        me,
        hasId(idOf(request)),
        (filter) => Effect.succeed({ ...filter, keywords: [...filter.keywords, keyword] })
      )
      return Answer.json(FilterJson.keywordEntity(keyword))
    }))

const updateKeyword = (deps: Needs) =>
  personal("PUT", "/api/v2/filters/keywords/:id", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const id = idOf(request)
      const input = yield* FilterInput.decodeKeyword(request.fields)
      const filter = yield* changeOne(
        deps,
        me,
        hasKeyword(id),
        (before) =>
          Effect.succeed({
            ...before,
            keywords: before.keywords.map((one) => one.id === id ? FilterInput.withKeywordInput(one, input) : one)
          })
      )
      return Answer.json(FilterJson.keywordEntity(keywordOf(filter, id)))
    }))

const removeKeyword = (deps: Needs) =>
  personal("DELETE", "/api/v2/filters/keywords/:id", "write:filters", (request, me) =>
    Effect.as(
      changeOne(
        deps,
        me,
        hasKeyword(idOf(request)),
        (filter) => Effect.succeed({ ...filter, keywords: filter.keywords.filter(({ id }) => id !== idOf(request)) })
      ),
      Answer.json({})
    ))

/** Adds a post to a filter. For a repost, it adds the reposted post. A post that is there already stays as it is. */
const addPost = (deps: Needs) =>
  personal("POST", "/api/v2/filters/:id/statuses", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const { status_id } = yield* FilterInput.decodePost(request.fields)
      const item = yield* deps.reader.one(me, status_id)
      const postId = String((item.inner ?? item).rendered.id)
      const [id] = yield* newIds(deps, 1)
      const filter = yield* changeOne(
        deps,
        me,
        hasId(idOf(request)),
        (before) =>
          Effect.succeed(
            before.posts.some((post) => post.postId === postId)
              ? before
              : { ...before, posts: [...before.posts, { id: id!, postId }] }
          )
      )
      return Answer.json(FilterJson.postEntity(filter.posts.find((post) => post.postId === postId)!))
    }))

const removePost = (deps: Needs) =>
  personal("DELETE", "/api/v2/filters/statuses/:id", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const id = idOf(request)
      const { posts } = yield* found((yield* read(deps, me)).find(hasPost(id)))
      yield* changeOne(
        deps,
        me,
        hasPost(id),
        (filter) => Effect.succeed({ ...filter, posts: filter.posts.filter((post) => post.id !== id) })
      )
      return Answer.json(FilterJson.postEntity(posts.find((post) => post.id === id)!))
    }))

const v1List = (deps: Needs) =>
  personal(
    "GET",
    "/api/v1/filters",
    "read:filters",
    (_, me) =>
      Effect.map(
        read(deps, me),
        (filters) =>
          Answer.json(
            filters.flatMap((filter) => filter.keywords.map((keyword) => FilterJson.v1Entity(filter, keyword)))
          )
      )
  )

const v1Create = (deps: Needs) =>
  personal("POST", "/api/v1/filters", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const input = yield* FilterInput.decodeV1(request.fields)
      const [id, keywordId] = yield* newIds(deps, 2)
      const keyword = { id: keywordId!, keyword: "", wholeWord: false }
      const filter = yield* FilterInput.withV1Input({ ...FilterInput.blank(id!), keywords: [keyword] }, keyword, input)
      yield* FilterInput.checkFilter(filter)
      yield* change(deps, me, (filters) => Effect.succeed([...filters, filter]))
      return Answer.json(FilterJson.v1Entity(filter, filter.keywords[0]!))
    }))

const v1Update = (deps: Needs) =>
  personal("PUT", "/api/v1/filters/:id", "write:filters", (request, me) =>
    Effect.gen(function*() {
      const id = idOf(request)
      const input = yield* FilterInput.decodeV1(request.fields)
      const filter = yield* changeOne(
        deps,
        me,
        hasKeyword(id),
        (before) => FilterInput.withV1Input(before, keywordOf(before, id), input)
      )
      return Answer.json(FilterJson.v1Entity(filter, keywordOf(filter, id)))
    }))

/**
 * Removes the keyword. Also removes its filter if nothing is left in it, since clients of version 1 could not see or
 * remove it.
 */
const v1Remove = (deps: Needs) => personal("DELETE", "/api/v1/filters/:id", "write:filters", (request, me) =>
  Effect.as(
    change(deps, me, (filters) =>
      Effect.map(found(filters.find(hasKeyword(idOf(request)))), (before) => {
        const after = { ...before, keywords: before.keywords.filter(({ id }) => id !== idOf(request)) }
        const isEmpty = after.keywords.length === 0 && after.posts.length === 0
        return filters.flatMap((filter) => filter !== before ? [filter] : isEmpty ? [] : [after])
      })),
    Answer.json({})
  ))

const expiry = { expires_in: "Seconds until the filter ends. Null for never" }

const filterFields = {
  ...expiry,
  keywords_attributes: "New keywords, and changes to those with an `id`. `_destroy` removes one"
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(list(deps), { summary: "My filters", answer: Output.list(FilterSchemas.Filter) }),
  documented(create(deps), {
    summary: "Make a filter",
    input: FilterInput.decodeFilter,
    fields: filterFields,
    required: ["title", "context"],
    answer: FilterSchemas.Filter
  }),
  documented(part(deps, "/api/v2/filters/:id", hasId, FilterJson.entity), {
    summary: "One filter",
    answer: FilterSchemas.Filter
  }),
  documented(update(deps), {
    summary: "Change a filter",
    input: FilterInput.decodeFilter,
    fields: filterFields,
    answer: FilterSchemas.Filter
  }),
  documented(remove(deps), { summary: "Delete a filter", answer: Output.empty }),
  documented(
    part(deps, "/api/v2/filters/:id/keywords", hasId, ({ keywords }) => keywords.map(FilterJson.keywordEntity)),
    { summary: "The keywords of a filter", answer: Output.list(FilterSchemas.FilterKeyword) }
  ),
  documented(addKeyword(deps), {
    summary: "Add a keyword to a filter",
    input: FilterInput.decodeKeyword,
    required: ["keyword"],
    answer: FilterSchemas.FilterKeyword
  }),
  documented(
    part(
      deps,
      "/api/v2/filters/keywords/:id",
      hasKeyword,
      (filter, id) => FilterJson.keywordEntity(keywordOf(filter, id))
    ),
    { summary: "One keyword", answer: FilterSchemas.FilterKeyword }
  ),
  documented(updateKeyword(deps), {
    summary: "Change a keyword",
    input: FilterInput.decodeKeyword,
    answer: FilterSchemas.FilterKeyword
  }),
  documented(removeKeyword(deps), { summary: "Remove a keyword from its filter", answer: Output.empty }),
  documented(part(deps, "/api/v2/filters/:id/statuses", hasId, ({ posts }) => posts.map(FilterJson.postEntity)), {
    summary: "The single posts of a filter",
    answer: Output.list(FilterSchemas.FilterStatus)
  }),
  documented(addPost(deps), {
    summary: "Add a post to a filter",
    input: FilterInput.decodePost,
    answer: FilterSchemas.FilterStatus
  }),
  documented(
    part(deps, "/api/v2/filters/statuses/:id", hasPost, (filter, id) => FilterJson.postEntity(postOf(filter, id))),
    { summary: "One post of a filter", answer: FilterSchemas.FilterStatus }
  ),
  documented(removePost(deps), { summary: "Remove a post from its filter", answer: FilterSchemas.FilterStatus }),
  documented(v1List(deps), { summary: "My keywords, each as a filter", answer: Output.list(FilterSchemas.FilterV1) }),
  documented(v1Create(deps), {
    summary: "Make a filter with one keyword",
    input: FilterInput.decodeV1,
    fields: expiry,
    required: ["phrase", "context"],
    answer: FilterSchemas.FilterV1
  }),
  documented(
    part(
      deps,
      "/api/v1/filters/:id",
      hasKeyword,
      (filter, id) => FilterJson.v1Entity(filter, keywordOf(filter, id))
    ),
    { summary: "One keyword, as a filter", answer: FilterSchemas.FilterV1 }
  ),
  documented(v1Update(deps), {
    summary: "Change a keyword and its filter",
    input: FilterInput.decodeV1,
    fields: expiry,
    answer: FilterSchemas.FilterV1
  }),
  documented(v1Remove(deps), {
    summary: "Remove a keyword, and its filter if that is empty then",
    answer: Output.empty
  })
]
