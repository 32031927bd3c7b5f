/** The form for a post or a thread: texts, pictures, polls and who can see them. */
import "../styles/composer.css"
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useLayoutEffect, useRef, useState } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { CommentOffer } from "../audience/CommentSetting.tsx"
import type { SignedIn } from "../auth/Accounts.ts"
import { ConfirmRecipients } from "../conversations/ConfirmRecipients.tsx"
import { conversationsOf } from "../conversations/Texts.ts"
import { watchKeyboard } from "../fields/Keyboard.ts"
import { useFormatTools } from "../formatting/FormatTools.tsx"
import { useAudience } from "../groups/Audience.tsx"
import { PictureList } from "../media/PictureList.tsx"
import { usePictures } from "../media/usePictures.ts"
import { leave } from "../navigation/History.ts"
import { Icon } from "../parts/Icon.tsx"
import { useNow } from "../parts/Time.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { DraftQuote, useQuoteVisibility } from "../quotes/DraftQuote.tsx"
import { randomKey } from "../RandomKey.ts"
import { Outdated } from "../unsent/Outdated.tsx"
import { useWords, type Words } from "../words/Words.ts"
import { AudienceChoices } from "./AudienceChoices.tsx"
import { LanguageChoice, TimeField } from "./Choices.tsx"
import { useDefaults, withDefaults } from "./drafts/Defaults.ts"
import type { Draft, Part } from "./drafts/Draft.ts"
import { needsLaterTime } from "./drafts/Schedule.ts"
import { addPart, changePart, partsOf, removePart } from "./drafts/ThreadParts.ts"
import { useDraft } from "./drafts/useDraft.ts"
import { isReady, limitsOf } from "./Limits.ts"
import { Notice } from "./Notice.tsx"
import { Parent } from "./Parent.tsx"
import { PartFields } from "./PartFields.tsx"
import type { Target } from "./Send.ts"
import { Toolbar } from "./Toolbar.tsx"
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
  /** Makes it a form in the page, in place of a dialog. Called when the post is sent. */
  readonly onSent?: () => void
}

const labelOf = (
  words: Words,
  { more, scheduledAt, visibility }: Draft,
  { edit }: Target
): string => {
  const { threads, write } = words
  if (edit !== undefined) return write.save
  if (scheduledAt !== undefined) return write.schedule
  return visibility === "direct" ? conversationsOf(words).send : more === undefined ? write.post : threads.postAll
}

const titleOf = (words: Words["write"], { edit, scheduled }: Target, parent: Post | undefined): string =>
  edit !== undefined || scheduled !== undefined
    ? words.editTitle
    : parent === undefined
    ? words.title
    : words.replyTitle(nameOf(parent.account))

