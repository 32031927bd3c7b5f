/** Admins write announcements. */
import type { ReactNode } from "react"
import type { Entity } from "../../api/Api.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useNow } from "../../parts/Time.tsx"
import { directionOfHtml } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { admin } from "../../words/en/admin.ts"
import { community } from "../../words/en/community.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { withEmoji } from "../EmojiHtml.ts"
import { DeleteButton, EditButton, Field, Form, useAdminList, useChange } from "./Editing.tsx"
import { MarkdownField } from "./MarkdownField.tsx"

type Written = Entity<"AdminAnnouncement">

/** A field of the type `datetime-local` has the browser's time, without an offset. */
const localOf = (time: string | null | undefined): string => {
  if (!time) return ""
  const date = new Date(time)
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

const paramsOf = (fields: FormData): object => {
  const timeOf = (name: string) => fields.get(name) === "" ? null : new Date(fields.get(name) as string).toISOString()
  return {
    text: fields.get("text"),
    contentType: fields.get("contentType") ?? "text/plain",
    startsAt: timeOf("startsAt"),
    endsAt: timeOf("endsAt")
  }
}

const Fields = ({ written }: { readonly written?: Written }): ReactNode => {
  const texts = useTexts("community", community).announcements
  const { editor } = useTexts("admin", admin)
  // A plain text could mean something else as Markdown, so it stays plain unless its editor chooses otherwise.
  const wasPlain = written !== undefined && written.contentType !== "text/markdown"
  return (
    <>
      {wasPlain ?
        (
          <>
            <Field name="text" label={texts.one} type="textarea" defaultValue={written.text} required />
            <label className="choice">
              <input type="checkbox" name="contentType" value="text/markdown" />
              {editor.useMarkdown}
            </label>
          </>
        ) :
        (
          <>
            <MarkdownField kind="announcement" label={texts.one} defaultValue={written?.text} />
            <input type="hidden" name="contentType" value="text/markdown" />
          </>
        )}
      <div className="field-row">
        <Field
          name="startsAt"
          label={texts.start}
          hint={texts.startHint}
          type="datetime-local"
          defaultValue={localOf(written?.startsAt)}
        />
        <Field
          name="endsAt"
          label={texts.end}
          hint={texts.endHint}
          type="datetime-local"
          defaultValue={localOf(written?.endsAt)}
        />
      </div>
    </>
  )
}

const Row = ({ written }: { readonly written: Written }): ReactNode => {
  const texts = useTexts("community", community).announcements
  const { code } = useLocale()
  const change = useChange()
  const path = `announcements/${written.id}`
  const states = useTexts("admin", admin).announcements
  const now = useNow()
  const { content, emojis, endsAt, startsAt } = written
  const state = endsAt && Date.parse(endsAt) <= now
    ? "ended"
    : startsAt && Date.parse(startsAt) > now
    ? "planned"
    : "shown"
  const times = [[texts.start, written.publishedAt], [texts.end, written.endsAt]] as const
  return (
    <li className="line staff-line">
      <div>
        <p className="quiet">
          <span className={state === "shown" ? "tag tag-accent" : "tag"}>{states[state]}</span>
          {times.flatMap(([name, at]) => at ? `${name}: ${Times.full(Date.parse(at), code)}` : []).join(" · ")}
        </p>
        <div
          className="post-text document"
          dir={directionOfHtml(content)}
          dangerouslySetInnerHTML={{ __html: withEmoji(content, emojis) }}
        />
      </div>
      <EditButton name={path} save={(fields) => change("PATCH", path, paramsOf(fields))}>
        <Fields written={written} />
      </EditButton>
      <DeleteButton path={path} question={texts.confirm} />
    </li>
  )
}

export default function AnnouncementsSection(): ReactNode {
  const texts = useTexts("community", community).announcements
  const change = useChange()
  return (
    <>
      <section className="setting">
        <Form
          name="announcements"
          clears
          action={texts.add}
          save={(fields) => change("POST", "announcements", paramsOf(fields))}
        >
          <Fields />
        </Form>
      </section>
      <Loaded query={useAdminList("announcements")}>
        {(all) => <ul>{all.map((one) => <Row key={one.id} written={one} />)}</ul>}
      </Loaded>
    </>
  )
}
