/**
 * Who gets a message. The server delivers a direct post to everybody whom its text mentions. So the app sends
 * `allowedMentions` with the people that the writer has confirmed, and the server refuses the post if it would reach
 * anybody else.
 */
import * as Tails from "@rookery/domain/formatting/Tails"
import * as PostParts from "@rookery/domain/text/TextTokens"
import { MastoHttpError } from "masto"
import type { Account, Api, Entity } from "../api/Api.ts"
import { unlessMissing } from "../api/Errors.ts"

/** Returns the people for whom the server has refused a post. Undefined for any other error. */
export const unexpectedOf = (error: unknown): ReadonlyArray<Account> | undefined =>
  error instanceof MastoHttpError && error.statusCode === 422
    ? error.additionalProperties?.["unexpectedAccounts"] as Entity<"InvalidStatus">["unexpectedAccounts"]
    : undefined

/**
 * Takes the `@` off the names of `people`, so that the text speaks of them without reaching them. `host` is this
 * server.
 */
export const withoutMentions = (text: string, people: ReadonlyArray<Pick<Account, "acct">>, host: string): string => {
  const names = new Set(people.map(({ acct }) => acct.toLowerCase()))
  const isNamed = (name: string, at: number): boolean =>
    (text.slice(0, at).includes("_") ? Tails.spellingsOf(name) : [name]).some((one) => names.has(one))
  return Tails.tokensOf(text)
    .filter((one) =>
      one.kind === "mention" && PostParts.isLocal(one, host) && isNamed(one.name.toLowerCase(), one.start)
    )
    .reduceRight((rest, { start }) => rest.slice(0, start) + rest.slice(start + 1), text)
}

/** Returns the people whom a text would reach, without its writer `me`. Names that nobody has are left out. */
export const recipientsIn = async (
  api: Api,
  text: string,
  me: string,
  host: string
): Promise<ReadonlyArray<Account>> => {
  const found = await Promise.all(
    PostParts.namesOf(text, host).map((acct) => api.v1.accounts.lookup({ acct }).catch(unlessMissing))
  )
  return found.filter((account): account is Account =>
    account !== undefined && account.id !== me && account.suspended !== true
  )
}
