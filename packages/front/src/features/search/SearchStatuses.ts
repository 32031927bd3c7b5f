/** Searches posts by words, for people who are signed in. The newest come first. Clients page by id or by offset. */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as IndexTerms from "@rookery/domain/search/IndexTerms"
import * as SearchQuery from "@rookery/domain/search/SearchQuery"
import * as UnreadDays from "@rookery/domain/search/UnreadDays"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FairQueue } from "../../admission/FairQueue.ts"
import type { OffsetCursors } from "../../cache/OffsetCursors.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, invalid, unavailable } from "../../http/Errors.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import type { Request } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import { addressOf } from "../RouteSteps.ts"
import type { FoundPosts, PostQuestion, PostSearch } from "./PostSearch.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly postSearch: PostSearch
  readonly searches: FairQueue
}

export interface StatusesQuestion {
  readonly text: string
  /** Whether words also match their other forms. */
  readonly anyForm?: boolean
  /** Of the days in the text. Default: UTC. */
  readonly timeZone?: string | undefined
  readonly author: bigint | undefined
  readonly group?: PostQuestion["group"]
  readonly maxId: bigint | undefined
  readonly minId: bigint
  readonly sinceId: bigint
  readonly limit: number
  readonly offset: number
}

export interface StatusesPage {
  readonly items: ReadonlyArray<Hydrated>
  readonly link: string | undefined
  readonly isPartial?: boolean | undefined
}

const nothing: StatusesPage = { items: [], link: undefined }

/** Maximum offset. Clients that want to go further page by id. */
const offsetMax = 10_000

/** The index has each mention under the name that its post used. So a mention matches all names of its account. */
const withOtherNames = Effect.fnUntraced(function*({ accounts }: Needs, condition: SearchQuery.Condition) {
  const name = condition.kind === "term" ? IndexTerms.mentionedIn(condition.term) : undefined
  const account = name === undefined ? undefined : yield* accounts.byUsername(name)
  if (account === undefined) return condition
  const former = yield* accounts.formerNames(account.id)
  return former.length === 0
    ? condition
    : { ...condition, others: [account.username, ...former].map(IndexTerms.mention) }
})

/**
 * Replaces usernames in the conditions by account ids. Undefined if the posts must be by an account that does not
 * exist.
 */
const conditionsOf = (deps: Needs, me: Account, terms: ReadonlyArray<SearchQuery.Term>) =>
  Effect.gen(function*() {
    const conditions: Array<SearchQuery.Condition> = []
    for (const term of terms) {
      if (term.kind !== "from") {
        conditions.push(yield* withOtherNames(deps, term))
        continue
      }
      const id = term.name === undefined ? me.id : (yield* deps.accounts.byUsername(term.name))?.id
      if (id !== undefined) conditions.push({ kind: "term", term: IndexTerms.author(id), isNot: term.isNot })
      else if (!term.isNot) return undefined
    }
    return conditions
  })

const larger = (a: bigint, b: bigint): bigint => a > b ? a : b

/** Builds the search. Undefined if the text is empty or nothing can match. */
const questionOf = (
  deps: Needs,
  me: Account,
  { anyForm = false, author, group, limit, maxId, minId, sinceId, text, timeZone }: StatusesQuestion
) =>
  Effect.gen(function*() {
    const query = anyForm ? SearchQuery.parseWithForms(text, timeZone) : SearchQuery.parse(text, timeZone)
    const conditions = SearchQuery.isEmpty(query) ? undefined : yield* conditionsOf(deps, me, query.terms)
    if (conditions === undefined) return undefined
    const own: SearchQuery.Condition | undefined = author === undefined
      ? undefined
      : { kind: "term", term: IndexTerms.author(AccountId.make(author)), isNot: false }
    const below = query.below ?? Snowflake.idMax
    const question: PostQuestion = {
      conditions: own === undefined ? conditions : [...conditions, own],
      // A group is older than its posts.
      above: [query.above, minId, sinceId, group?.id ?? 0n].reduce(larger),
      below: maxId !== undefined && maxId < below ? maxId : below,
      upwards: minId > 0n,
      limit,
      ...group && { group }
    }
    return question
  })

/** The cursors for the pages before and after this one. */
const cursorsOf = ({ isWhole, items, reached }: FoundPosts, { above, upwards }: PostQuestion) => {
  const first = items[0]?.rendered.id
  const last = items[items.length - 1]?.rendered.id
  if (isWhole) return first === undefined || last === undefined ? undefined : { first, last }
  return upwards ? { first: reached, last: last ?? above + 1n } : { first: first ?? reached, last: reached }
}

/** The `Link` header. Its pages start by id where this one ends, so they need no offset. */
const linkOf = (deps: Needs, request: Request, found: FoundPosts, question: PostQuestion): string | undefined => {
  const query = new URLSearchParams(request.rawQuery)
  query.delete("offset")
  return LinkHeader.ofPage(addressOf(deps, request), query.toString(), cursorsOf(found, question))
}

/**
 * Returns one page. Fails with 503 if the time runs out before the page begins, because clients take an empty page for
 * the end.
 */
export const statusesPage = (
  deps: Needs,
  offsetCursors: OffsetCursors,
  request: Request,
  me: Account,
  input: StatusesQuestion
): Effect.Effect<StatusesPage, ApiError | StoreError> =>
  Effect.gen(function*() {
    if (input.offset > offsetMax) return yield* Effect.fail(invalid(`Validation failed: offset: at most ${offsetMax}`))
    const day = UnreadDays.firstIn(input.text)
    if (day !== undefined) {
      return yield* Effect.fail(invalid(`Validation failed: q: ${day} is no clear day. Write it like 2026-01-31`))
    }
    const question = yield* questionOf(deps, me, input)
    if (question === undefined) return nothing
    const { anyForm, author, group, maxId, minId, sinceId, text, timeZone } = input
    const keyOf = (offset: number) =>
      [me.id, author, group?.id, minId, sinceId, maxId, offset, anyForm, timeZone, text].join(" ")
    const known = input.offset === 0 ? undefined : offsetCursors.get(keyOf(input.offset))
    const skipped = known === undefined ? input.offset : 0
    const bounds = known === undefined ? {} : question.upwards ? { above: known } : { below: known }
    const found = yield* deps.searches(
      String(me.no),
      // Unlike a thread, a statement can be stopped when its client has gone.
      Effect.interruptible(deps.postSearch.page(me, { ...question, ...bounds, limit: question.limit + skipped })),
      request.isGone
    )
    if (skipped > 0 && found.items.length <= skipped && !found.isWhole) return yield* Effect.fail(unavailable())
    const items = question.upwards
      ? found.items.slice(0, Math.max(0, found.items.length - skipped))
      : found.items.slice(skipped)
    if (!found.isWhole) offsetCursors.set(keyOf(input.offset + items.length), found.reached)
    return { items, link: linkOf(deps, request, { ...found, items }, question), isPartial: found.isPartial }
  })
