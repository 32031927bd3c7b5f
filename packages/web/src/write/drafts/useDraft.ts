/** Keeps a draft in the browser's storage while somebody writes it. */
import { useCallback, useEffect, useRef, useState } from "react"
import { uploadsOf } from "../../media/Uploads.ts"
import { keep, watch } from "../../unsent/Shared.ts"
import { type Draft, isChanged } from "./Draft.ts"
import { continued, differences } from "./Edits.ts"
import { isSending } from "./OpenDrafts.ts"
import * as Drafts from "./StoredDrafts.ts"
import { partsOf, withParts } from "./ThreadParts.ts"

/**
 * Changes the draft by a function, for changes that arrive later, also after the form has closed. `progress` is saved
 * with it. Returns whether the browser has stored both.
 */
export type Update = (
  change: (draft: Draft) => Draft,
  progress?: Pick<Drafts.Saved, "attempt" | "isReturned" | "waiting">
) => boolean

interface DraftState {
  readonly draft: Draft
  readonly change: (changes: Partial<Draft>) => void
  readonly update: Update
  /** Whether the draft is from an earlier time. */
  readonly isRestored: boolean
  /** Whether the restored edit would replace a change that was made elsewhere. */
  readonly isOutdated: boolean
  /** Whether somebody tried to send the restored draft. It may be published, although no answer came. */
  readonly wasAttempted: boolean
  /** Whether the browser could not save the draft. */
  readonly hasNoRoom: boolean
  readonly discard: () => void
}

/** Another form may have stored an edit for another version of the post than `start`. */
const draftIn = (saved: Drafts.Saved, start: Draft, isEdit: boolean): Draft =>
  isEdit ? continued(saved, start).draft : saved.draft

/**
 * `start` is what the draft begins with, such as the names of the people whom it answers. With `isEdit`, it is a post
 * as the server has it now.
 */
export const useDraft = (key: string, start: Draft, isEdit = false): DraftState => {
  const [saved] = useState(() => Drafts.load(localStorage, key))
  const [blank] = useState(start)
  const [first] = useState(() => saved && isEdit ? continued(saved, start) : { isOutdated: false, ...saved })
  const [draft, setDraft] = useState(first.draft ?? start)
  const [isRestored, setRestored] = useState(saved !== undefined)
  const [hasNoRoom, setNoRoom] = useState(false)
  const latest = useRef(draft)
  /** While the form is closed or its page is hidden, the storage may get a newer draft than `latest`. */
  const isClosed = useRef(false)
  /** Without room in the storage, only `latest` has the draft. */
  const isStored = useRef(true)
  const [wasSending] = useState(() => isSending(key))
  const show = useCallback((next: Drafts.Saved | undefined): void => {
    // The form that has sent the draft is about to close, and shows the text until then.
    if (next === undefined && isSending(key) && !wasSending) return
    latest.current = next === undefined ? blank : draftIn(next, blank, isEdit)
    setDraft(latest.current)
    if (next === undefined) setRestored(false)
  }, [blank, isEdit, key, wasSending])
  useEffect(() => {
    if (isClosed.current && isStored.current && !isEdit) show(Drafts.load(localStorage, key))
    isClosed.current = false
    const unwatch = watch(key, show)
    return () => {
      isClosed.current = true
      unwatch()
    }
  }, [isEdit, key, show])
  const update: Update = (change, progress) => {
    // What somebody typed now would be neither sent nor kept.
    if (isSending(key)) return false
    const stored = Drafts.load(localStorage, key)
    if (isClosed.current && isStored.current) {
      latest.current = stored === undefined ? withParts(latest.current, partsOf(blank)) : draftIn(stored, blank, isEdit)
    }
    latest.current = change(latest.current)
    setDraft(latest.current)
    const next = { ...stored, ...progress, draft: latest.current, original: isEdit ? start : undefined, at: Date.now() }
    const hasInput = isEdit ? differences(next.draft, start).length > 0 : isChanged(next.draft, start)
    const isKept = hasInput || next.waiting !== undefined || uploadsOf(key).length > 0
    isStored.current = keep(key, isKept ? next : undefined, show)
    setNoRoom(!isStored.current)
    return isStored.current
  }
  return {
    draft,
    isRestored,
    isOutdated: isRestored && first.isOutdated,
    wasAttempted: saved?.attempt !== undefined,
    hasNoRoom,
    update,
    change: (changes) => void update((current) => ({ ...current, ...changes })),
    discard: () => {
      setRestored(false)
      update(() => start)
    }
  }
}
