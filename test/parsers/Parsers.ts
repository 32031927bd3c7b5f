/**
 * All parsers of input from people, clients, proxies and other datacenters, as functions of a text. To add a parser,
 * add a row. Fields of single routes are in Routes.ts, and parsers of bytes in FileParsers.ts.
 */
import * as ForwardedHeaders from "@rookery/datacenters/http/ForwardedHeaders"
import * as SecretOwner from "@rookery/datacenters/http/SecretOwner"
import * as JsonMessage from "@rookery/datacenters/messages/JsonMessage"
import * as IdentityRequests from "@rookery/datacenters/messages/requests/IdentityRequests"
import * as Filters from "@rookery/domain/filters/Filters"
import * as Markdown from "@rookery/domain/formatting/Markdown"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import * as SearchQuery from "@rookery/domain/search/SearchQuery"
import * as SearchText from "@rookery/domain/search/SearchText"
import * as PeopleList from "@rookery/domain/signUp/list/PeopleList"
import * as PersonalInvitations from "@rookery/domain/signUp/PersonalInvitations"
import * as TextLength from "@rookery/domain/text/TextLength"
import * as TextTokens from "@rookery/domain/text/TextTokens"
import { localName } from "@rookery/front/features/accounts/AccountRoutes"
import * as ProfileInput from "@rookery/front/features/accounts/ProfileInput"
import * as Scopes from "@rookery/front/features/auth/Scopes"
import * as BrowserSession from "@rookery/front/features/logIn/BrowserSession"
import { deviceName } from "@rookery/front/features/logIn/DeviceName"
import * as StatusInput from "@rookery/front/features/posts/StatusInput"
import * as TextHtml from "@rookery/front/features/posts/TextHtml"
import type { Client } from "@rookery/front/features/streaming/Client"
import * as ClientMessages from "@rookery/front/features/streaming/ClientMessages"
import * as Cursor from "@rookery/front/features/streaming/Cursor"
import * as StreamNames from "@rookery/front/features/streaming/StreamNames"
import * as Authorize from "@rookery/front/http/Authorize"
import * as ClientAddress from "@rookery/front/http/ClientAddress"
import * as EdgeCaching from "@rookery/front/http/EdgeCaching"
import type { ApiError } from "@rookery/front/http/Errors"
import * as Body from "@rookery/front/http/input/Body"
import * as Fields from "@rookery/front/http/input/Fields"
import * as Upload from "@rookery/front/http/input/Upload"
import * as LinkHeader from "@rookery/front/http/LinkHeader"
import { open, type Request, route } from "@rookery/front/http/Route"
import * as Router from "@rookery/front/http/Router"
import { defaultLimits } from "@rookery/front/Settings"
import { excerpt } from "@rookery/web/posts/PlainText"
import { Effect } from "effect"
import type { IncomingMessage } from "node:http"

export interface Parser {
  readonly name: string
  /** Maximum length of its input, in UTF-16 code units. */
  readonly lengthMax: number
  readonly read: (text: string) => unknown
}

/** Maximum length of a text in a body, if each UTF-16 code unit takes three bytes. */
const body = Math.floor(defaultLimits.bodyBytesMax / 3)
const headers = defaultLimits.headerBytesMax
/** Length of a post of 500 characters, each with many combining marks. */
const post = 8_000

const requestOf = (headers: Record<string, string>): IncomingMessage =>
  ({ headers, url: "/", socket: { remoteAddress: "127.0.0.1" } }) as unknown as IncomingMessage

const router = Router.make([
  route("GET", "/api/:one/:two", open, () => Effect.die("never called")),
  route("GET", "/api/:one/two", open, () => Effect.die("never called"))
])
/** A fake socket that accepts all data. */
const clients = {
  subscriptions: new Map(),
  limits: { socketBufferMax: Infinity },
  lists: { start: () => {} }
} as unknown as Parameters<typeof ClientMessages.receive>[0]
const client = {
  socket: { readyState: 1, OPEN: 1, bufferedAmount: 0, ping: () => {}, send: () => {} },
  mayReadStatuses: true,
  mayReadNotifications: true,
  streams: []
} as unknown as Client

const addressOf = ClientAddress.make(["127.0.0.0/8", "9.0.0.0/8"])
/** Parses a body of this content type, and decodes its fields as a route does. */
const bodyAs = (type: string, decode: (fields: Fields.Fields) => Effect.Effect<unknown, ApiError>) => (text: string) =>
  Effect.runPromiseExit(Effect.flatMap(Body.parse(Buffer.from(text), type), decode))

const filterOf = (keywords: ReadonlyArray<string>): Filters.Filter => ({
  id: "1",
  title: "",
  contexts: ["home"],
  action: "hide",
  expiresAt: null,
  keywords: keywords.map((keyword, i) => ({ id: String(i), keyword, wholeWord: i % 2 === 0 })),
  posts: []
})
/** Each keyword is a part of the next one, so that a search for them one by one would be slow. */
const filters = Filters.compile([
  filterOf(
    ["a", "https://", "#a ", " ", "."].flatMap((unit) => Array.from({ length: 40 }, (_, n) => `${unit.repeat(n + 1)}x`))
  )
])

const json = "application/json"
const form = "application/x-www-form-urlencoded"
const multipart = "multipart/form-data; boundary=x"

