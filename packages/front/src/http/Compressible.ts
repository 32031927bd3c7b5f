/**
 * Decides which answers of the API may be compressed. The size of a compressed answer tells whether a text that
 * somebody has put into it repeats a secret beside it (BREACH). So an answer qualifies only if its route's description
 * has no text outside the entities below. A new route with anything else is sent as it is.
 */
import { Schema, type SchemaAST } from "effect"
import type { Answer } from "./Answer.ts"
import type { Operation } from "./Route.ts"

/** Entities without credentials, also in the entities that they contain. */
const withoutSecrets: ReadonlySet<unknown> = new Set([
  "Account",
  "Announcement",
  "Conversation",
  "CredentialAccount",
  "CustomEmoji",
  "ExplainedSuggestion",
  "Filter",
  "Group",
  "GroupedNotifications",
  "GroupMember",
  "GroupThread",
  "Instance",
  "MutedAccount",
  "Notification",
  "NotificationRequest",
  "RankedStatus",
  "Relationship",
  "SearchResults",
  "Status",
  "StatusEdit",
  "Suggestion",
  "Tag",
  "TrendingLink"
])

const hasNoSecret = (ast: SchemaAST.AST): boolean => {
  if (ast._tag === "Suspend") return withoutSecrets.has(ast.annotations?.identifier)
  if (ast._tag === "Union") return ast.types.every(hasNoSecret)
  if (ast._tag === "Arrays") return [...ast.elements, ...ast.rest].every(hasNoSecret)
  if (ast._tag !== "Objects") return ["Boolean", "Literal", "Null", "Number"].includes(ast._tag)
  return ast.indexSignatures.length === 0 && ast.propertySignatures.every(({ type }) => hasNoSecret(type))
}

/** Answers to writes are small, and are the ones that hand out secrets. */
export const isRoute = ({ doc, method }: Operation): boolean => {
  if (method !== "GET" || doc === undefined) return false
  const shapes = [doc.answer].flat().flatMap((one) =>
    Schema.isSchema(one) ? [one] : one.status === 200 ? [one.shape] : []
  )
  return shapes.length > 0 && shapes.every((shape) => shape !== undefined && hasNoSecret(shape.ast))
}

/** With their rare first characters, both are found faster than the name alone. */
const tickets = ["?ticket=", "&ticket="]

/**
 * Whether the body has a viewer's ticket for all files of a private group (GroupMedia.ts), the only credential that a
 * post can contain. A signed URL opens one file, and is no more secret than the text of its post.
 */
export const hasTicket = (body: Answer["body"]): boolean => {
  const text = typeof body === "string" ? body : Buffer.from(body.buffer, body.byteOffset, body.byteLength)
  return tickets.some((ticket) => text.includes(ticket))
}
