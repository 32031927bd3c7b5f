/** Drafts in this browser, and posts that will appear later. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { visibilityOf } from "../../audience/Visibility.ts"
import { type SignedIn, useMe } from "../../auth/Accounts.ts"
import { notifiedOf } from "../../notifications/Texts.ts"
import { ask } from "../../parts/Ask.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { NextStep } from "../../parts/NextStep.tsx"
import { PageHeader } from "../../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../../parts/States.tsx"
import { Time, useNow } from "../../parts/Time.tsx"
import { directionOf } from "../../posts/Direction.ts"
import { useTexts } from "../../words/Areas.ts"
import { drafts as draftTexts } from "../../words/en/community/drafts.ts"
import * as Times from "../../words/Times.ts"
import { useLocale, useWords } from "../../words/Words.ts"
import { type ScheduledPost, scheduledQuery } from "../Queries.ts"
import { empty } from "./Draft.ts"
import { DraftAudience } from "./DraftAudience.tsx"
import { DraftImage } from "./DraftImage.tsx"
import { isTooSoon, localTime } from "./Schedule.ts"
import { keyOf, list, remove } from "./StoredDrafts.ts"
import { partsOf } from "./ThreadParts.ts"

interface RowProps {
  readonly title: ReactNode
  readonly audience: ReactNode
  readonly problem?: string | undefined
  readonly text: string
  readonly pictures: ReadonlyArray<{ readonly id: string; readonly url: string }>
  readonly children: ReactNode
}

const Row = ({ audience, children, pictures, problem, text, title }: RowProps): ReactNode => {
  const words = useWords().write
  return (
    <li className="draft-row">
      <h3 className="quiet">{title}</h3>
      {problem !== undefined && <p className="field-error">{problem}</p>}
      {audience}
      <p className="post-text folded" dir={directionOf(text)}>
        {text.trim() === "" ? <span className="quiet">{words.empty}</span> : text}
      </p>
      {pictures.length > 0 && (
        <p className="draft-row-pictures">{pictures.map(({ id, url }) => <DraftImage key={id} id={id} url={url} />)}</p>
      )}
      <p className="draft-row-buttons">{children}</p>
    </li>
  )
}

/** Drafts of messages have the target `to=` with the names of their recipients. */
const addressOf = (target: string): string => {
  if (target.startsWith("to=")) return `/conversations/@${target.slice("to=".length)}`
  return target === "" ? "/write" : `/write?${target}`
}

const SavedDrafts = ({ me }: { readonly me: SignedIn }): ReactNode => {
  const words = useWords().write
  const texts = useTexts("drafts", draftTexts)
  const [drafts, setDrafts] = useState(() => list(localStorage, me.id))
  const discard = (target: string): void =>
    ask({ text: texts.discardQuestion, yes: words.delete, no: words.keep }, () => {
      remove(localStorage, keyOf(me.id, target))
      setDrafts(list(localStorage, me.id))
    })
  return (
    <section>
      <h2 className="section-title">{words.drafts}</h2>
      {drafts.length === 0 && (
        <Empty title={texts.draftsEmpty}>
          <p>{texts.draftsEmptyHint}</p>
          <NextStep to="write" />
        </Empty>
      )}
      <ul>
        {drafts.map(({ at, draft, target }) => (
          <Row
            key={target}
            title={<Time at={new Date(at).toISOString()} />}
            audience={<DraftAudience draft={draft} target={target} />}
            text={partsOf(draft).map(({ text }) => text).join("\n\n")}
            pictures={partsOf(draft).flatMap(({ pictures }) => pictures)}
          >
            <a className="button" href={addressOf(target)}>{words.continue}</a>
            <button type="button" className="button button-danger" onClick={() => discard(target)}>
              {words.delete}
            </button>
          </Row>
        ))}
      </ul>
    </section>
  )
}

const TimeForm = ({ onDone, post }: { readonly post: ScheduledPost; readonly onDone: () => void }): ReactNode => {
  const words = useWords()
  const api = useApi()
  const now = useNow()
  const [time, setTime] = useState(() => localTime(Date.parse(post.scheduled_at)))
  const save = (): void => {
    api.v1.scheduledStatuses.$select(post.id).update({ scheduledAt: new Date(time).toISOString() }).then(
      onDone,
      (error: unknown) => say(explainFailure(error, words))
    )
  }
  return (
    <>
      <input
        type="datetime-local"
        className="input"
        aria-label={words.write.time}
        value={time}
        min={localTime(now)}
        onChange={(event) => setTime(event.target.value)}
      />
      <button type="button" className="button button-main" disabled={isTooSoon(time, now)} onClick={save}>
        {words.write.save}
      </button>
    </>
  )
}

const ScheduledRow = ({ post }: { readonly post: ScheduledPost }): ReactNode => {
  const locale = useLocale()
  const { code, words: { write: words } } = locale
  const texts = useTexts("drafts", draftTexts)
  const api = useApi()
  const [isOpen, setOpen] = useState(false)
  const reasons = notifiedOf(locale.words).failure
  const { failure, id, media_attachments: media, params, scheduled_at: at } = post
  const target = new URLSearchParams({
    ...(params.in_reply_to_id === null ? {} : { reply: params.in_reply_to_id }),
    scheduled: id
  })
  const cancel = (): void =>
    ask({ text: texts.cancelQuestion, yes: words.delete, no: words.keep }, () => {
      api.v1.scheduledStatuses.$select(id).remove({ deleteMedia: true }).catch(
        (error: unknown) => say(explainFailure(error, locale.words))
      )
    })
  return (
    <Row
      title={<time dateTime={at}>{Times.full(Date.parse(at), code)}</time>}
      audience={<DraftAudience draft={{ ...empty, group: params.group_id, visibility: visibilityOf(params) }} />}
      problem={failure && `${reasons[failure.code]} ${reasons.kept}`}
      text={params.spoiler_text || params.text}
      pictures={media.map((one) => ({ id: one.id, url: one.preview_url }))}
    >
      {isOpen
        ? <TimeForm post={post} onDone={() => setOpen(false)} />
        : (
          <>
            <a className="button" href={`/write?${target}`}>{words.edit}</a>
            <button type="button" className="button" onClick={() => setOpen(true)}>{texts.changeTime}</button>
            <button type="button" className="button button-danger" onClick={cancel}>{words.delete}</button>
          </>
        )}
    </Row>
  )
}

const Scheduled = ({ me }: { readonly me: SignedIn }): ReactNode => {
  const words = useWords().write
  const texts = useTexts("drafts", draftTexts)
  const query = scheduledQuery(me.token)
  const { data, isError, refetch } = useQuery(query)
  return (
    <section>
      <h2 className="section-title">{words.scheduled}</h2>
      {data === undefined && (isError ? <Failed onRetry={() => void refetch()} /> : <Loading />)}
      {data?.length === 0 && (
        <Empty title={texts.scheduledEmpty}>
          <p>{texts.scheduledEmptyHint}</p>
          <NextStep to="write" />
        </Empty>
      )}
      <ul>
        {data?.map((post) => <ScheduledRow key={post.id} post={post} />)}
      </ul>
    </section>
  )
}

export default function DraftsPage(): ReactNode {
  const texts = useTexts("drafts", draftTexts)
  const me = useMe()
  return (
    <>
      <PageHeader title={texts.draftsTitle} hasBack />
      {me !== undefined && (
        <>
          <Scheduled me={me} />
          <SavedDrafts me={me} />
        </>
      )}
    </>
  )
}
