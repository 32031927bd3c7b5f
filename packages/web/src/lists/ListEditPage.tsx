/** The people in a list, and its settings. */
import "../styles/forms.css"
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { List } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { listQuery } from "../api/ListQueries.ts"
import { navigate } from "../navigation/History.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { ask } from "../parts/Ask.tsx"
import { explainFailure } from "../parts/ExplainFailure.ts"
import { say } from "../parts/Messages.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import ListForm from "./ListForm.tsx"
import { Members } from "./Members.tsx"
import { listsOf } from "./Texts.ts"

const Settings = ({ list }: { readonly list: List }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const remove = (): void => {
    api.v1.lists.$select(list.id).remove().then(() => {
      navigate("/lists", { replace: true })
      say(listsOf(words).removed(list.title))
    }, (error: unknown) => say(explainFailure(error, words)))
  }
  return (
    <section className="setting">
      <ListForm list={list} onSaved={() => void say(words.saved)} />
      <button
        type="button"
        className="button button-danger"
        onClick={() => ask({ text: listsOf(words).removeSure, yes: listsOf(words).remove, no: words.cancel }, remove)}
      >
        {listsOf(words).remove}
      </button>
    </section>
  )
}

export default function ListEditPage({ params, query }: PageProps): ReactNode {
  const words = useWords()
  const id = params["id"]!
  const { data: list, error, refetch } = useQuery(listQuery(useApi(), id))
  if (isMissing(error)) return <Missing />
  const showsSettings = query.get("show") === "settings"
  const path = `/lists/${id}/edit`
  return (
    <>
      <PageHeader title={list?.title ?? listsOf(words).edit} hasBack />
      <nav className="tabs" aria-label={listsOf(words).edit}>
        <a href={path} aria-current={showsSettings ? undefined : "page"}>{listsOf(words).members}</a>
        <a href={`${path}?show=settings`} aria-current={showsSettings ? "page" : undefined}>
          {listsOf(words).settings}
        </a>
      </nav>
      {!showsSettings
        ? <Members list={id} />
        : list !== undefined
        ? <Settings list={list} />
        : error === null
        ? <Loading />
        : <Failed onRetry={() => void refetch()} />}
    </>
  )
}
