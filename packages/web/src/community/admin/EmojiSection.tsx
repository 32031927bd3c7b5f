/** Admins upload and sort custom emoji. */
import type { ReactNode } from "react"
import type { Entity } from "../../api/Api.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import { DeleteButton, EditButton, Field, useAdminList, useChange } from "./Editing.tsx"
import { NewEmoji } from "./NewEmoji.tsx"

type Emoji = Entity<"CustomEmoji">

const Row = ({ emoji: { category, shortcode, staticUrl, visibleInPicker } }: { readonly emoji: Emoji }): ReactNode => {
  const texts = useTexts("community", community).emoji
  const change = useChange()
  const path = `emoji/${shortcode}`
  const save = (fields: FormData) =>
    change("PATCH", path, { category: fields.get("category"), visibleInPicker: fields.has("offered") })
  return (
    <li>
      <img src={staticUrl} alt="" loading="lazy" />
      <div>
        <bdi>:{shortcode}:</bdi>
        {!visibleInPicker && <p className="quiet">{texts.hidden}</p>}
      </div>
      <EditButton name={path} save={save}>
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
  const texts = useTexts("admin", admin).emoji
  return (
    <Loaded query={useAdminList("emoji")}>
      {(all) => (
        <>
          <section className="setting">
            <NewEmoji existing={all.map(({ shortcode }) => shortcode)} />
          </section>
          {[...new Set(all.map(({ category }) => category ?? ""))].sort().map((name) => (
            <section key={name} className="admin-block">
              <header>
                <h2 dir="auto">{name || texts.noCategory}</h2>
              </header>
              <ul className="emoji-tiles">
                {all.filter(({ category }) => (category ?? "") === name).map((one) => (
                  <Row key={one.shortcode} emoji={one} />
                ))}
              </ul>
            </section>
          ))}
        </>
      )}
    </Loaded>
  )
}
