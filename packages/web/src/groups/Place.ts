/** Where a draft goes, and what else its author can choose. */
import type { Post } from "../api/Api.ts"
import { rootBelow } from "../audience/Comments.ts"
import type { Visibility } from "../audience/Visibility.ts"
import { type Draft, visibilities, withComment } from "../write/drafts/Draft.ts"
import { type Group, groupOf, privateGroupOf } from "./Group.ts"

interface Facts {
  readonly draft: Draft
  readonly isPublished: boolean
  /** The id of the group with whose name the text begins. */
  readonly named: string | undefined
  readonly parent: Post | undefined
  readonly quoted: Post | undefined
}

interface Place {
  /** The group of the post. */
  readonly id: string | undefined
  /** Whether the author can choose any of their groups. */
  readonly isFree: boolean
  /** The choices that lead out of the group. */
  readonly visibilities: ReadonlyArray<Visibility>
}

const fixed = (id: string | undefined): Place => ({ id, isFree: false, visibilities: id ? [] : visibilities })

export const placeOf = ({ draft, isPublished, named, parent, quoted }: Facts): Place => {
  // The rest of a thread answers its published posts.
  if (isPublished || draft.published !== undefined) return fixed(draft.group)
  if (parent !== undefined) {
    if (rootBelow(parent) !== undefined) return { id: undefined, isFree: false, visibilities: withComment }
    const id = groupOf(parent)?.id
    if (id === undefined || id === named) return fixed(id)
    return { id: draft.visibility === "direct" ? undefined : id, isFree: false, visibilities: ["direct"] }
  }
  if (privateGroupOf(quoted) !== undefined) return fixed(privateGroupOf(quoted))
  // A name does not move a draft out of its group, since the other one may be public.
  return named === undefined ? { id: draft.group, isFree: true, visibilities } : fixed(draft.group ?? named)
}

/** An author who prefers fewer readers gets the quietest visibility that a public group has. */
export const visibilityIn = ({ visibility }: Group, wanted: Visibility | undefined): Visibility =>
  visibility === "private" ? "private" : wanted === "public" ? "public" : "unlisted"