export const parsers: ReadonlyArray<Parser> = [
  { name: "mentions, hashtags and links of a post", lengthMax: post, read: (text) => TextTokens.parse(text) },
  {
    name: "a post as HTML",
    lengthMax: post,
    read: (text) => TextHtml.toHtml(text, { publicUrl: "https://a.b", host: "a.b", people: new Map([["a", "a"]]) })
  },
  { name: "a formatted post", lengthMax: post, read: (text) => Markdown.problemOf(text) ?? Markdown.read(text) },
  { name: "a list of people to invite", lengthMax: 4_000, read: (text) => PeopleList.read(text) },
  { name: "an invited person's name", lengthMax: body, read: (text) => PersonalInvitations.plainName(text) },
  { name: "the length check of a text", lengthMax: body, read: (text) => TextLength.fits(text, 500) },
  { name: "the length check of a post", lengthMax: body, read: (text) => TextLength.fitsInPost(text, 5_000) },
  { name: "a post as plain text, for pages and feeds", lengthMax: body, read: (text) => excerpt(text, 300) },
  { name: "the name of a device", lengthMax: headers, read: (text) => deviceName(text) },
  {
    name: "words of a post",
    lengthMax: post,
    read: (text) => [SearchText.wordsOf(text), SearchText.separatedWordsOf(text)]
  },
  {
    name: "a post that filters read",
    lengthMax: post,
    read: (text) => Filters.matchesOf(filters, "1", Filters.textOf([text]), 0)
  },
  {
    name: "the keyword of a filter",
    lengthMax: Filters.keywordMax,
    read: (text) => Filters.compile([filterOf([text])])
  },
  { name: "a search", lengthMax: 500, read: (text) => SearchQuery.parse(text) },
  { name: "words of a name", lengthMax: 500, read: (text) => SearchText.namesOf(text) },
  {
    name: "a path",
    lengthMax: headers,
    read: (text) => [router.find("GET", `/api/${text}/two`), router.find("GET", `/api/a/${text}`)]
  },
  { name: "an id", lengthMax: body, read: (text) => Snowflake.parse(text) },
  { name: "a key of a picture", lengthMax: headers, read: (text) => Media.isKey(text) },
  { name: "a status as JSON", lengthMax: body, read: bodyAs(json, StatusInput.decodeStatus) },
  { name: "a status as a form", lengthMax: body, read: bodyAs(form, StatusInput.decodeStatus) },
  { name: "a status in parts", lengthMax: body, read: bodyAs(multipart, StatusInput.decodeStatus) },
  { name: "a profile as JSON", lengthMax: body, read: bodyAs(json, ProfileInput.decode) },
  { name: "a profile as a form", lengthMax: body, read: bodyAs(form, ProfileInput.decode) },
  {
    name: "texts of a status",
    lengthMax: body,
    read: (text) =>
      Effect.runSyncExit(
        Effect.flatMap(
          StatusInput.decodeStatus({ status: text, language: text }),
          (input) => StatusInput.contentOf(input, 500, false)
        )
      )
  },
  {
    name: "texts of a profile",
    lengthMax: body,
    read: (text) =>
      Effect.runSyncExit(
        Effect.flatMap(
          ProfileInput.decode({ display_name: text, note: text, fields_attributes: [{ name: text }] }),
          ProfileInput.changeOf
        )
      )
  },
  {
    name: "a token",
    lengthMax: headers,
    read: (text) => Authorize.tokenOf({ authorization: `Bearer ${text}` }, Fields.empty)
  },
  { name: "a cookie", lengthMax: headers, read: (text) => BrowserSession.secretIn({ cookie: text }) },
  { name: "a secret", lengthMax: body, read: (text) => SecretOwner.numberOf(text) },
  { name: "scopes", lengthMax: body, read: (text) => Scopes.parse(text) },
  {
    name: "a content type",
    lengthMax: headers,
    read: (text) => [
      Body.refusalOf(requestOf({ "content-type": `a; charset${text}` })),
      Upload.isMultipart(requestOf({ "content-type": `multipart/form-data${text}` }))
    ]
  },
  {
    name: "addresses of proxies",
    lengthMax: headers,
    read: (text) => addressOf(requestOf({ "x-forwarded-for": text }))
  },
  {
    name: "forwarded headers",
    lengthMax: headers,
    read: (connection) => ForwardedHeaders.ofRequest({ connection }, "", "")
  },
  {
    name: "entity tags",
    lengthMax: headers,
    read: (text) =>
      EdgeCaching.cacheable({ headers: { "if-none-match": text } } as unknown as Request, defaultLimits, {
        status: 200,
        body: ""
      })
  },
  {
    name: "the address of the next page",
    lengthMax: headers,
    read: (text) => LinkHeader.ofPage("", text, { first: 1n, last: 1n })
  },
  { name: "a cursor of a stream", lengthMax: headers, read: (text) => Cursor.decode(text) },
  {
    name: "the name of a stream",
    lengthMax: headers,
    read: (text) => [text, "hashtag", "list"].map((name) => StreamNames.parse(name, { tag: text, list: text }))
  },
  { name: "a message on a socket", lengthMax: 4_096, read: (text) => ClientMessages.receive(clients, client, text) },
  {
    name: "a request of another datacenter",
    lengthMax: 64_000,
    read: (text) =>
      Effect.runSyncExit(JsonMessage.decode(IdentityRequests.usernameReservation.request, Buffer.from(text)))
  },
  { name: "the name of an account", lengthMax: body, read: (text) => localName(text, "a.b") }
]
