/** Admins write announcements. */
import type { ReactNode } from "react"
import { Loaded } from "../../parts/Loaded.tsx"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import type { Announcement } from "../Queries.ts"
import { DeleteButton, EditButton, Field, Form, useAdminList, useChange } from "./Editing.tsx"

type Written = Announcement & { readonly text: string }

/** A field of the type `datetime-local` has the browser's time, without an offset. */
const localOf = (time: string | null | undefined): string => {
  if (!time) return ""
  const date = new Date(time)
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16)
}

const paramsOf = (fields: FormData): object => {
  const timeOf = (name: string) => fields.get(name) === "" ? null : new Date(fields.get(name) as string).toISOString()
  return { text: fields.get("text"), startsAt: timeOf("startsAt"), endsAt: timeOf("endsAt") }
}

const Fields = ({ written }: { readonly written?: Written }): ReactNode => {
  const texts = useTexts("community", community).announcements
  return (
    <>
      <Field name="text" label={texts.one} type="textarea" defaultValue={written?.text} required />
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
    </>
  )
}

const Row = ({ written }: { readonly written: Written }): ReactNode => {
  const texts = useTexts("community", community).announcements
  const { code } = useLocale()
  const change = useChange()
  const path = `announcements/${written.id}`
  const times = [[texts.start, written.publishedAt], [texts.end, written.endsAt]] as const
  return (
    <li className="line staff-line">
      <div>
        <p dir="auto">{written.text}</p>
        {times.map(([name, at]) =>
          at && <p key={name} className="quiet">{name}: {Times.full(Date.parse(at), code)}</p>
        )}
      </div>
      <EditButton save={(fields) => change("PATCH", path, paramsOf(fields))}>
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
        <Form action={texts.add} save={(fields) => change("POST", "announcements", paramsOf(fields))}>
          <Fields />
        </Form>
      </section>
      <Loaded query={useAdminList<Written>("announcements")}>
        {(all) => <ul>{all.map((one) => <Row key={one.id} written={one} />)}</ul>}
      </Loaded>
    </>
  )
}
