/** All lists of the viewer. */
import "../styles/forms.css"
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { listsQuery } from "../api/ListQueries.ts"
import { navigate } from "../navigation/History.ts"
import { openDialog } from "../parts/Dialogs.tsx"
import { Icon } from "../parts/Icon.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import { listsOf } from "./Texts.ts"

const ListForm = lazy(() => import("./ListForm.tsx"))

const Overview = ({ onCreate }: { readonly onCreate: () => void }): ReactNode => {
  const words = useWords()
  const { data, isError, refetch } = useQuery(listsQuery(useApi()))
  if (data === undefined) return isError ? <Failed onRetry={() => void refetch()} /> : <Loading />
  if (data.length === 0) {
    return (
      <Empty title={listsOf(words).empty}>
        <p>{listsOf(words).hint}</p>
        <button type="button" className="button button-main" onClick={onCreate}>{listsOf(words).create}</button>
      </Empty>
    )
  }
  return (
    <ul>
      {data.map(({ id, title }) => (
        <li key={id}>
          <a className="line-link" href={`/lists/${id}`}>
            <Icon name="list" />
            <bdi>{title}</bdi>
            <Icon name="caretRight" />
          </a>
        </li>
      ))}
    </ul>
  )
}

export default function ListsPage(): ReactNode {
  const words = useWords()
  const create = (): void =>
    openDialog(listsOf(words).create, (close) => (
      <div className="dialog-body">
        <ListForm onSaved={({ id }) => (close(), navigate(`/lists/${id}/edit`))} />
      </div>
    ))
  return (
    <>
      <PageHeader title={words.listsTitle}>
        <button
          type="button"
          className="button-icon"
          aria-label={listsOf(words).create}
          title={listsOf(words).create}
          onClick={create}
        >
          <Icon name="plus" />
        </button>
      </PageHeader>
      <Overview onCreate={create} />
    </>
  )
}
