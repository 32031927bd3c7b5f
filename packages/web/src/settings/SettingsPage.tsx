/** The settings: a list of sections, and the frame around each of them. */
import { type ReactNode, Suspense } from "react"
import "../styles/forms.css"
import "../styles/settings.css"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Icon } from "../parts/Icon.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Loading } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import { sections } from "./Sections.ts"

const Row = ({ hint, href, title }: Readonly<Record<"hint" | "href" | "title", string>>): ReactNode => (
  <li>
    <a href={href}>
      <span>
        <strong>{title}</strong>
        <span className="quiet">{hint}</span>
      </span>
      <Icon name="caretRight" />
    </a>
  </li>
)

const List = (): ReactNode => {
  const words = useWords()
  return (
    <>
      <PageHeader title={words.settings} />
      <ul className="settings-list">
        {sections.map(({ hint, name, title }) => (
          <Row key={name} href={`/settings/${name}`} title={title(words)} hint={hint(words)} />
        ))}
      </ul>
    </>
  )
}

export default function SettingsPage({ params }: PageProps): ReactNode {
  const words = useWords()
  const name = params["section"]
  const section = sections.find((one) => one.name === name)
  if (name !== undefined && section === undefined) return <Missing />
  if (section === undefined) return <List />
  return (
    <>
      <PageHeader title={section.title(words)} hasBack />
      <Suspense fallback={<Loading />}>
        <section.Content />
      </Suspense>
    </>
  )
}
