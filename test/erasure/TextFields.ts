/** Which texts of the OpenAPI document must get a marker. A new one fails the test until it is written or listed here. */
import type { Json } from "../datacenters/everyRoute/Answers.ts"

const otherRoutes = [
  // The staff's and the clients' own texts.
  ...["/admin/", "/x/app/reports/", "/setup", "/api/v1/apps", "/oauth/"],
  // They only look something up.
  ...["/forgot-password", "/unsubscribe"],
  // The forms of `POST /api/v1/accounts`, of a change of address and of an appeal, and a repeated confirmation.
  ...["/sign-up", "/account-status", "/emails/confirmations"],
  // Secrets, and the name of a passkey. The story of every route has the devices for these.
  "/log-in"
]

/** Ids, codes and secrets. */
const otherFields = new Set([
  ...["id", "account_id", "account_ids", "status_id", "status_ids", "group_id", "group_ids", "rule_ids", "media_ids"],
  ...["in_reply_to_id", "quoted_status_id", "last_read_id", "allowed_mentions", "datacenter"],
  ...["language", "languages", "locale", "content_type", "focus", "avatar_crop", "header_crop", "emoji"],
  ...["password", "new_password", "key", "invite_code", "p256dh", "auth"]
])

const namesIn = (schema: Json, name: string): Array<string> => [
  ...[schema.type].flat().includes("string") && !schema.enum && !schema.pattern && !schema.format ? [name] : [],
  ...[...schema.anyOf ?? [], ...schema.oneOf ?? [], schema.items, schema.additionalProperties]
    .flatMap((inner) => inner ? namesIn(inner, name) : []),
  ...Object.entries(schema.properties ?? {}).flatMap(([key, inner]) => namesIn(inner, key))
]

/** Returns "METHOD path field" for each. */
export const described = (document: Json): Array<string> => [
  ...new Set(
    Object.entries<Json>(document.paths).filter(([path]) => !otherRoutes.some((part) => path.includes(part)))
      .flatMap(([path, methods]) =>
        Object.entries<Json>(methods).flatMap(([method, { requestBody }]) =>
          Object.values<Json>(requestBody?.content ?? {}).flatMap(({ schema }) => namesIn(schema, ""))
            .filter((name) => !otherFields.has(name)).map((name) => `${method.toUpperCase()} ${path} ${name}`)
        )
      )
  )
]

/** The names of the fields of a body that have a marker. */
export const marked = (body: Json, name = ""): Array<string> =>
  typeof body === "string"
    ? body.includes("zq") ? [name] : []
    : (body instanceof FormData ? [...body] : Object.entries(body ?? {}))
      .flatMap(([key, inner]) => marked(inner, Array.isArray(body) || name === "custom" ? name : key))
