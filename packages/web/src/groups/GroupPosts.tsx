/** The posts of a group that the viewer may read, with a box to write in for its members. */
import { useQueryClient } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useEffect, useEffectEvent } from "react"
import { useAdmin } from "../api/Admin.ts"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isNewer } from "../api/Ids.ts"
import type { TimelineName } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { BrokenIfOnline, Guard } from "../parts/Late.tsx"
import { Empty } from "../parts/States.tsx"
import { watchGroup } from "../streaming/Stream.ts"
import { catchUp } from "../timelines/CatchUp.ts"
import { KindContext } from "../timelines/Kind.ts"
import { useShowWaiting } from "../timelines/NewPosts.tsx"
import { Timeline, useTimeline } from "../timelines/Timeline.tsx"
import { addWaiting } from "../timelines/Waiting.ts"
import { useWords } from "../words/Words.ts"
import { type Group, isMember, mayStartThreads, moderates, pathOfGroup } from "./Group.ts"
import { OrdinaryPins } from "./important/OrdinaryPins.tsx"
import { groupQuery, myGroupsQuery } from "./Queries.ts"
import { useGroupTexts } from "./Texts.ts"
import { groupsRoute } from "./useChange.ts"

const WriteBox = lazy(() => import("../write/WriteBox.tsx"))

const useLivePosts = (id: string, name: TimelineName): void => {
  const api = useApi()
  const queries = useQueryClient()
  const onPost = useEffectEvent((post: Post) => addWaiting(queries, name, [post]))
  const onOpen = useEffectEvent(() => void catchUp(api, queries, name))
  const onRefused = useEffectEvent(() => void queries.invalidateQueries({ queryKey: groupQuery(api, id).queryKey }))
  useEffect(
    () => watchGroup({ id, onPost: (post) => onPost(post), onOpen: () => onOpen(), onRefused: () => onRefused() }),
    [id]
  )
}

/** Marks the posts up to the newest one in the timeline as read. Those that wait above it stay unread. */
const useMarkRead = (group: Group, newest: string | undefined): void => {
  const call = useAdmin()
  const api = useApi()
  const queries = useQueryClient()
  const isUnread = isMember(group) && newest !== undefined && isNewer(newest, group.membership?.lastReadId ?? "0")
  const mark = useEffectEvent(async (lastReadId: string) => {
    await call("POST", `${groupsRoute}/${group.id}/read`, { lastReadId })
    await queries.invalidateQueries({ queryKey: myGroupsQuery(api).queryKey })
  })
  useEffect(() => {
    // After a failure the posts count as unread until the next visit.
    if (isUnread) mark(newest).catch(() => {})
  }, [isUnread, newest])
}

export const GroupPosts = ({ group }: { readonly group: Group }): ReactNode => {
  const texts = useGroupTexts()
  const me = useMe()
  const { onlyModerators } = useWords().replyRules
  const { name, posts } = useTimeline({ kind: "group", id: group.id })
  const show = useShowWaiting(name)
  useLivePosts(group.id, name)
  useMarkRead(group, posts[0]?.id)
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
      <Timeline name={name} empty={empty} />
    </>
  )
}
