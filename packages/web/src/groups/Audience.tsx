/** Tells the composer who will see a draft, by the rules of the server (front's `groups/GroupInput.ts`). */
import * as FormattedAddressing from "@rookery/domain/formatting/FormattedAddressing"
import * as Addressing from "@rookery/domain/groups/Addressing"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account, Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { instanceQuery } from "../api/Queries.ts"
import { rootBelow } from "../audience/Comments.ts"
import { useAudienceTexts, useReaders } from "../audience/Texts.ts"
import type { Visibility } from "../audience/Visibility.ts"
import { useMe } from "../auth/Accounts.ts"
import { useIsMembersOnly } from "../logIn/MembersOnly.ts"
import { Icon } from "../parts/Icon.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useQuoted } from "../quotes/DraftQuote.tsx"
import { rulesOf } from "../replies/Rules.ts"
import { useBarrier } from "../replies/useBarrier.ts"
import { useWords } from "../words/Words.ts"
import { type Draft, formatSent, type Part } from "../write/drafts/Draft.ts"
import { isBlank, partsOf } from "../write/drafts/ThreadParts.ts"
import { WriteIcon } from "../write/Icons.tsx"
import { parentQuery } from "../write/Queries.ts"
import { type Group, groupOf, isMember, mayStartThreads } from "./Group.ts"
import { JoinButton } from "./JoinButton.tsx"
import { placeOf, visibilityIn } from "./Place.ts"
import { groupQuery, myGroupsQuery } from "./Queries.ts"
import { useGroupTexts } from "./Texts.ts"

export interface Audience {
  /** The draft with its group, and with a visibility that this group allows. */
  readonly draft: Draft
  /** Undefined outside of groups, and while the draft's group is loading. */
  readonly group: Group | undefined
  /** Whether the draft's group is deleted or suspended. */
  readonly isGone: boolean
  /** What the author can choose. */
  readonly groups: ReadonlyArray<Group>
  readonly visibilities: ReadonlyArray<Visibility>
  /** For a comment: the author whose readers will see it, unless that is the writer or is not loaded. "nobody" below "only me". */
  readonly commented: Account | "nobody" | undefined
  /** Why the draft cannot be sent. */
  readonly problem: string | undefined
}

/** A content warning without a text or pictures becomes the text. */
const namesIn = (draft: Draft, { pictures, text, warning = "" }: Part, host: string): Addressing.Names =>
  FormattedAddressing.namesOf(
    text.trim() === "" && pictures.length === 0
      ? { text: warning, spoiler: "" }
      : { text, spoiler: warning, format: formatSent(draft, text) },
    host
  )

const useCommented = ({ visibility }: Draft, parent: Post | undefined): Audience["commented"] => {
  const me = useMe()?.id
  const id = visibility === "comment" ? parent && rootBelow(parent) : undefined
  const root = useQuery({ ...parentQuery(useApi(), useQueryClient(), id ?? ""), enabled: id !== undefined }).data
  if (root?.audience === "only_me") return "nobody"
  return root?.account.id === me ? undefined : root?.account
}

