/** Drafts in this browser, and posts that will appear later. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useState } from "react"
import { useApi } from "../../api/ApiContext.ts"
import { visibilityOf } from "../../audience/Visibility.ts"
import { type SignedIn, useMe } from "../../auth/Accounts.ts"
import { pathOfChat } from "../../conversations/Chats.ts"
import { peopleQuery } from "../../conversations/People.ts"
import * as Uploads from "../../media/Uploads.ts"
import { notifiedOf } from "../../notifications/Texts.ts"
import { ask } from "../../parts/Ask.tsx"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { say } from "../../parts/Messages.tsx"
import { NextStep } from "../../parts/NextStep.tsx"
import { PageHeader } from "../../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../../parts/States.tsx"
import { Time, useNow } from "../../parts/Time.tsx"
import { directionOf } from "../../posts/Direction.ts"
import { KeptForm, Submit } from "../../unsent/KeptForm.tsx"
import { keep } from "../../unsent/Shared.ts"
import { useTexts } from "../../words/Areas.ts"
import { drafts as draftTexts } from "../../words/en/community/drafts.ts"
import * as Times from "../../words/Times.ts"
import { useLocale, useWords } from "../../words/Words.ts"
import { type ScheduledPost, scheduledQuery } from "../Queries.ts"
import { empty } from "./Draft.ts"
import { DraftAudience } from "./DraftAudience.tsx"
import { DraftImage } from "./DraftImage.tsx"
import { isTooSoon, localTime } from "./Schedule.ts"
import { keyOf, list } from "./StoredDrafts.ts"
import { partsOf } from "./ThreadParts.ts"

interface RowProps {
  readonly title: ReactNode
  readonly audience: ReactNode
  readonly note?: string | undefined
  readonly problem?: string | undefined
  readonly text: string
  readonly pictures: ReadonlyArray<{ readonly id: string; readonly url: string }>
  readonly children: ReactNode
}

const Row = ({ audience, children, note, pictures, problem, text, title }: RowProps): ReactNode => {
  const words = useWords().write
  return (
    <li className="draft-row">
      <h3 className="quiet">{title}</h3>
      {problem !== undefined && <p className="field-error">{problem}</p>}
      {note !== undefined && <p className="quiet">{note}</p>}
      {audience}
      <p className="post-text folded" dir={directionOf(text)}>
        {text.trim() === "" ? <span className="quiet">{words.empty}</span> : text}
      </p>
      {pictures.length > 0 && (
        <p className="draft-row-pictures">{pictures.map(({ id, url }) => <DraftImage key={id} id={id} url={url} />)}</p>
      )}
      <div className="draft-row-buttons">{children}</div>
    </li>
  )
}

/** A chat's address has the names that its people have now. */
const ChatLink = ({ ids }: { readonly ids: ReadonlyArray<string> }): ReactNode => {
  const words = useWords().write
  const { data: people, isError, refetch } = useQuery(peopleQuery(useApi(), ids))
  if (people === undefined) return isError && <Failed onRetry={() => void refetch()} />
  // Without one of its people, it would be another chat.
  return people.length === ids.length && <a className="button" href={pathOfChat(people)}>{words.continue}</a>
}

const ContinueLink = ({ target }: { readonly target: string }): ReactNode => {
  const words = useWords().write
  const query = new URLSearchParams(target)
  if (query.has("chat")) return <ChatLink ids={query.get("chat")!.split(",")} />
  // 0.11 stored the draft of a chat under the names of its people.
  const address = query.has("to") ? `/conversations/@${query.get("to")}` : target === "" ? "/write" : `/write?${target}`
  return <a className="button" href={address}>{words.continue}</a>
}

