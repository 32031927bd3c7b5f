/** Adds many emoji at once. Those that the server refuses stay in the list, with the reason. */
import { isShortcode, shortcodeMax } from "@rookery/domain/community/CustomEmoji"
import { type ReactNode, type SubmitEvent, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { FilePicture, PictureField } from "../../media/PictureDrop.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { randomKey } from "../../RandomKey.ts"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import { useLocale } from "../../words/Words.ts"
import { Field, Tool } from "./Editing.tsx"
import { shortcodeOf } from "./Shortcodes.ts"

/** Each is one request, and an account may write 300 times in five minutes. */
const atOnceMax = 200

interface Pending {
  readonly key: string
  readonly file: File
  readonly shortcode: string
  readonly refusal?: string | undefined
}

export const NewEmoji = ({ existing }: { readonly existing: ReadonlyArray<string> }): ReactNode => {
  const { code, words } = useLocale()
  const texts = useTexts("community", community).emoji
  const more = useTexts("admin", admin).emoji
  const call = useAdmin()
  const [pending, setPending] = useState<ReadonlyArray<Pending>>([])
  const [isSending, setSending] = useState(false)
  const update = (key: string, change: Partial<Pending>): void =>
    setPending((all) => all.map((one) => one.key === key ? { ...one, ...change } : one))
  const remove = (key: string): void => setPending((all) => all.filter((one) => one.key !== key))
  const add = (files: ReadonlyArray<File>): void => {
    const taken = new Set([...existing, ...pending.map(({ shortcode }) => shortcode)].map((one) => one.toLowerCase()))
    if (pending.length + files.length > atOnceMax) say(more.tooMany(atOnceMax.toLocaleString(code)))
    const added = files.slice(0, atOnceMax - pending.length).map((file) => {
      const shortcode = shortcodeOf(file.name, taken)
      taken.add(shortcode)
      return { key: randomKey(), file, shortcode }
    })
    setPending([...pending, ...added])
  }
  const mistakeOf = ({ key, shortcode }: Pending): string | undefined => {
    const isTaken = existing.includes(shortcode) || pending.find((one) => one.shortcode === shortcode)?.key !== key
    return !isShortcode(shortcode) ? more.invalid : isTaken ? more.taken : undefined
  }
  // One after the other, since an account encodes one picture at a time.
  const send = async (category: string): Promise<void> => {
    let saved = 0
    for (const { file, key, shortcode } of pending.filter((one) => mistakeOf(one) === undefined)) {
      const form = new FormData()
      for (const [name, value] of Object.entries({ shortcode, category, image: file })) form.set(name, value)
      try {
        await call("POST", "emoji", form)
        remove(key)
        saved++
      } catch (error) {
        update(key, { refusal: explainFailure(error, words) })
      }
    }
    if (saved === pending.length) say(words.saved)
  }
  const submit = (event: SubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    setSending(true)
    void send(new FormData(event.currentTarget).get("category") as string).finally(() => setSending(false))
  }
  const row = (one: Pending): ReactNode => {
    const { file, key, shortcode } = one
    const problem = mistakeOf(one) ?? one.refusal
    return (
      <li key={key}>
        <FilePicture file={file} />
        <input
          className="input"
          dir="ltr"
          value={shortcode}
          maxLength={shortcodeMax}
          readOnly={isSending}
          autoCapitalize="none"
          aria-label={more.shortcodeOf(file.name)}
          aria-invalid={problem !== undefined}
          onChange={({ target }) => update(key, { shortcode: target.value, refusal: undefined })}
        />
        {!isSending && <Tool icon="x" label={more.leaveOut(file.name)} onClick={() => remove(key)} />}
        {problem !== undefined && <p className="field-error" role="alert">{problem}</p>}
      </li>
    )
  }
  return (
    <form className="form" onSubmit={submit}>
      <PictureField
        label={more.pictures}
        hint={`${more.hint} ${texts.pictureHint}`}
        multiple
        isBusy={isSending}
        onFiles={add}
      />
      {pending.length > 0 && (
        <>
          <ul className="new-emoji">{pending.map(row)}</ul>
          <p className="field-hint">{texts.shortcodeHint}</p>
          <div className="field-row">
            <Field name="category" label={texts.category} />
          </div>
          <p className="form-actions">
            <button className="button button-main" disabled={isSending}>
              {texts.add} ({pending.length.toLocaleString(code)})
            </button>
          </p>
        </>
      )}
    </form>
  )
}