/** `draft` has its defaults. `published` is the post as it is now, if the draft edits one. */
export const useAudience = (draft: Draft, parent: Post | undefined, published: Draft | undefined): Audience => {
  const words = useWords()
  const texts = useGroupTexts()
  const api = useApi()
  const mine = (useQuery(myGroupsQuery(api)).data ?? []).filter(isMember)
  const host = useQuery(instanceQuery(api)).data?.domain ?? location.host
  const isPublished = published !== undefined
  // The server refuses a post that addresses any other group.
  const addressed = partsOf(draft).filter((part) => !isBlank(part)).map((part) => {
    const names = Addressing.inReplyTo(namesIn(draft, part, host), parent?.mentions ?? [])
    return Addressing.resolve(
      isPublished ? Addressing.addedBy(names, namesIn(published, published, host)) : names,
      mine
    )
  })
  const named = addressed[0]?.named
  const commented = useCommented(draft, parent)
  const quoted = useQuoted(draft).data
  const replyBarrier = useBarrier("reply", isPublished ? undefined : parent)
  const quoteBarrier = useBarrier("quote", isPublished ? undefined : quoted)
  const { id, isFree, visibilities } = placeOf({ draft, isPublished, named: named?.id, parent, quoted })
  const inherited = parent && groupOf(parent)?.id
  const own = mine.find((group) => group.id === id)
  const other = useQuery({ ...groupQuery(api, id ?? ""), enabled: id !== undefined && own === undefined })
  const group = own ?? other.data
  const isGone = own === undefined && isMissing(other.error)
  const problemOf = (): string | undefined => {
    if (isGone) return texts.gone
    if (id !== undefined && group === undefined) return other.isError ? words.notLoaded : words.loading
    const stray = addressed.map((one) => one.named)
      .find((one) => one !== undefined && one.id !== id && (!isPublished || one.visibility === "private"))
    if (stray !== undefined) return texts.otherGroup(`@${stray.acct}`)
    const isNarrow = group === undefined ? draft.visibility === "direct" : group.visibility === "private"
    const doubted = isNarrow ? undefined : addressed.find((one) => one.doubted !== undefined)?.doubted
    if (doubted !== undefined) return texts.unclear(`@${doubted.acct}`)
    const refusal = parent && rulesOf(parent).replyRefusal
    if (refusal !== undefined) return words.replyRules[refusal]
    if (isPublished || group === undefined) return undefined
    if (isMember(group)) {
      return parent !== undefined || mayStartThreads(group) ? undefined : words.replyRules.onlyModerators
    }
    return group.membership?.state === "banned" ? texts.states.banned : texts.joinFirst(nameOf(group))
  }
  // A group that is not known may be private.
  const visibility = group ? visibilityIn(group, draft.visibility) : id === undefined ? draft.visibility : "private"
  return {
    draft: { ...draft, group: id, visibility },
    group,
    isGone,
    groups: [...new Set([...isFree ? mine : mine.filter((one) => one.id === inherited), ...group ? [group] : []])],
    visibilities,
    commented,
    problem: problemOf() ?? replyBarrier ?? quoteBarrier
  }
}

const iconOf = ({ group, problem }: Audience, visibility: Visibility): ReactNode => {
  if (problem !== undefined) return <Icon name="info" />
  if (group?.visibility === "public") return <Icon name="users" />
  if (visibility === "direct") return <Icon name="envelope" />
  return visibility === "public" || visibility === "unlisted" ? <WriteIcon name="globe" /> : <Icon name="lock" />
}

interface AudienceNoteProps {
  readonly audience: Audience
  readonly visibility: Visibility
  /** Makes the sentence a button that opens choices. `details` stands below the sentence. */
  readonly button?: { readonly details: string; readonly isOpen: boolean; readonly onPress: () => void }
}

/** Says in a sentence who will see the post, or why it cannot be sent. */
export const AudienceNote = ({ audience, button, visibility }: AudienceNoteProps): ReactNode => {
  const { commented, group, problem } = audience
  const texts = useGroupTexts()
  const { commentOn } = useAudienceTexts()
  const readers = useReaders()
  const narrower = useIsMembersOnly() ? texts.membersOnly : undefined
  const text = group === undefined
    ? typeof commented === "object" ? commentOn(nameOf(commented)) : readers[commented ? "only_me" : visibility]
    : { ...texts.audience, ...narrower?.audience }[group.visibility](nameOf(group))
  const sentence = (
    <>
      {iconOf(audience, visibility)}
      <span>
        {problem ?? text}
        {button?.details && <small>{button.details}</small>}
      </span>
    </>
  )
  return (
    <p className="audience" aria-live="polite">
      {button === undefined ?
        sentence :
        (
          <button type="button" className="audience-button" aria-expanded={button.isOpen} onClick={button.onPress}>
            {sentence}
            <Icon name="caretRight" />
          </button>
        )}
      {problem !== undefined && group !== undefined && <JoinButton group={group} />}
    </p>
  )
}
