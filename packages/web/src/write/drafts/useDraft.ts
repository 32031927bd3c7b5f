/** Keeps a draft in the browser's storage while somebody writes it. */
import { useCallback, useEffect, useRef, useState } from "react"
import { type Draft, isChanged } from "./Draft.ts"
import { isSending, keep, watch } from "./OpenDrafts.ts"
import * as Drafts from "./StoredDrafts.ts"

interface DraftState {
  readonly draft: Draft
  readonly change: (changes: Partial<Draft>) => void
  /** Changes the draft by a function, for changes that arrive later. */
  readonly update: (change: (draft: Draft) => Draft) => void
  /** Whether the draft is from an earlier time. */
  readonly isRestored: boolean
  /** Whether somebody tried to send the restored draft. It may be published, although no answer came. */
  readonly wasAttempted: boolean
  /** Whether the browser could not save the draft. */
  readonly hasNoRoom: boolean
  readonly discard: () => void
}

/** `start` is what the draft begins with, such as the names of the people whom it answers. */
export const useDraft = (key: string, start: Draft): DraftState => {
  const [saved] = useState(() => Drafts.load(localStorage, key))
  const [blank] = useState(start)
  const [draft, setDraft] = useState(saved?.draft ?? start)
  const [isRestored, setRestored] = useState(saved !== undefined)
  const [hasNoRoom, setNoRoom] = useState(false)
  const latest = useRef(draft)
  const [wasSending] = useState(() => isSending(key))
  const show = useCallback((next: Drafts.Saved | undefined): void => {
    // The form that has sent the draft is about to close, and shows the text until then.
    if (next === undefined && isSending(key) && !wasSending) return
    latest.current = next?.draft ?? blank
    setDraft(latest.current)
    if (next === undefined) setRestored(false)
  }, [blank, key, wasSending])
  useEffect(() => watch(key, show), [key, show])
  const update = (change: (draft: Draft) => Draft): void => {
    // What somebody typed now would be neither sent nor kept.
    if (isSending(key)) return
    latest.current = change(latest.current)
    setDraft(latest.current)
    const next = { draft: latest.current, at: Date.now(), attempt: Drafts.load(localStorage, key)?.attempt }
    setNoRoom(!keep(key, isChanged(next.draft, start) ? next : undefined, show))
  }
  return {
    draft,
    isRestored,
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
