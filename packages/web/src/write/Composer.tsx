/** The form for a post: text, pictures, poll and who can see it. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useRef } from "react"
import type { SignedIn } from "../account/accounts.ts"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/queries.ts"
import { leave } from "../navigation/history.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { useNow } from "../parts/Time.tsx"
import { nameOf } from "../posts/addresses.ts"
import { useWords, type Words } from "../words/words.ts"
import { LanguageChoice, VisibilityChoice } from "./Choices.tsx"
import { type Draft, type Visibility, visibilityOfReply } from "./draft.ts"
import { isReady, limitsOf } from "./limits.ts"
import { Parent } from "./Parent.tsx"
import { PictureList } from "./PictureList.tsx"
import { PollFields } from "./PollFields.tsx"
import { preferencesQuery } from "./queries.ts"
import { isTooSoon, localTime } from "./schedule.ts"
import type { Target } from "./send.ts"
import { TextBox } from "./TextBox.tsx"
import { Toolbar } from "./Toolbar.tsx"
import { useDraft } from "./useDraft.ts"
import { usePictures } from "./usePictures.ts"
import { useForm } from "./useForm.ts"
import { useSend } from "./useSend.ts"

interface ComposerProps {
  readonly me: SignedIn
  readonly start: Draft
  readonly target: Target
  /** Whether the draft was for a post that is gone. `target` then lacks that post. */
  readonly isTargetGone: boolean
  /** The address of this page, and where its draft is saved. */
  readonly address: string
  readonly draftKey: string
  readonly parent: Post | undefined
}

/** Returns who sees the post, its language, and whether its pictures are sensitive, unless the author has chosen that. */
const useDefaults = (parent: Post | undefined, isTargetGone: boolean): { readonly visibility: Visibility; readonly language: string; readonly isSensitive: boolean } => {
  const { data: preferences } = useQuery(preferencesQuery(useApi()))
  // If the setting could not be loaded, a post must not become more public than the author wants.
  const preferred = preferences?.["posting:default:visibility"] ?? "private"
  return {
    // A post that is gone may have been a direct message.
    visibility: isTargetGone ? "direct" : parent === undefined ? preferred : visibilityOfReply(parent.visibility, preferred),
    language: preferences?.["posting:default:language"] ?? navigator.language.split("-")[0]!,
    isSensitive: preferences?.["posting:default:sensitive"] ?? true
  }
}

const titleOf = (words: Words["write"], { edit, scheduled }: Target, parent: Post | undefined): string =>
  edit !== undefined || scheduled !== undefined ? words.editTitle : parent === undefined ? words.title : words.replyTitle(nameOf(parent.account))

const TimeField = ({ onChange, value }: { readonly value: string; readonly onChange: (time: string) => void }): ReactNode => {
  const words = useWords().write
  const now = useNow()
  return (
    <label className="field time-field">
      <span>{words.addTime}</span>
      <input type="datetime-local" className="input" required value={value} min={localTime(now)} onChange={(event) => onChange(event.target.value)} />
      {isTooSoon(value, now) && <span className="problem">{words.tooSoon}</span>}
    </label>
  )
}

export const Composer = ({ address, draftKey, isTargetGone, me, parent, start, target }: ComposerProps): ReactNode => {
  const words = useWords().write
  const { data: instance } = useQuery(instanceQuery(useApi()))
  const limits = limitsOf(instance)
  const now = useNow()
  const defaults = useDefaults(parent, isTargetGone)
  const { change, discard, draft, hasNoRoom, isRestored, update } = useDraft(draftKey, start)
  const isPublished = target.edit !== undefined
  const pictures = usePictures({ draft, update, token: me.token, limits, mayBeGone: isRestored && !isPublished })
  const { isSending, problem, send } = useSend(target, draftKey, address)
  const isUploading = pictures.uploads.length > 0
  const mayPost = !isSending && !isUploading && JSON.stringify(draft) !== JSON.stringify(start) && isReady(draft, limits, now)
  const isSensitive = draft.isSensitive ?? defaults.isSensitive
  const post = (): void => {
    if (mayPost) send({ ...draft, isSensitive, visibility: draft.visibility ?? defaults.visibility, language: draft.language ?? defaults.language })
  }
  const form = useRef<HTMLFormElement>(null)
  const isOver = useForm(form, { onSend: post, onFiles: pictures.add })
  const startAgain = (): void => {
    discard()
    form.current!.querySelector("textarea")!.focus()
  }
  const label = isSending ? words.sending : isPublished ? words.save : draft.scheduledAt === undefined ? words.post : words.schedule
  const notice = problem ?? pictures.notice ?? (hasNoRoom ? words.noRoom : undefined)
  return (
    <form
      ref={form}
      className={isOver ? "composer dropping" : "composer"}
      onSubmit={(event) => {
        event.preventDefault()
        post()
      }}
    >
      <header className="composer-header">
        <button type="button" className="button-icon" aria-label={words.close} title={words.closeHint} onClick={leave}><Icon name="x" /></button>
        <h1 dir="auto">{titleOf(words, target, parent)}</h1>
        {parent === undefined && !isPublished && <a className="button-quiet" href="/drafts">{words.drafts}</a>}
        <button className="button button-main" disabled={!mayPost} title="Ctrl+Enter">{label}</button>
      </header>
      <div className="composer-body">
        {notice !== undefined && <p className="notice" role="alert">{notice}</p>}
        {isTargetGone && <p className="notice" role="alert">{words.targetGone}</p>}
        {isRestored && <p className="restored quiet">{words.draftRestored} <button type="button" className="button-quiet" onClick={startAgain}>{words.discard}</button></p>}
        {parent !== undefined && <Parent post={parent} />}
        <div className="composer-fields">
          <Avatar account={me} />
          <div>
            {draft.warning !== undefined && <input className="input" value={draft.warning} dir="auto" aria-label={words.warning} placeholder={words.warning} onChange={(event) => change({ warning: event.target.value })} />}
            <TextBox value={draft.text} language={draft.language ?? defaults.language} placeholder={parent === undefined ? words.placeholder : words.replyPlaceholder} onChange={(text) => change({ text })} onFiles={pictures.add} />
            <PictureList
              pictures={draft.pictures}
              uploads={pictures.uploads}
              descriptionMax={limits.descriptionCharacters}
              onChange={(next) => change({ pictures: next })}
              onRetry={pictures.retry}
              onRemoveUpload={pictures.remove}
            />
            {draft.pictures.length > 0 && <label className="check"><input type="checkbox" checked={isSensitive} onChange={(event) => change({ isSensitive: event.target.checked })} />{words.sensitivePictures}</label>}
            {draft.poll !== undefined && <PollFields poll={draft.poll} limits={limits} isPublished={isPublished} onChange={(poll) => change({ poll })} />}
            {draft.scheduledAt !== undefined && <TimeField value={draft.scheduledAt} onChange={(scheduledAt) => change({ scheduledAt })} />}
          </div>
        </div>
      </div>
      <footer className="composer-footer">
        <div className="draft-choices">
          <VisibilityChoice value={draft.visibility ?? defaults.visibility} isFixed={isPublished} onChange={(visibility) => change({ visibility })} />
          <LanguageChoice value={draft.language ?? defaults.language} onChange={(language) => change({ language })} />
        </div>
        <Toolbar draft={draft} limits={limits} isPublished={isPublished} isUploading={isUploading} onChange={change} onFiles={pictures.add} />
      </footer>
    </form>
  )
}
