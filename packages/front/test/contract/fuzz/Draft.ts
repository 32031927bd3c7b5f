/** A request before it is sent. It follows its schema at first. Then `mutate` puts errors into it. */
import * as SchemaValues from "@rookery/testkit/SchemaValues"
import type { Seeded } from "@rookery/testkit/Seeded"
import { contract } from "../../fixtures/ContractFile.ts"
import type { Target } from "./Targets.ts"

/** Existing records and tokens. Requests with valid names reach more code. */
export interface Known {
  readonly tokens: ReadonlyArray<string>
  /** Ids of accounts, posts and other records. */
  readonly ids: ReadonlyArray<string>
  readonly names: ReadonlyArray<string>
  readonly clientId: string
  readonly clientSecret: string
}

export interface Draft {
  method: string
  /** The encoded path. It cannot contain characters beyond 255. */
  path: string
  query: Array<[name: string, value: string]>
  /** Replaces `query`. */
  rawQuery?: string
  readonly headers: Record<string, string>
  body: unknown
  /** Replaces `body`. */
  raw?: { readonly type: string | undefined; readonly bytes: Buffer }
  encoding: "json" | "form" | "multipart"
  /** Names of the errors that it contains. */
  readonly mutations: Array<string>
}

/** Patterns for names of fields, with likely values. The first match counts. */
const meanings = (known: Known): ReadonlyArray<readonly [name: RegExp, values: ReadonlyArray<unknown>]> => [
  [/^client_id$/, [known.clientId]],
  [/^client_secret$/, [known.clientSecret]],
  [/^redirect_uris?$/, ["urn:ietf:wg:oauth:2.0:oob", "https://example.org/back"]],
  [/^grant_type$/, ["password", "client_credentials", "authorization_code", "refresh_token"]],
  [/^scopes?$/, ["read", "read write follow", "read:statuses", "profile", "admin:write"]],
  [/^(token|access_token|code)$/, ["abc", "x".repeat(43)]],
  [/^response_type$/, ["code"]],
  [/^group_key$/, known.ids.map((id) => `favourite-${id}`)],
  [/(^|_)ids?(\[\])?$/, known.ids],
  [
    /^(acct|username|email|resource)$/,
    known.names.flatMap((name) => [name, `${name}@rookery.example`, `acct:${name}@rookery.example`])
  ],
  [/^password$/, ["correct horse"]],
  [/^agreement$/, [true, "1"]],
  [/^(name|hashtag|tag|any|all|none)(\[\])?$/, ["walk", "#walk", "ａｂｃ", "übung"]],
  [/^(status|comment|note|text)$/, ["hello", ...known.names.map((name) => `@${name} #walk https://example.org`)]],
  [/^q$/, ["walk", "hello", "@ann", "#walk", "https://rookery.example/@ann"]],
  [/^visibility$/, ["public", "unlisted", "private", "direct"]],
  [/^language$/, ["en", "de-DE"]],
  [/^stream$/, ["user", "user:notification", "public", "public:local", "hashtag", "direct", "list"]],
  [/^(limit|offset)$/, [1, 2, 40, 80, "20"]]
]

export const values = (known: Known): SchemaValues.SchemaValues => {
  const all = meanings(known)
  return SchemaValues.make({
    entities: contract.components.schemas,
    named: (random, name) => {
      const found = all.find(([pattern]) => pattern.test(name))
      return found === undefined ? undefined : random.pick(found[1])
    }
  })
}

const asTexts = (value: unknown): ReadonlyArray<string> => (Array.isArray(value) ? value : [value]).map(String)

/** Makes a request that follows its schema, with a random caller. */
export const plausible = (
  random: Seeded,
  target: Target,
  known: Known,
  { value }: SchemaValues.SchemaValues
): Draft => {
  const path = target.path.replaceAll(
    /\{([^}]*)\}/g,
    (_, name: string) => encodeURIComponent(String(value(random, { type: "string" }, name) ?? "").toWellFormed())
  )
  const query = target.parameters.filter((one) => one.in === "query" && random.chance(0.6)).flatMap(
    ({ name, schema }) => {
      const [bare] = name.split("[")
      return asTexts(value(random, schema, bare!)).map((text): [string, string] => [name, text])
    }
  )
  const token = random.chance(0.15) ? undefined : random.pick(known.tokens)
  return {
    method: target.method,
    path,
    query,
    headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
    body: target.body === undefined ? undefined : value(random, target.body.schema, "body"),
    encoding: target.body?.type === "multipart/form-data" && random.chance(0.7)
      ? "multipart"
      : random.weighted({ json: 5, form: 3, multipart: 2 }),
    mutations: []
  }
}
