/** A draft as a thread: several posts, of which each answers the one before. */
import type { Draft, Part } from "./Draft.ts"

/** The most posts of one thread. */
export const partsMax = 25

export const partsOf = ({ id, isSensitive, more = [], pictures, poll, text, warning }: Draft): ReadonlyArray<Part> => [{
  id,
  text,
  warning,
  pictures,
  isSensitive,
  poll
}, ...more]

/** Replaces the posts of a draft. There must be at least one. */
export const withParts = (draft: Draft, [first, ...more]: ReadonlyArray<Part>): Draft => {
  const { id, isSensitive, pictures, poll, text, warning } = first!
  return { ...draft, id, text, warning, pictures, isSensitive, poll, more: more.length === 0 ? undefined : more }
}

export const changePart = (draft: Draft, id: Part["id"], change: (part: Part) => Partial<Part>): Draft =>
  withParts(draft, partsOf(draft).map((part) => part.id === id ? { ...part, ...change(part) } : part))

/** Adds a post below another. It takes over the content warning, which is usually meant for the whole thread. */
export const addPart = (draft: Draft, below: Part["id"], id: string): Draft =>
  withParts(
    draft,
    partsOf(draft).flatMap((part) =>
      part.id === below ? [part, { id, text: "", pictures: [], warning: part.warning }] : [part]
    )
  )

export const removePart = (draft: Draft, id: Part["id"]): Draft =>
  withParts(draft, partsOf(draft).filter((part) => part.id !== id))

/** A content warning alone is a post only at the beginning. Further down, it was only taken over. */
export const isBlank = ({ id, pictures, poll, text, warning = "" }: Part): boolean =>
  text.trim() === "" && pictures.length === 0 && poll === undefined && (id !== undefined || warning.trim() === "")
