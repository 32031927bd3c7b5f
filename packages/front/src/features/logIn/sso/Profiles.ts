/** Reads what a provider says about a person. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"

/** Texts that the provider left out are empty. */
export interface Profile {
  readonly username: string
  readonly email: string
  readonly isEmailVerified: boolean
}

type Claims = Readonly<Record<string, unknown>>

const textMax = 320

const text = (value: unknown): string => typeof value === "string" && value.length <= textMax ? value : ""

/** Entra has a claim of its own, and some providers send the word instead of the value. */
const verifies = (claims: Claims): boolean => {
  const value = claims["email_verified"] ?? claims["xms_edov"]
  return value === true || text(value).toLowerCase() === "true"
}

/** Whether userinfo could add nothing to the claims of an ID token. */
export const isComplete = (claims: Claims): boolean =>
  ["email", "email_verified", "preferred_username"].every((name) => (claims[name] ?? "") !== "")

/** The first source that has a value counts. A verification counts only for the address that comes with it. */
export const of = (...sources: ReadonlyArray<Claims>): Profile => {
  const first = (name: string): string => sources.map((claims) => text(claims[name])).find(Boolean) ?? ""
  const email = first("email")
  const isAboutIt = (claims: Claims): boolean => EmailSpellings.isSame(text(claims["email"] ?? email), email)
  return {
    username: first("preferred_username") || first("nickname"),
    email,
    isEmailVerified: email !== "" && sources.some((claims) => verifies(claims) && isAboutIt(claims))
  }
}
