/**
 * The fields of an app's data (docs/api/import.md). Import and export, JSON Lines and CSV all use this table, in its
 * order. A field that is a part of a post needs no more than its line here.
 */
import * as Apps from "@rookery/domain/internal/apps/Apps"
import { displayNameMax, noteMax } from "@rookery/domain/internal/Limits"
import * as CustomFields from "@rookery/domain/internal/posts/CustomFields"
import { ExternalId } from "@rookery/domain/internal/posts/ExternalIds"
import type { Parts } from "@rookery/domain/internal/posts/Parts"
import * as TextLength from "@rookery/domain/internal/text/TextLength"
import { languageOf } from "@rookery/front/internal/http/input/Input"
import type { Data } from "@rookery/store/internal/imports/ExportRows"
import type { Kind } from "@rookery/store/internal/imports/Staging"
import { Schema } from "effect"
import * as Values from "./Values.ts"

export interface Field<A = unknown, Stored = never> {
  readonly value: Values.Value<A>
  readonly isRequired?: true
  /** Where Postgres has it while lines are checked and sorted. */
  readonly column?: "id" | "person" | "other" | "otherPerson" | "at"
  /** The part of a post that stores it. */
  readonly part?: keyof Parts
  /** Returns what an export has. It leaves out undefined, null and the empty text, which an import takes for the default. */
  readonly of?: (stored: Stored, parts: Parts) => unknown
}

const personId = Values.id(Apps.isExternalId, Apps.externalIdRule)
const postId = Values.id(Schema.is(ExternalId), "expected 1 to 128 characters, and no control characters")
const username = Values.checked((name) => /^\w{1,30}$/.test(name), "must have 1 to 30 letters, digits and _")
const name = Values.checked(
  (text) => TextLength.fits(text, displayNameMax),
  `has more than ${displayNameMax} characters`
)
const note = Values.checked(
  (text) => TextLength.fits(text, noteMax) || TextLength.fitsWithLinks(text, noteMax),
  `has more than ${noteMax} characters`
)
const language = Values.checked((tag) => languageOf(tag) !== undefined, "expected a code such as en")
const custom: Values.Value<string> = { read: CustomFields.textOf }

const createdAt = { value: Values.time, column: "at" } as const

/** `write` turns the stored part into the field. */
const part = <Key extends keyof Parts>(
  key: Key,
  value: Values.Value<Parts[Key]>,
  write: (stored: NonNullable<Parts[Key]>) => unknown = (stored) => stored
) => ({ value, part: key, of: (_: unknown, parts: Parts) => parts[key] === undefined ? undefined : write(parts[key]) })

export const fields = {
  person: {
    id: { value: personId, column: "id", isRequired: true },
    username: { value: username, isRequired: true, of: (person) => person.username },
    display_name: { value: name, of: (person) => person.displayName },
    note: { value: note, of: (person) => person.note },
    locked: { value: Values.flag, of: (person) => person.locked || undefined },
    created_at: createdAt
  },
  follow: {
    follower: { value: personId, column: "person", isRequired: true },
    followee: { value: personId, column: "other", isRequired: true },
    created_at: createdAt
  },
  post: {
    id: { value: postId, column: "id", isRequired: true },
    author: { value: personId, column: "person", isRequired: true },
    text: { value: Values.text, of: (post) => post.text },
    created_at: { ...createdAt, isRequired: true },
    in_reply_to: { value: postId, column: "other" },
    in_reply_to_author: { value: personId, column: "otherPerson" },
    visibility: { value: Values.oneOf(["public", "unlisted", "private"]), of: (post) => post.visibility },
    spoiler_text: { value: Values.text, of: (post) => post.spoiler },
    sensitive: { value: Values.flag, of: ({ sensitive, spoiler }) => sensitive || spoiler ? sensitive : undefined },
    language: { value: language, of: (post) => post.language },
    custom: part("custom", custom, CustomFields.valueOf)
  },
  like: {
    person: { value: personId, column: "person", isRequired: true },
    post: { value: postId, column: "other", isRequired: true },
    post_author: { value: personId, column: "otherPerson" },
    created_at: createdAt
  }
} as const satisfies { readonly [K in Kind]: Record<string, Field<unknown, Data[K]>> }

type Described<K extends Kind> = (typeof fields)[K]

/** The values of a line that has been read. */
export type Line<K extends Kind> = {
  readonly [Name in keyof Described<K>]?: Described<K>[Name] extends { readonly value: Values.Value<infer A> } ? A
    : never
}

const lists = new Map(Object.entries(fields).map(([kind, all]) => [kind, new Map<string, Field>(Object.entries(all))]))

/** By name. */
export const of = (kind: Kind): ReadonlyMap<string, Field> => lists.get(kind)!

/** The columns of a table that has lines of all kinds. */
export const names: ReadonlyArray<string> = ["type", ...new Set([...lists.values()].flatMap((all) => [...all.keys()]))]

export const isAbsent = (value: unknown): boolean => value === undefined || value === null || value === ""
