/** Admins upload and sort custom emoji. */
import type { mastodon } from "masto"
import type { ReactNode } from "react"
import { Loaded } from "../../parts/Loaded.tsx"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import { DeleteButton, EditButton, Field, Form, pictureTypes, useAdminList, useChange } from "./Editing.tsx"

type Emoji = mastodon.v1.CustomEmoji

const Row = ({ emoji: { category, shortcode, staticUrl, visibleInPicker } }: { readonly emoji: Emoji }): ReactNode => {
  const texts = useTexts("community", community).emoji
  const change = useChange()
  const path = `emoji/${shortcode}`
  const save = (fields: FormData) =>
    change("PATCH", path, { category: fields.get("category"), visibleInPicker: fields.has("offered") })
  return (
    <li className="line staff-line">
      <div>
        <p>
          <img className="custom-emoji" src={staticUrl} alt="" loading="lazy" /> <bdi>:{shortcode}:</bdi>
        </p>
        <p className="quiet">{[category, !visibleInPicker && texts.hidden].filter(Boolean).join(" · ")}</p>
      </div>
      <EditButton save={save}>
        <Field name="category" label={texts.category} defaultValue={category ?? ""} />
        <label className="choice">
          <input type="checkbox" name="offered" defaultChecked={visibleInPicker} />
          {texts.offered}
        </label>
      </EditButton>
      <DeleteButton path={path} question={texts.confirm} />
    </li>
  )
}

export default function EmojiSection(): ReactNode {
  const texts = useTexts("community", community).emoji
  const change = useChange()
  return (
    <>
      <section className="setting">
        <Form action={texts.add} save={(fields) => change("POST", "emoji", fields)}>
          <Field
            name="image"
            label={texts.picture}
            hint={texts.pictureHint}
            type="file"
            accept={pictureTypes}
            required
          />
          <Field name="shortcode" label={texts.shortcode} hint={texts.shortcodeHint} required />
          <Field name="category" label={texts.category} />
        </Form>
      </section>
      <Loaded query={useAdminList<Emoji>("emoji")}>
        {(all) => <ul>{all.map((one) => <Row key={one.shortcode} emoji={one} />)}</ul>}
      </Loaded>
    </>
  )
}
