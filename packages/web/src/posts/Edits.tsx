/** All versions of a post, the newest first, with what changed in each. */
import { useQuery } from "@tanstack/react-query"
import { diffWordsWithSpace } from "diff"
import type { ReactNode } from "react"
import type { Entity } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isMissing } from "../api/Errors.ts"
import { isFile } from "../files/Attached.ts"
import { FileRows } from "../files/FileRows.tsx"
import { Missing } from "../navigation/MissingPage.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Failed, Loading } from "../parts/States.tsx"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { editsQuery } from "../write/Queries.ts"
import { directionOf } from "./Direction.ts"
import { plainText } from "./PlainText.ts"

/** Comparing takes longer with each difference. With more, the new text is shown without marks. */
const differencesMax = 500

type Version = Entity<"StatusEdit">

/** Returns all texts of a version, one a line. */
const textOf = ({ content, poll, spoilerText }: Version): string =>
  [
    spoilerText,
    plainText(content),
    ...(poll?.options ?? []).map(({ title }) => `○ ${title}`)
  ].filter((text) => text !== "").join("\n")

const Changes = ({ after, before }: { readonly before: string; readonly after: string }): ReactNode => {
  const { code } = useLocale()
  const intlSegmenter = new Intl.Segmenter(code, { granularity: "word" })
  const parts = diffWordsWithSpace(before, after, { intlSegmenter, maxEditLength: differencesMax })
  return parts?.map(({ added, removed, value }, i) =>
    added ? <ins key={i}>{value}</ins> : removed ? <del key={i}>{value}</del> : value
  ) ?? after
}

export default function EditsPage({ params }: PageProps): ReactNode {
  const { code, words } = useLocale()
  const { data, error, refetch } = useQuery(editsQuery(useApi(), params["id"]!))
  if (isMissing(error)) return <Missing />
  return (
    <>
      <PageHeader title={words.write.edits} hasBack />
      {data === undefined && (error === null ? <Loading /> : <Failed onRetry={() => void refetch()} />)}
      {data !== undefined && <p className="edits-hint quiet">{words.write.editsHint}</p>}
      <ol className="edits">
        {data?.map((edit: Version, i) => (
          <li key={edit.createdAt}>
            <h2>
              <time dateTime={edit.createdAt}>{Times.full(Date.parse(edit.createdAt), code)}</time>
            </h2>
            <p className="post-text" dir={directionOf(textOf(edit))}>
              {i === 0 ? textOf(edit) : <Changes before={textOf(data[i - 1]!)} after={textOf(edit)} />}
            </p>
            {!edit.mediaAttachments.every(isFile) && (
              <p className="draft-row-pictures">
                {edit.mediaAttachments.filter((one) => !isFile(one)).map(({ description, id, previewUrl }) => (
                  <img key={id} src={previewUrl ?? ""} alt={description ?? ""} title={description ?? ""} />
                ))}
              </p>
            )}
            <FileRows attachments={edit.mediaAttachments} />
            {edit.removedFiles !== undefined && <p className="quiet">{words.write.fileRemoved}</p>}
          </li>
        )).toReversed()}
      </ol>
    </>
  )
}
