/** Which clients get the kinds of notifications that Mastodon lacks. It follows Mastodon's `supported_types`. */
import { isOwn, type NotificationKind, type OwnKind } from "@rookery/domain/notifications/Notification"
import { Option, Schema } from "effect"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import type { Fields } from "../../http/input/Fields.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Identity } from "../auth/Identity.ts"
import * as TextHtml from "../posts/TextHtml.ts"
import * as Headline from "./Headline.ts"

export type Kinds = ReadonlyArray<OwnKind> | undefined

/** Most types in one parameter. */
export const typesMax = 64

const decode = Schema.decodeUnknownOption(Schema.Struct({ supported_types: Input.listOf(Input.Text, typesMax) }))

/** Those that a request names in `supported_types`. Undefined without it, which costs a stream no memory. */
export const namedIn = (fields: Fields): Kinds => {
  const named = Option.getOrUndefined(decode(fields))?.supported_types
  return named === undefined ? undefined : Input.asList<string>(named).filter(isOwn)
}

const ofApps: ReadonlyArray<OwnKind> = ["app.message"]

/** Those that a caller gets without asking. No Mastodon app has a server key or a signed token. */
const unaskedFor = (identity: Identity | undefined): Kinds => identity?.key === undefined ? undefined : ofApps

/** Adds them to the parameters of a list or a count. */
export const withUnasked = <A extends object>({ identity }: Request, input: A): A & { readonly unasked: Kinds } => ({
  ...input,
  unasked: unaskedFor(identity)
})

/** Those that a stream gets from its start. */
export const ofStream = (identity: Identity, fields: Fields): Kinds => {
  const [named, unasked] = [namedIn(fields), unaskedFor(identity)]
  return named && unasked ? [...named, ...unasked] : named ?? unasked
}

export const isWanted = (kind: NotificationKind, named: Kinds): boolean =>
  !isOwn(kind) || named?.includes(kind) === true

/** Returns the fields that let an app show a kind that it does not know. `about` is only called for such a kind. */
export type FallbackOf = (
  kind: NotificationKind,
  about: () => Headline.About
) => { readonly fallback?: ReturnType<typeof fallbackOf> }

const fallbackOf = (about: Headline.About, { headers, identity }: Request) => {
  const title = Headline.textOf(wordsFor({ headers }), about)
  const summary = about.app_message?.text ?? null
  return identity?.quirks?.has("htmlFallback")
    ? { title: TextHtml.escape(title), summary: TextHtml.escape(summary ?? ""), details: null }
    : { title, summary, details: null }
}

export const fallbackFor = (request: Request): FallbackOf => {
  const named = namedIn(request.fields)
  return (kind, about) => named === undefined || isWanted(kind, named) ? {} : { fallback: fallbackOf(about(), request) }
}
