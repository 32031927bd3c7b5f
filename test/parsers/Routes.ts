/** Tests how routes parse single fields. There are no stores, so each request ends at its first query. */
import type { Identity } from "@rookery/front/features/auth/Identity"
import { all as scopes } from "@rookery/front/features/auth/Scopes"
import { defaultLimits, type FrontSettings } from "@rookery/front/Settings"
import * as FrontRoutes from "@rookery/testkit/FrontRoutes"
import { Effect } from "effect"
import type { Parser } from "./Parsers.ts"

const settings = {
  publicUrl: "https://a.b",
  title: "",
  description: "",
  registrationsOpen: true,
  admitsBeforeOwner: true,
  postCharactersMax: 500,
  limits: defaultLimits
} as FrontSettings

const all = FrontRoutes.make(settings).api
const identity = {
  tokenHash: "",
  appId: 1n,
  scopes: new Set(scopes),
  account: { id: 1n, no: 1, shard: 1 },
  suspended: false
} as unknown as Identity

const headers = defaultLimits.headerBytesMax
const body = Math.floor(defaultLimits.bodyBytesMax / 3)

/** Fields that routes parse. */
const fields: ReadonlyArray<readonly [route: string, lengthMax: number, ...names: ReadonlyArray<string>]> = [
  ["POST /api/v1/apps", body, "redirect_uris", "scopes", "website"],
  ["POST /api/v1/accounts", body, "username", "email", "password"],
  ["POST /oauth/token", body, "client_id", "scope", "username"],
  ["GET /oauth/authorize", headers, "client_id", "redirect_uri", "scope", "state"],
  ["GET /api/v2/search", headers, "q"],
  ["GET /api/v1/accounts/search", headers, "q"],
  ["GET /api/v1/accounts/lookup", headers, "acct"],
  ["GET /.well-known/webfinger", headers, "resource"],
  ["GET /api/v1/timelines/tag/:hashtag", headers, "any", "max_id", "limit"],
  ["GET /api/v1/accounts/:id/statuses", headers, "tagged"],
  ["GET /api/x/posts", headers, "ids"],
  ["GET /api/v1/notifications", headers, "types", "account_id"],
  ["PUT /api/v1/media/:id", body, "description", "focus"],
  ["POST /api/v2/filters/:id/keywords", body, "keyword"],
  ["PUT /api/v2/filters/:id", body, "title", "context", "expires_in", "keywords_attributes"],
  ["POST /api/v1/lists", body, "title"],
  ["PUT /api/v1/scheduled_statuses/:id", body, "scheduled_at"],
  ["POST /api/v1/accounts/:id/follow", body, "languages"],
  ["POST /api/v1/accounts/:id/mute", body, "duration"],
  ["POST /api/v1/accounts/:id/note", body, "comment"],
  ["POST /api/v1/reports", body, "comment", "status_ids"]
]

const reader = (name: string, field: string | undefined) => {
  const route = all.find(({ method, pattern }) => `${method} ${pattern}` === name)
  if (route === undefined) throw new Error(`there is no route ${name}`)
  return (text: string) =>
    Effect.runPromiseExit(route.handle({
      method: route.method,
      path: "/",
      rawQuery: "",
      params: [field === undefined ? text : "2"],
      headers: {},
      address: () => "127.0.0.1",
      fields: field === undefined ? {} : { grant_type: "password", response_type: "code", [field]: text },
      files: new Map(),
      identity,
      isGone: () => false
    }))
}

export const routeParsers: ReadonlyArray<Parser> = [
  ...fields.flatMap(([name, lengthMax, ...names]) =>
    names.map((field) => ({ name: `${field} of ${name}`, lengthMax, read: reader(name, field) }))
  ),
  ...[
    "GET /api/v1/tags/:name",
    "GET /api/v1/statuses/:id",
    "GET /api/v2/notifications/:key",
    "POST /api/v1/conversations/:id/read"
  ].map((name) => ({
    name: `the path of ${name}`,
    lengthMax: headers,
    read: reader(name, undefined)
  }))
]
