/**
 * Rewrites entities for a phone app, in responses and in the events of Mastodon's streams. This happens after all caches
 * and on a copy, so no other client gets the result.
 */
import { Effect, Predicate } from "effect"
import type { Answer } from "../../http/Answer.ts"
import * as BufferPool from "../../http/BufferPool.ts"
import type { Route } from "../../http/Route.ts"
import { headerPath, pngHeaderPath } from "../accounts/AccountJson.ts"
import * as FileLinks from "./FileLinks.ts"
import type { Quirk, Quirks } from "./Quirks.ts"

interface Rewrite {
  readonly quirk: Quirk
  /** JSON without this text needs no change, and is not parsed. */
  readonly marker: string
  readonly apply: (json: string) => string
}

/** Changes an object in place, if it is of the right kind. */
type Change = (entity: Record<string, unknown>) => void

const visit = (value: unknown, apply: Change): void => {
  if (Array.isArray(value)) return value.forEach((item) => visit(item, apply))
  if (!Predicate.isObject(value)) return
  apply(value)
  // Custom fields can imitate any entity.
  for (const [key, inner] of Object.entries(value)) if (key !== "custom") visit(inner, apply)
}

const inEntities = (change: Change) => (json: string): string => {
  const value: unknown = JSON.parse(json)
  visit(value, change)
  return JSON.stringify(value)
}

const headerFields = /"header":"[^"]*","header_static":"[^"]*"/g

const rewrites: ReadonlyArray<Rewrite> = [
  {
    quirk: "hidesFiles",
    marker: '"type":"unknown"',
    apply: inEntities((entity) => {
      const { content, media_attachments: media } = entity
      if (typeof content === "string" && Array.isArray(media)) entity["content"] = content + FileLinks.htmlOf(media)
    })
  },
  {
    quirk: "lacksBlur",
    marker: '"filter_action":"blur"',
    apply: inEntities((entity) => {
      if (entity["filter_action"] === "blur") entity["filter_action"] = "warn"
    })
  },
  {
    quirk: "lacksSvg",
    marker: headerPath,
    // Nearly every page has a default header, so this avoids parsing.
    apply: (json) => json.replaceAll(headerFields, (fields) => fields.replaceAll(headerPath, pngHeaderPath))
  }
]

/** Returns undefined if the JSON needs no change. */
export const rewritten = (quirks: Quirks, json: string | Uint8Array): string | undefined => {
  const source = typeof json === "string" ? json : Buffer.from(json.buffer, json.byteOffset, json.byteLength)
  const needed = rewrites.filter(({ marker, quirk }) => quirks.has(quirk) && source.includes(marker))
  if (needed.length === 0) return undefined
  return needed.reduce((text, { apply }) => apply(text), source.toString())
}

const answerFor = (quirks: Quirks, answer: Answer): Answer => {
  const body = answer.type === undefined ? rewritten(quirks, answer.body) : undefined
  if (body === undefined) return answer
  const { cache: _cache, isPooled, ...rest } = answer
  if (isPooled === true && typeof answer.body !== "string") BufferPool.release(answer.body)
  return { ...rest, body }
}

export const wrap = (route: Route): Route =>
  route.access.kind === "open" ? route : {
    ...route,
    handle: (request) => {
      const quirks = request.identity?.quirks
      const answer = route.handle(request)
      return quirks === undefined ? answer : Effect.map(answer, (usual) => answerFor(quirks, usual))
    }
  }
