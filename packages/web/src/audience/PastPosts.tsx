/** The part of the privacy settings that narrows all earlier posts at once, and shows the progress. */
import type { Target } from "@rookery/domain/posts/NarrowingTargets"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useRef } from "react"
import { useApi } from "../api/ApiContext.ts"
import { everything } from "../api/Changes.ts"
import { markStale } from "../api/Staleness.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { type OwnAccount, useSaveOwn } from "../settings/useOwnAccount.ts"
import { useWords } from "../words/Words.ts"
import { narrowerThan, NarrowForm } from "./NarrowForm.tsx"
import { useAudienceTexts } from "./Texts.ts"

const queryKey = ["past-limit"]
const pollMillis = 2_000

/** "Only me" cannot be a default. */
const defaultFor = (chosen: Target): Exclude<Target, "only_me"> => chosen === "only_me" ? "private" : chosen

const Check = ({ children, name }: { readonly name: string; readonly children: string }): ReactNode => (
  <label className="choice">
    <input type="checkbox" name={name} defaultChecked />
    <span>{children}</span>
  </label>
)

const LimitForm = ({ onClose, own }: { readonly own: OwnAccount; readonly onClose: () => void }): ReactNode => {
  const [api, queries, words, texts, save] = [useApi(), useQueryClient(), useWords(), useAudienceTexts(), useSaveOwn()]
  // The settings come first, since they can be undone if the rest fails.
  const limit = async (visibility: Target, fields: FormData): Promise<void> => {
    const changes = {
      ...fields.has("lock") && { locked: true },
      ...fields.has("default") && { source: { privacy: defaultFor(visibility) } }
    }
    if (Object.keys(changes).length > 0) await save(changes)
    queries.setQueryData(queryKey, await api.x.audience.past.create({ visibility }))
  }
  return (
    <NarrowForm from="public" hint={texts.limitPastHint} onNarrow={limit} onClose={onClose}>
      {(chosen) => (
        <div className="field">
          {chosen === "private" && !own.locked && <Check name="lock">{texts.lock}</Check>}
          {narrowerThan(own.source.privacy).includes(defaultFor(chosen)) && (
            <Check name="default">{texts.asDefault(words.visibility[defaultFor(chosen)])}</Check>
          )}
        </div>
      )}
    </NarrowForm>
  )
}

export const PastPosts = ({ own }: { readonly own: OwnAccount }): ReactNode => {
  const [api, queries, texts] = [useApi(), useQueryClient(), useAudienceTexts()]
  const { data: { changed = 0, state = "none", total = 0 } = {} } = useQuery({
    queryKey,
    queryFn: () => api.x.audience.past.fetch(),
    refetchInterval: ({ state: { data } }) => data?.state === "running" && pollMillis
  })
  // No live event tells of the changed posts.
  const wasRunning = useRef(false)
  useEffect(() => {
    if (wasRunning.current && state === "done") markStale(queries, everything)
    wasRunning.current = state === "running"
  }, [queries, state])
  const open = (): void => openDialog(texts.limitPast, (close) => <LimitForm own={own} onClose={close} />)
  return (
    <section className="setting">
      <h2>{texts.past}</h2>
      <p className="quiet">{texts.pastHint}</p>
      {state === "running" && (
        <progress aria-label={texts.limitPast} value={changed} max={Math.max(total, changed + 1)} />
      )}
      <output>{state !== "none" && (state === "running" ? texts.limiting : texts.limited)(changed)}</output>
      <p className="form-actions">
        <button type="button" className="button" onClick={open}>{texts.limitPast}</button>
      </p>
    </section>
  )
}
