/** Admins write the about page, the privacy policy and the terms. */
import { dayOf, type Kind, kinds, paths } from "@rookery/domain/community/Documents"
import type { ReactNode } from "react"
import type { Entity } from "../../api/Api.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { useNow } from "../../parts/Time.tsx"
import { useTexts } from "../../words/Areas.ts"
import { community } from "../../words/en/community.ts"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { DeleteButton, Field, Form, useAdminList, useChange } from "./Editing.tsx"
import { MarkdownField } from "./MarkdownField.tsx"

type Version = Entity<"DocumentVersion">

/** The form begins with the newest version. One that does not apply yet keeps its date. */
const Editor = ({ kind, versions }: { readonly kind: Kind; readonly versions: ReadonlyArray<Version> }): ReactNode => {
  const texts = useTexts("community", community).documents
  const { code } = useLocale()
  const change = useChange()
  const today = dayOf(useNow())
  const [newest] = versions
  const day = newest !== undefined && newest.effectiveDate > today ? newest.effectiveDate : today
  const path = `documents/${kind}`
  return (
    <>
      <Form name={path} action={texts.publish} save={(fields) => change("POST", path, Object.fromEntries(fields))}>
        <MarkdownField key={newest?.updatedAt} kind="document" label={texts[kind]} defaultValue={newest?.text} />
        {kind !== "about" && (
          <div className="field-row">
            <Field
              key={day}
              name="effectiveDate"
              label={texts.from}
              hint={texts.fromHint}
              type="date"
              min={today}
              defaultValue={day}
              required
            />
          </div>
        )}
      </Form>
      <ul className="staff-versions">
        {versions.map(({ effectiveDate }) => (
          <li key={effectiveDate}>
            <a href={kind === "about" ? paths.about : `${paths[kind]}/${effectiveDate}`}>
              {texts.version(Times.utcDay(effectiveDate, code))}
            </a>
            <DeleteButton path={`${path}/${effectiveDate}`} question={texts.confirm} />
          </li>
        ))}
      </ul>
    </>
  )
}

const Document = ({ kind }: { readonly kind: Kind }): ReactNode => (
  <section className="setting">
    <Loaded query={useAdminList<`documents/${string}`>(`documents/${kind}`)}>
      {(versions) => <Editor kind={kind} versions={versions} />}
    </Loaded>
  </section>
)

export default function DocumentsSection({ query }: { readonly query: URLSearchParams }): ReactNode {
  const texts = useTexts("community", community).documents
  const shown = kinds.find((kind) => kind === query.get("show")) ?? "about"
  return (
    <>
      <nav className="tabs" aria-label={texts.title}>
        {kinds.map((kind) => (
          <a key={kind} href={`/admin/documents?show=${kind}`} aria-current={kind === shown ? "page" : undefined}>
            {texts[kind]}
          </a>
        ))}
      </nav>
      <Document kind={shown} />
    </>
  )
}
