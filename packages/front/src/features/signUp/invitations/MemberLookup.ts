/** Finds out who on a list has an account. Only its own cell knows an account's address. */
import { keyOf } from "@rookery/domain/accounts/EmailSpellings"
import * as ListedMembers from "@rookery/domain/signUp/ListedMembers"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arrays, Effect, Schema, type Scope } from "effect"
import { type Asker, ScatterGather } from "../../../datacenters/ScatterGather.ts"
import { orUnavailable } from "../../../datacenters/Unreachable.ts"
import type { ApiError } from "../../../http/Errors.ts"

/** All fail with 503 while a cell does not answer. */
export interface MemberLookup {
  /** Returns the keys (`keyOf`) of the addresses that have an account, proven or not. */
  readonly addresses: (emails: ReadonlyArray<string>) => Effect.Effect<ReadonlySet<string>, ApiError | StoreError>
  /** The same for those that a mailed link or single sign-on has proven. Only these decide whose an invitation is. */
  readonly provenAddresses: MemberLookup["addresses"]
  readonly accounts: (
    query: ListedMembers.Query
  ) => Effect.Effect<ReadonlyArray<ListedMembers.Member>, ApiError | StoreError>
}

const Addresses = Schema.Array(Schema.String)
const memberAddresses = { name: "member-addresses", isForSite: true, request: Addresses, answer: Addresses }
const listedMembers = {
  name: "listed-members",
  isForSite: true,
  request: ListedMembers.Query,
  answer: Schema.Array(ListedMembers.Member)
}

/** The longest addresses, in letters of three bytes and with all their groups, must fit into a question. */
const rowsPerQuestion = 40

const askAll = <Q, A>(ask: Asker<Q, ReadonlyArray<A>>, questions: ReadonlyArray<Q>) =>
  Effect.map(
    Effect.forEach(
      questions,
      Effect.fnUntraced(function*(question) {
        const { answers, missing } = yield* ask.all(question, "site")
        if (missing[0] !== undefined) return yield* orUnavailable<never>(Effect.fail(missing[0].error))
        return answers.flatMap(({ answer }) => answer)
      })
    ),
    Arrays.flatten
  )

export const make = ({ personal }: SignUpStore["Service"]): Effect.Effect<MemberLookup, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { share } = yield* ScatterGather
    const askAddresses = yield* share(memberAddresses, personal.ofMembers)
    const askAccounts = yield* share(listedMembers, personal.listedMembers)
    const accounts: MemberLookup["accounts"] = (query) =>
      Effect.zipWith(
        personal.listedMembers(query),
        askAll(askAccounts, Arrays.chunksOf(query.rows, rowsPerQuestion).map((rows) => ({ ...query, rows }))),
        (own, others) => [...own, ...others]
      )
    return {
      accounts,
      addresses: (emails) =>
        Effect.zipWith(
          personal.ofMembers(emails),
          askAll(askAddresses, Arrays.chunksOf(emails, rowsPerQuestion)),
          (own, others) => new Set([...own, ...others].map(keyOf))
        ),
      provenAddresses: (emails) =>
        Effect.map(
          // Without groups, the inviter plays no part.
          accounts({ inviter: "0", rows: emails.map((email, place) => ({ place, email, account: null, groups: [] })) }),
          (found) => new Set(found.map(({ place }) => keyOf(emails[place]!)))
        )
    }
  })
