/** What a server says about itself. Its owner can change these values while it runs. */
import * as EmailAddress from "../accounts/EmailAddress.ts"

export interface InstanceSettings {
  readonly title: string
  readonly description: string
  readonly contactEmail: string
}

export type Name = keyof InstanceSettings

export const names: ReadonlyArray<Name> = ["title", "description", "contactEmail"]

/** In UTF-16 code units, as browsers count for `maxlength`. */
export const lengthMax: Readonly<Record<Name, number>> = { title: 100, description: 500, contactEmail: 254 }

/** Makes one line of a typed or pasted text. The values go into page titles and the headers of mails. */
export const normalize = (text: string): string => text.toWellFormed().replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, " ").trim()

export type Problem = "Blank" | "TooLong" | "Invalid"

/** Checks a normalized value. */
export const problemOf = (name: Name, value: string): Problem | undefined => {
  if (value.length > lengthMax[name]) return "TooLong"
  if (!/[^\s\p{Default_Ignorable_Code_Point}]/u.test(value)) return "Blank"
  return name === "contactEmail" && !EmailAddress.isValid(value) ? "Invalid" : undefined
}
