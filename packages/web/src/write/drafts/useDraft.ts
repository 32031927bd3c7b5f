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
 * with it.
 */
export type Update = (
  change: (draft: Draft) => Draft,
  progress?: Pick<Drafts.Saved, "attempt" | "isReturned" | "waiting">
) => void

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
  /** Whether the storage may have a newer draft than `latest`, since the form is closed or its page is hidden. */
  const isBehind = useRef(false)
  const isStored = useRef(true)
  const [wasSending] = useState(() => isSending(key))
  const show = useCallback((next: Drafts.Saved | undefined): void => {
    // The form that has sent the draft is about to close, and shows the text until then.
    if (next === undefined && isSending(key) && !wasSending) return
    latest.current = next?.draft ?? blank
    setDraft(latest.current)
    if (next === undefined) setRestored(false)
  }, [blank, key, wasSending])
  useEffect(() => {
    if (isBehind.current && !isEdit) show(Drafts.load(localStorage, key))
    isBehind.current = false
    const unwatch = watch(key, show)
    return () => {
      isBehind.current = isStored.current
      unwatch()
    }
  }, [isEdit, key, show])
  const update: Update = (change, progress) => {
    // What somebody typed now would be neither sent nor kept.
    if (isSending(key)) return
    const stored = Drafts.load(localStorage, key)
    if (isBehind.current) latest.current = stored?.draft ?? withParts(latest.current, partsOf(blank))
    latest.current = change(latest.current)
    setDraft(latest.current)
    const next = { ...stored, ...progress, draft: latest.current, original: isEdit ? start : undefined, at: Date.now() }
    const hasInput = isEdit ? differences(next.draft, start).length > 0 : isChanged(next.draft, start)
    const isKept = hasInput || next.waiting !== undefined || uploadsOf(key).length > 0
    isStored.current = keep(key, isKept ? next : undefined, show)
    setNoRoom(!isStored.current)
  }
  return {
    draft,
    isRestored,
    isOutdated: isRestored && first.isOutdated,
    wasAttempted: saved?.attempt !== undefined,
    hasNoRoom,
    update,
    change: (changes) => update((current) => ({ ...current, ...changes })),
    discard: () => {
      setRestored(false)
      update(() => start)
    }
  }
}