const SavedDrafts = ({ me }: { readonly me: SignedIn }): ReactNode => {
  const words = useWords().write
  const texts = useTexts("drafts", draftTexts)
  const [drafts, setDrafts] = useState(() => list(localStorage, me.id))
  const discard = (target: string): void =>
    ask({ text: texts.discardQuestion, yes: words.delete, no: words.keep }, () => {
      Uploads.removeAll(keyOf(me.id, target))
      keep(keyOf(me.id, target), undefined)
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
        {drafts.map(({ at, draft, target, waiting = [] }) => (
          <Row
            key={target}
            title={<Time at={new Date(at).toISOString()} />}
            audience={<DraftAudience draft={draft} target={target} />}
            text={[...waiting, ...partsOf(draft)].map(({ text }) => text).join("\n\n")}
            pictures={[...waiting, ...partsOf(draft)].flatMap(({ pictures }) => pictures)}
          >
            <ContinueLink target={target} />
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
  const due = localTime(Date.parse(post.scheduled_at))
  const [time, setTime] = useState(due)
  const save = () => api.v1.scheduledStatuses.$select(post.id).update({ scheduledAt: new Date(time).toISOString() })
  return (
    <KeptForm
      name={`scheduled/${post.id}`}
      className="draft-row-buttons"
      save={save}
      onSaved={onDone}
      onCancel={onDone}
    >
      <input
        name="time"
        type="datetime-local"
        className="input"
        aria-label={words.write.time}
        defaultValue={due}
        min={localTime(now)}
        onChange={(event) => setTime(event.target.value)}
      />
      <Submit action={words.write.save} isDisabled={isTooSoon(time, now)} />
    </KeptForm>
  )
}

/** A keyword rule has held the post, and it is not on its way to being published. */
const isHeld = ({ failure, review }: ScheduledPost): boolean =>
  review !== undefined && (review !== "approved" || failure !== undefined)

/** No other time can help. Only an edit mends an attachment or a text, and a reviewed post cannot be edited. */
const hasFailedForGood = ({ failure, review }: ScheduledPost): boolean =>
  failure?.code === "parent_deleted" ||
  (review !== undefined && (failure?.code === "attachment_gone" || failure?.code === "unclear_audience"))

const ScheduledRow = ({ post }: { readonly post: ScheduledPost }): ReactNode => {
  const locale = useLocale()
  const { code, words: { write: words } } = locale
  const texts = useTexts("drafts", draftTexts)
  const api = useApi()
  const now = useNow()
  const [isOpen, setOpen] = useState(false)
  const reasons = notifiedOf(locale.words).failure
  const { failure, id, media_attachments: media, params, review, scheduled_at: at } = post
  const isFinal = hasFailedForGood(post)
  // Unless its author has chosen a later one, the time of a held post is that of the hold or the decision.
  const hasTime = !isHeld(post) || Date.parse(at) > now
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
      title={
        <>
          {hasTime && <time dateTime={at}>{Times.full(Date.parse(at), code)}</time>}{" "}
          {review && <span className="tag">{texts.review[failure ? "failed" : review]}</span>}
        </>
      }
      audience={!isHeld(post) && (
        <DraftAudience draft={{ ...empty, group: params.group_id, visibility: visibilityOf(params) }} />
      )}
      note={review && review !== "approved" ? texts.reviewHint[review] : undefined}
      problem={failure && `${reasons[failure.code]} ${isFinal ? texts.reviewHint.rejected : reasons.kept}`}
      text={params.spoiler_text || params.text}
      pictures={media.map((one) => ({ id: one.id, url: one.preview_url }))}
    >
      {isOpen
        ? <TimeForm post={post} onDone={() => setOpen(false)} />
        : (
          <>
            {review === undefined && <a className="button" href={`/write?${target}`}>{words.edit}</a>}
            {(review === undefined || review === "approved") && !isFinal && (
              <button type="button" className="button" onClick={() => setOpen(true)}>{texts.changeTime}</button>
            )}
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
  const held = data?.filter(isHeld) ?? []
  const scheduled = data?.filter((post) => !isHeld(post))
  return (
    <>
      {held.length > 0 && (
        <section>
          <h2 className="section-title">{texts.heldTitle}</h2>
          <ul>{held.map((post) => <ScheduledRow key={post.id} post={post} />)}</ul>
        </section>
      )}
      <section>
        <h2 className="section-title">{words.scheduled}</h2>
        {data === undefined && (isError ? <Failed onRetry={() => void refetch()} /> : <Loading />)}
        {scheduled?.length === 0 && (
          <Empty title={texts.scheduledEmpty}>
            <p>{texts.scheduledEmptyHint}</p>
            <NextStep to="write" />
          </Empty>
        )}
        <ul>
          {scheduled?.map((post) => <ScheduledRow key={post.id} post={post} />)}
        </ul>
      </section>
    </>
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