export const Composer = (
  { address, draftKey, isTargetGone, me, onSent, parent, start: given, target }: ComposerProps
): ReactNode => {
  const allWords = useWords()
  const { threads, write: words } = allWords
  const limits = limitsOf(useQuery(instanceQuery(useApi())).data)
  const now = useNow()
  const isInline = onSent !== undefined
  const isPublished = target.edit !== undefined
  const defaults = useDefaults(parent)
  const [start] = useState<Draft>({ defaultVisibility: defaults.visibility, ...given })
  const isEdit = isPublished || target.scheduled !== undefined
  const { discard, draft, hasNoRoom, isOutdated, isRestored, update: updateDraft, wasAttempted } = useDraft(
    draftKey,
    start,
    isEdit
  )
  const { isSending, problem, question, send } = useSend(target, draftKey, address, onSent)
  const update = (change: (draft: Draft) => Draft): void => {
    question?.onCancel()
    updateDraft(change)
  }
  const change = (changes: Partial<Draft>): void => update((current) => ({ ...current, ...changes }))
  // The pictures of a published post count as gone.
  const mayBeGone = isRestored && !isPublished && !wasAttempted
  const pictures = usePictures({ draftKey, draft, update, token: me.token, limits, mayBeGone })
  // A published post may have been narrowed since a restored draft was saved.
  const chosen = isPublished ? { ...draft, visibility: start.visibility } : draft
  const audience = useAudience(withDefaults(chosen, defaults, isTargetGone), parent, isPublished ? start : undefined)
  // The scheduled post may be gone since a restored draft was saved.
  const whole: Draft = { ...useQuoteVisibility(audience.draft), dueAt: start.dueAt }
  const parts = partsOf(whole)
  const [currentId, setCurrent] = useState(parts.at(-1)!.id)
  const current = parts.find(({ id }) => id === currentId) ?? parts[0]!
  const field = useRef<HTMLTextAreaElement>(null)
  const formatTools = useFormatTools({
    isOffered: defaults.format !== undefined || (isPublished && start.format === "markdown"),
    format: whole.format,
    field,
    onFormat: (format) => change({ format })
  })

  const isWritten = JSON.stringify(draft) !== JSON.stringify(start)
  const mayPost = !isSending && pictures.uploads.length === 0 && isWritten &&
    isReady({ ...draft, dueAt: start.dueAt }, limits, now) &&
    audience.problem === undefined
  const post = (): void => {
    if (mayPost) send(whole)
  }
  const addFiles = (files: ReadonlyArray<File>): void => {
    if (!isSending) pictures.add(files, current)
  }
  const form = useRef<HTMLFormElement>(null)
  const isOver = useForm(form, { onSend: post, onFiles: addFiles })
  useLayoutEffect(watchKeyboard, [])
  const startAgain = (): void => {
    pictures.clear()
    question?.onCancel()
    discard()
    form.current!.querySelector("textarea")!.focus()
  }
  const changeOne = ({ id }: Part) => (changes: Partial<Part>): void =>
    update((all) => changePart(all, id, () => changes))
  const add = (): void => {
    const id = randomKey()
    update((all) => addPart(all, current.id, id))
    setCurrent(id)
  }
  const remove = (part: Part, i: number): void => {
    for (const upload of pictures.uploadsOf(part)) pictures.remove(upload)
    update((all) => removePart(all, part.id))
    setCurrent((parts[i - 1] ?? parts[1]!).id)
  }

  const notice = problem ?? pictures.shownNotice ?? (hasNoRoom ? words.noRoom : undefined)
  const publishedCount = draft.published?.count ?? 0
  const firstHint = parent === undefined ? words.placeholder : words.replyPlaceholder
  const firstLabel = isInline ? firstHint : words.text
  const button = (
    <button className="button button-main" disabled={!mayPost} title="Ctrl+Enter">
      {isSending ? words.sending : labelOf(allWords, whole, target)}
    </button>
  )
  return (
    <form
      ref={form}
      className={`composer${isInline ? " composer-inline" : ""}${isOver ? " dropping" : ""}`}
      onSubmit={(event) => {
        event.preventDefault()
        post()
      }}
    >
      {!isInline && (
        <header className="composer-header">
          <button
            type="button"
            className="button-icon"
            aria-label={words.close}
            title={words.closeHint}
            onClick={leave}
          >
            <Icon name="x" />
          </button>
          <h1 dir="auto">{titleOf(words, target, parent)}</h1>
          {parent === undefined && !isPublished && <a className="button-quiet" href="/drafts">{words.drafts}</a>}
          {button}
        </header>
      )}
      {notice !== undefined && <Notice>{notice}</Notice>}
      <AudienceChoices
        draft={whole}
        audience={audience}
        isPublished={isPublished}
        isReply={parent !== undefined}
        onChange={change}
      />
      <div className="composer-body">
        {isTargetGone && <p className="notice" role="alert">{words.targetGone}</p>}
        {isRestored && (
          <p className="restored quiet">
            {words.draftRestored}{" "}
            <button type="button" className="button-quiet" onClick={startAgain}>{words.discard}</button>
          </p>
        )}
        {isOutdated && <Outdated className="notice" />}
        {parent !== undefined && !isInline && <Parent post={parent} />}
        {publishedCount > 0 && <output className="restored quiet">{threads.continues(publishedCount)}</output>}
        {parts.map((part, i) => (
          <PartFields
            key={part.id ?? ""}
            me={me}
            part={part}
            number={publishedCount + i + 1}
            label={publishedCount + i === 0 ? firstLabel : threads.text(publishedCount + i + 1)}
            placeholder={publishedCount + i === 0 ? firstHint : threads.placeholder}
            language={whole.language}
            limits={limits}
            isPublished={isPublished}
            isCurrent={part === current}
            currentField={field}
            preview={formatTools.previewOf(part.text)}
            onFocus={() => setCurrent(part.id)}
            onChange={changeOne(part)}
            onFiles={addFiles}
            onRemove={parts.length > 1 ? () => remove(part, i) : undefined}
          >
            <PictureList {...pictures.listOf(part)} />
            {i === 0 && <DraftQuote draft={whole} isPublished={isPublished} onChange={change} />}
          </PartFields>
        ))}
        {draft.scheduledAt !== undefined && (
          <TimeField
            value={draft.scheduledAt}
            isTooSoon={needsLaterTime(whole, now)}
            onChange={(scheduledAt) => change({ scheduledAt })}
          />
        )}
        {whole.visibility === "comment" && !isPublished && <CommentOffer isSending={isSending} />}
        {question && <ConfirmRecipients {...question} onCancel={() => (question.onCancel(), field.current?.focus())} />}
      </div>
      <footer className="composer-footer">
        {formatTools.panel}
        <Toolbar
          formatTool={formatTools.tool}
          languageChoice={<LanguageChoice value={whole.language!} onChange={(language) => change({ language })} />}
          isDefaultLanguage={whole.language === defaults.language}
          draft={draft}
          part={current}
          field={field}
          limits={limits}
          isPublished={isPublished}
          isUploading={pictures.uploadsOf(current).length > 0}
          onChange={changeOne(current)}
          onSchedule={(scheduledAt) => change({ scheduledAt })}
          onAddPart={isEdit ? undefined : add}
          onFiles={addFiles}
        >
          {isInline && button}
        </Toolbar>
      </footer>
    </form>
  )
}
