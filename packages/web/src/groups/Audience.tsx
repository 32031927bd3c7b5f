/** Tells the composer into which group a draft goes, by the rules of the server (front's `groups/GroupInput.ts`). */
import { addressedName } from "@rookery/domain/internal/groups/Groups"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { Icon } from "../parts/Icon.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useQuoted } from "../quotes/DraftQuote.tsx"
import { useWords } from "../words/Words.ts"
import type { Draft, Visibility } from "../write/drafts/Draft.ts"
import { isBlank, partsOf } from "../write/drafts/ThreadParts.ts"
import { type Group, groupOf, isMember } from "./Group.ts"
import { placeOf, visibilityIn } from "./Place.ts"
import { groupQuery, myGroupsQuery } from "./Queries.ts"
import { useGroupTexts } from "./Texts.ts"

export interface Audience {
  /** The draft with its group, and with a visibility that this group allows. */
  readonly draft: Draft
  /** Undefined outside of groups, and while the draft's group is loading. */
  readonly group: Group | undefined
  /** What the author can choose. */
  readonly groups: ReadonlyArray<Group>
  readonly visibilities: ReadonlyArray<Visibility>
  /** Why the draft cannot be sent. */
  readonly problem: string | undefined
}

/** `draft` has its defaults. */
export const useAudience = (draft: Draft, parent: Post | undefined, isPublished: boolean): Audience => {
  const words = useWords()
  const texts = useGroupTexts()
  const api = useApi()
  const mine = (useQuery(myGroupsQuery(api)).data ?? []).filter(isMember)
  const host = useQuery(instanceQuery(api)).data?.domain ?? location.host
  // The server refuses a post that begins with the name of any other group.
  const name = addressedName(partsOf(draft).find((part) => !isBlank(part))?.text ?? "", host)
  const named = mine.find(({ acct }) => acct.toLowerCase() === name)
  const quoted = useQuoted(draft).data
  const { id, isFree, visibilities } = placeOf({ draft, isPublished, named: named?.id, parent, quoted })
  const inherited = parent && groupOf(parent)?.id
  const own = mine.find((group) => group.id === id)
  const other = useQuery({ ...groupQuery(api, id ?? ""), enabled: id !== undefined && own === undefined })
  const group = own ?? other.data
  const problemOf = (): string | undefined => {
    if (id !== undefined && group === undefined) return other.isError ? words.notLoaded : words.loading
    if (isPublished) return undefined
    if (named !== undefined && named.id !== id) return texts.otherGroup(`@${named.acct}`)
    return group !== undefined && !isMember(group) ? texts.joinFirst(nameOf(group)) : undefined
  }
  return {
    draft: { ...draft, group: id, visibility: group ? visibilityIn(group, draft.visibility) : draft.visibility },
    group,
    groups: [...new Set([...isFree ? mine : mine.filter((one) => one.id === inherited), ...group ? [group] : []])],
    visibilities,
    problem: problemOf()
  }
}

/** Says in a sentence who will see a post in a group. */
export const AudienceNote = ({ audience: { group, problem } }: { readonly audience: Audience }): ReactNode => {
  const texts = useGroupTexts()
  const text = problem ?? (group && texts.audience[group.visibility](nameOf(group)))
  return (
    <div aria-live="polite">
      {text !== undefined && (
        <p className="audience">
          <Icon name={problem !== undefined ? "info" : group?.visibility === "private" ? "lock" : "users"} />
          {text}
        </p>
      )}
    </div>
  )
}
