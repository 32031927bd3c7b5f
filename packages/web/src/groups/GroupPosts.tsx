/** The posts of a group that the viewer may read, with a box to write in for its members. */
import { useQueryClient } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useEffect, useEffectEvent, useRef } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import type { LiveEvent } from "../api/Causes.ts"
import { only } from "../api/Changes.ts"
import { isNewer } from "../api/Ids.ts"
import type { TimelineName } from "../api/Queries.ts"
import { markStale } from "../api/Staleness.ts"
import { useMe } from "../auth/Accounts.ts"
import { BrokenIfOnline, Guard } from "../parts/Late.tsx"
import { Empty } from "../parts/States.tsx"
import { watchGroup } from "../streaming/Stream.ts"
import { catchUp } from "../timelines/CatchUp.ts"
import { KindContext } from "../timelines/Kind.ts"
import { useShowWaiting } from "../timelines/NewPosts.tsx"
import { Timeline, useTimeline } from "../timelines/Timeline.tsx"
import { addWaiting, useWaiting } from "../timelines/Waiting.ts"
import { useWords } from "../words/Words.ts"
import { type Group, isMember, mayStartThreads, moderates, pathOfGroup } from "./Group.ts"
import { useIdsOnTop } from "./important/OnTop.ts"
import { OrdinaryPins } from "./important/OrdinaryPins.tsx"
import { useGroupTexts } from "./Texts.ts"
import { addToThreads, reloadThread, removeFromThreads, type Threads } from "./threads/Threads.ts"
import { ThreadView, useThreads } from "./threads/ThreadView.tsx"
import { groupsRoute } from "./useChange.ts"

const WriteBox = lazy(() => import("../write/WriteBox.tsx"))

const useLivePosts = (id: string, name: TimelineName, withReplies: boolean): void => {
  const api = useApi()
  const queries = useQueryClient()
  const onPost = useEffectEvent((post: Post) =>
    !withReplies && post.inReplyToId ? addToThreads(queries, post) : addWaiting(queries, name, [post])
  )
  const onChange = useEffectEvent((event: LiveEvent) => {
    if (event.event === "delete") removeFromThreads(queries, event.payload)
    else if (event.event === "status.update") reloadThread(api, queries, event.payload)
  })
  const onOpen = useEffectEvent(() => void catchUp(api, queries, name))
  const onRefused = useEffectEvent(() => markStale(queries, only(["groups"]), true))
  useEffect(
    () =>
      watchGroup({
        id,
        onPost: (post) => onPost(post),
        onChange: (event) => onChange(event),
        onOpen: () => onOpen(),
        onRefused: () => onRefused()
      }),
    [id]
  )
}

const newestOf = (ids: ReadonlyArray<string>): string => ids.reduce((a, b) => isNewer(b, a) ? b : a, "0")

/**
 * Marks the group as read, also the replies that the page only counts. The posts that wait above the timeline stay
 * unread. Replies that arrive meanwhile are marked with the group's next reload, or on leaving, to save requests.
 */
const useMarkRead = (group: Group, name: TimelineName, top: string | undefined, threads: Threads): void => {
  const call = useAdmin()
  const waiting = useWaiting(name).items.at(-1)?.id
  const { lastReadId: known, lastStatusId } = group.membership ?? {}
  const marked = useRef("0")
  const mark = useEffectEvent(async (seen: ReadonlyArray<string>) => {
    if (!isMember(group) || top === undefined) return
    const ids = [top, ...seen, ...Object.values(threads.summaries).map((one) => newestOf(one.ids))]
    const lastReadId = newestOf(ids.filter((id) => waiting === undefined || isNewer(waiting, id)))
    if (!isNewer(lastReadId, newestOf([known ?? "0", marked.current]))) return
    marked.current = lastReadId
    await call("POST", `${groupsRoute}/${group.id}/read`, { lastReadId })
  })
  // After a failure the posts count as unread until the next visit.
  useEffect(() => void mark([top ?? "0", lastStatusId ?? "0"]).catch(() => {}), [top, lastStatusId])
  useEffect(() => () => void mark([]).catch(() => {}), [])
}

interface GroupPostsProps {
  readonly group: Group
  /** Lists all posts in the order of time, instead of threads. */
  readonly withReplies: boolean
}

export const GroupPosts = ({ group, withReplies }: GroupPostsProps): ReactNode => {
  const texts = useGroupTexts()
  const me = useMe()
  const { onlyModerators } = useWords().replyRules
  const { name, posts } = useTimeline({ kind: "group", id: group.id, ...!withReplies && { asThreads: true } })
  const threads = useThreads(name)
  const onTop = useIdsOnTop(group, !withReplies)
  const show = useShowWaiting(name)
  useLivePosts(group.id, name, withReplies)
  useMarkRead(group, name, posts[0]?.id, threads)
  const empty = (
    <Empty title={texts.noPosts}>
      {moderates(group) && (
        <a className="button" href={`${pathOfGroup(group)}/manage?show=invitations`}>{texts.invitePeople}</a>
      )}
    </Empty>
  )
  return (
    <>
      {isMember(group) && !mayStartThreads(group) && <p className="thread-gap">{onlyModerators}</p>}
      {me !== undefined && isMember(group) && mayStartThreads(group) && (
        <div className="home-box">
          <Guard failed={<BrokenIfOnline />}>
            <Suspense>
              <WriteBox me={me} group={group.id} onSent={show} />
            </Suspense>
          </Guard>
        </div>
      )}
      <KindContext value="group">
        <OrdinaryPins group={group} />
      </KindContext>
      <Timeline
        name={name}
        except={onTop}
        empty={empty}
        render={withReplies ? undefined : (post) => <ThreadView post={post} threads={threads} except={onTop} />}
      />
    </>
  )
}
