/** The posts of the people in a list. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { listQuery } from "../api/ListQueries.ts"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Icon } from "../parts/Icon.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { Timeline } from "../timelines/Timeline.tsx"
import { useWords } from "../words/Words.ts"
import { listsOf } from "./Texts.ts"

export default function ListTimelinePage({ params }: PageProps): ReactNode {
  const words = useWords()
  const id = params["id"]!
  const { data: list, error } = useQuery(listQuery(useApi(), id))
  if (isMissing(error)) return <Missing />
  const edit = `/lists/${id}/edit`
  return (
    <>
      <PageHeader title={list?.title ?? words.listsTitle} hasBack>
        <a className="button-icon" href={edit} aria-label={listsOf(words).edit} title={listsOf(words).edit}>
          <Icon name="gear" />
        </a>
      </PageHeader>
      <Timeline
        name={{ kind: "list", id }}
        empty={
          <Empty title={listsOf(words).noPosts}>
            <p>{listsOf(words).noPostsHint}</p>
            <a className="button" href={edit}>{listsOf(words).addPeople}</a>
          </Empty>
        }
      />
    </>
  )
}
