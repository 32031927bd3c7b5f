/** What the owner can switch while the server runs. The keys are the names in the API and in the database. */
import * as FileFormats from "../files/FileFormats.ts"
import * as Groups from "../groups/Groups.ts"
import { digests } from "../mail/MailChoices.ts"
import * as SignUp from "../signUp/SignUp.ts"
import { fileMegabytesMax, postCharacters, quotaMegabytesMax } from "./OptionLimits.ts"

export interface Option<A> {
  readonly doc: string
  /** Completes the sentence "It must be …". */
  readonly allowed: string
  readonly fallback: A
  /** The words that the value, or each item of it, is chosen from. */
  readonly values?: ReadonlyArray<string>
  /** Takes a JSON value or the text of a form. Undefined if the value is not allowed. */
  readonly read: (value: unknown) => A | undefined
}

const flagWords = new Map([["true", true], ["1", true], ["on", true], ["false", false], ["0", false], ["off", false]])

const flag = (fallback: boolean, doc: string): Option<boolean> => ({
  doc,
  allowed: "true or false",
  fallback,
  read: (value) => typeof value === "object" ? undefined : flagWords.get(String(value).toLowerCase())
})

const colour = (doc: string): Option<string> => ({
  doc,
  allowed: "a colour such as #1a7f37, or empty",
  fallback: "",
  read: (value) => typeof value === "string" && /^(?:#[0-9a-f]{6})?$/i.test(value) ? value.toLowerCase() : undefined
})

const oneOf = <A extends string>(values: ReadonlyArray<A>, fallback: A, doc: string): Option<A> => ({
  doc: `${doc}: ${values.join(", ")}`,
  allowed: `one of ${values.join(", ")}`,
  fallback,
  values,
  read: (value) => values.find((one) => one === value)
})

const wholeNumber = (fallback: number, max: number, doc: string): Option<number> => ({
  doc,
  allowed: `a whole number from 0 to ${max}`,
  fallback,
  read: (value) => {
    const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value
    return typeof number === "number" && Number.isInteger(number) && number >= 0 && number <= max ? number : undefined
  }
})

const zeroOrWithin = ({ max, min }: { readonly min: number; readonly max: number }, doc: string): Option<number> => {
  const whole = wholeNumber(0, max, doc)
  return {
    ...whole,
    allowed: `a whole number from ${min} to ${max}, or 0`,
    read: (value) => {
      const number = whole.read(value)
      return number !== undefined && (number === 0 || number >= min) ? number : undefined
    }
  }
}

/** All are chosen by default. A form sends an empty list as an empty text, and a command a list with commas. */
const someOf = <A extends string>(values: ReadonlyArray<A>, doc: string): Option<ReadonlyArray<A>> => ({
  doc: `${doc}: any of ${values.join(", ")}`,
  allowed: `a list with any of ${values.join(", ")}`,
  fallback: values,
  values,
  read: (value) => {
    const sent: Array<unknown> = (typeof value === "string" ? value.split(",") : [value].flat()).filter((one) =>
      one !== ""
    )
    return sent.every((one) => values.includes(one as A)) ? values.filter((one) => sent.includes(one)) : undefined
  }
})

export const suggestedAccountsMax = 20

const isId = (value: unknown): value is string =>
  typeof value === "string" && /^[1-9][0-9]{0,18}$/.test(value) && BigInt(value) < 2n ** 63n

/** A form sends an empty list as an empty text. */
const accountIds = (max: number, doc: string): Option<ReadonlyArray<string>> => ({
  doc: `${doc}, at most ${max}`,
  allowed: `a list of at most ${max} account ids, as strings`,
  fallback: [],
  read: (value) => {
    const ids = [value].flat().filter((id) => id !== "")
    return ids.length <= max && ids.every(isId) ? [...new Set(ids)] : undefined
  }
})

export const definitions = {
  staff_second_factor: flag(false, "Whether the staff needs a second factor to use its routes"),
  report_evidence_days: wholeNumber(90, 3_650, "Days that reported content is kept after its report is resolved"),
  sign_up: oneOf(SignUp.modes, "open", "How people get an account"),
  invitations_by: oneOf(SignUp.inviters, "moderator", "The lowest role that may make invitations"),
  groups_by: oneOf(Groups.creators, "member", "The lowest role that may create groups"),
  confirm_emails: flag(true, "Whether people must confirm their e-mail address, if there is a mail server"),
  spam_protection: flag(false, "Whether new accounts that nobody has vouched for have less reach"),
  accent_color: colour("The colour of links and buttons, such as #1a7f37. Empty for the default"),
  mail_notifications: flag(false, "Whether members who have not chosen get mail about unread notifications"),
  mail_digest: oneOf(digests, "off", "How often members who have not chosen get a digest while they are away"),
  mail_post_texts: flag(true, "Whether mails contain the texts of posts while `members_only` is on"),
  for_you: flag(true, 'Whether members have the ranked timeline "For you"'),
  for_you_learning: flag(true, 'Whether "For you" learns its time scales and weights from the server\'s history'),
  trends_need_review: flag(false, "Whether only what a moderator has approved may trend"),
  formatting: flag(true, "Whether posts that are sent with `content_type=text/markdown` are formatted"),
  post_characters_max: zeroOrWithin(
    postCharacters,
    "The length of posts, unless `POST_TEXT_MAX` is set. 0 restores the default"
  ),
  file_kinds: someOf(FileFormats.kinds, "The kinds of files that posts can have besides pictures, video and audio"),
  file_megabytes: wholeNumber(25, fileMegabytesMax, "The size limit of such a file, up to `MEDIA_MAX_BYTES`"),
  quota_megabytes: wholeNumber(0, quotaMegabytesMax, "The space for the uploads of each account. 0 is no limit"),
  members_only: flag(
    false,
    "Whether nothing is readable without logging in. Turning it on changes an open `sign_up` to `approval`"
  ),
  suggested_accounts: accountIds(suggestedAccountsMax, "Ids of the accounts that are suggested first, in this order"),
  owner_checklist: flag(true, "Whether the owner's Home shows the steps that a new server needs")
} satisfies Record<string, Option<unknown>>

export type Name = keyof typeof definitions

export type Options = { readonly [N in Name]: (typeof definitions)[N]["fallback"] }

export const names = Object.keys(definitions) as ReadonlyArray<Name>

/** Ignores the options of later versions, and values that this version does not allow. */
export const ofStored = (stored: Readonly<Record<string, unknown>>): Options =>
  Object.fromEntries(names.map((name) => {
    const { fallback, read } = definitions[name]
    return [name, (stored[name] === undefined ? undefined : read(stored[name])) ?? fallback]
  })) as Options

export const defaults: Options = ofStored({})
