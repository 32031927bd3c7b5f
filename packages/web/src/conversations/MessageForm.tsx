/** The input line under a chat. Its draft is saved like that of a post. */
import { useQuery } from "@tanstack/react-query"
import { type KeyboardEvent, type ReactNode, use, useEffect, useRef, useState } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { EmojiButton } from "../emoji/EmojiButton.tsx"
import { isComposing } from "../fields/Composition.ts"
import { pasteFilesTo } from "../fields/Paste.ts"
import { useGrowing } from "../fields/useGrowing.ts"
import { PictureList } from "../media/PictureList.tsx"
import { usePictures } from "../media/usePictures.ts"
import { navigate } from "../navigation/History.ts"
import { MatchContext } from "../navigation/Page.ts"
import { useNow } from "../parts/Time.tsx"
import { directionOfField } from "../posts/Direction.ts"
import { useTexts } from "../words/Areas.ts"
import { video } from "../words/en/video.ts"
import { useWords } from "../words/Words.ts"
import { type Draft, empty } from "../write/drafts/Draft.ts"
import { useDraft } from "../write/drafts/useDraft.ts"
import { WriteIcon } from "../write/Icons.tsx"
import { acceptedFiles, charactersLeft, isReady, limitsOf, takesFiles } from "../write/Limits.ts"
import { Notice } from "../write/Notice.tsx"
import { useForm } from "../write/useForm.ts"
import { adoptNamedDraft, draftKeyOf } from "./ChatDrafts.ts"
import { addressed, keyOf, pathOfChat } from "./Chats.ts"
import { ConfirmRecipients } from "./ConfirmRecipients.tsx"
import { withoutMentions } from "./Recipients.ts"
import { conversationsOf } from "./Texts.ts"
import { type Outgoing, useSendMessage } from "./useSendMessage.ts"

interface MessageFormProps {
  readonly people: ReadonlyArray<Account>
  /** The id of the newest message. */
  readonly last: string | undefined
  readonly onSent: () => void
}

const start: Draft = { ...empty, visibility: "direct" }

/**
 * On a touch screen, Enter is the only way to a new line, and a focused field would cover the chat with the keyboard.
 */
const hasKeyboard = (): boolean => matchMedia("(pointer: fine)").matches

const isSendKey = ({ ctrlKey, key, metaKey, nativeEvent, shiftKey }: KeyboardEvent): boolean =>
  key === "Enter" && !shiftKey && !ctrlKey && !metaKey && !isComposing(nativeEvent) && hasKeyboard()

export const MessageForm = ({ last, onSent, people }: MessageFormProps): ReactNode => {
  const words = useWords()
  const texts = useTexts("video", video)
  const me = useMe()!
  const { data: instance } = useQuery(instanceQuery(useApi()))
  const limits = limitsOf(instance)
  const field = useRef<HTMLTextAreaElement>(null)
  const files = useRef<HTMLInputElement>(null)
  const draftKey = draftKeyOf(me.id, people)
  const inAddress = use(MatchContext)?.params["name"] ?? ""
  // The address can have former names.
  useState(() => [keyOf(people), inAddress].forEach((names) => adoptNamedDraft(me.id, names, draftKey)))
  const { change, draft, hasNoRoom, isRestored, update } = useDraft(draftKey, start)
  const pictures = usePictures({ draftKey, draft, update, token: me.token, limits, mayBeGone: isRestored })
  const outgoingOf = (one: Draft): Outgoing => ({ draft: one, text: one.text, people, replyTo: last })
  const { dismiss, form, isFull, isPaused, problem, send, takeNext, unexpected, unsent } = useSendMessage(
    draftKey,
    update,
    outgoingOf,
    (sent) => {
      onSent()
      // With more people, it is another chat.
      if (sent.people.length > people.length && form.current !== null) navigate(pathOfChat(sent.people))
    }
  )
  const whole = { ...draft, text: addressed(people, draft.text) }
  const left = charactersLeft(whole, limits)
  const hasContent = draft.text.trim() !== "" || draft.pictures.length > 0
  const maySend = isReady(whole, limits, useNow()) && hasContent && !isFull && pictures.uploads.length === 0
  const submit = (changes: Partial<Outgoing> = {}): void => {
    if (maySend) send({ ...outgoingOf(draft), ...changes })
    field.current!.focus()
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    // While a text cannot be sent, as during an upload, Enter parts it from the next text with a line break.
    if (!isSendKey(event) || (!maySend && draft.text.trim() !== "")) return
    event.preventDefault()
    submit()
  }
  useGrowing(field)
  useForm(form, { onSend: () => submit(), onFiles: pictures.add })
  useEffect(() => {
    if (hasKeyboard()) field.current!.focus()
  }, [])
  const notice = left < 0
    ? words.write.tooLong(-left)
    : pictures.shownNotice ?? (hasNoRoom ? words.write.noRoom : undefined)
  return (
    <form ref={form} className="message-form" onSubmit={(event) => (event.preventDefault(), submit())}>
      {unsent.length > 0 && (
        <p className="messages-waiting quiet">
          <output>
            {isPaused ? words.write.drafts : words.write.sending}:{" "}
            <bdi>{unsent.map(({ text }) => text).join(" · ")}</bdi>
          </output>
          {isPaused && draft.text === "" && draft.pictures.length === 0 && (
            <button type="button" className="button-quiet" onClick={() => (takeNext(), field.current!.focus())}>
              {words.write.continue}
            </button>
          )}
        </p>
      )}
      {unexpected !== undefined && (
        <ConfirmRecipients
          accounts={unexpected}
          onInclude={() => submit({ people: [...people, ...unexpected], replyTo: undefined })}
          onLeaveOut={() =>
            submit({ text: withoutMentions(draft.text, unexpected, instance?.domain ?? location.host) })}
          onCancel={() => (dismiss(), field.current!.focus())}
        />
      )}
      {problem !== undefined && <Notice>{problem}</Notice>}
      {notice !== undefined && <Notice>{notice}</Notice>}
      <PictureList {...pictures.listOf(draft)} />
      <div className="message-line">
        <input
          ref={files}
          type="file"
          hidden
          multiple
          accept={takesFiles(limits) ? undefined : acceptedFiles(limits)}
          onChange={({ target }) => {
            pictures.add([...target.files ?? []])
            target.value = ""
          }}
        />
        <button
          type="button"
          className="button-icon tool"
          aria-label={takesFiles(limits) ? texts.files.add : limits.clipBytes > 0 ? texts.add : words.write.addPictures}
          onClick={() => files.current!.click()}
        >
          <WriteIcon name={takesFiles(limits) ? "paperclip" : "picture"} />
        </button>
        <EmojiButton field={field} />
        <textarea
          ref={field}
          className="input"
          rows={1}
          value={draft.text}
          dir={directionOfField(draft.text)}
          aria-label={conversationsOf(words).placeholder}
          placeholder={conversationsOf(words).placeholder}
          onChange={({ target }) => (dismiss(), change({ text: target.value }))}
          onKeyDown={onKeyDown}
          onPaste={pasteFilesTo(pictures.add)}
        />
        <button className="button button-main" disabled={!maySend}>{conversationsOf(words).send}</button>
      </div>
    </form>
  )
}
