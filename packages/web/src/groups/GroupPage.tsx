/** A group, with its posts, its members, or the search in it. */
import "../styles/groups.css"
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense } from "react"
import { useApi } from "../api/ApiContext.ts"
import { relationshipQuery } from "../api/Queries.ts"
import { Name } from "../community/CustomEmoji.tsx"
import type { PageProps } from "../navigation/Page.ts"
import { Guard } from "../parts/Late.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { GroupSearch } from "../search/GroupSearch.tsx"
import { useWords } from "../words/Words.ts"
import { type Group, isMember, mayRead, moderates, pathOfGroup } from "./Group.ts"
import { GroupCard } from "./GroupCard.tsx"
import { GroupPosts } from "./GroupPosts.tsx"
import { ImportantPosts } from "./important/ImportantPosts.tsx"
import { Members } from "./Members.tsx"
import { useGroupTexts } from "./Texts.ts"
import { WithGroup } from "./WithGroup.tsx"

const OwnPosts = lazy(() => import("./former/OwnPosts.tsx"))
const Waiting = lazy(() => import("./manage/Waiting.tsx"))

/** Only people who are logged in can search posts. */
const tabsOf = ({ membership }: Group): ReadonlyArray<"members" | "posts" | "replies" | "search"> =>
  membership === null ? ["posts", "replies", "members"] : ["posts", "replies", "members", "search"]

const tabOf = (group: Group, query: URLSearchParams) =>
  tabsOf(group).find((one) => one === query.get("show")) ?? "posts"

const Content = ({ group, query }: { readonly group: Group; readonly query: URLSearchParams }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const path = pathOfGroup(group)
  const { data: relation } = useQuery({
    ...relationshipQuery(useApi(), group.id),
    enabled: group.membership !== null && !isMember(group)
  })
  if (relation?.blocking === true || !mayRead(group)) {
    return (
      <>
        {relation?.blocking === true ?
          <Empty title={words.relations.done.blocked(nameOf(group))} /> :
          (
            <Empty title={texts.closed}>
              <p>{texts.closedHint}</p>
            </Empty>
          )}
        {group.membership !== null && !mayRead(group) && (
          <Guard failed={null}>
            <Suspense>
              <OwnPosts group={group} />
            </Suspense>
          </Guard>
        )}
      </>
    )
  }
  const tab = tabOf(group, query)
  const labels = { posts: words.posts, replies: words.postsAndReplies, members: texts.members, search: words.search }
  return (
    <>
      {moderates(group) && (
        <Guard failed={null}>
          <Suspense>
            <Waiting group={group} />
          </Suspense>
        </Guard>
      )}
      {tab === "posts" && <ImportantPosts group={group} />}
      <nav className="tabs" aria-label={nameOf(group)}>
        {tabsOf(group).map((one) => (
          <a
            key={one}
            href={one === "posts" ? path : `${path}?show=${one}`}
            aria-current={one === tab ? "page" : undefined}
          >
            {labels[one]}
          </a>
        ))}
      </nav>
      {(tab === "posts" || tab === "replies") && <GroupPosts key={tab} group={group} withReplies={tab === "replies"} />}
      {tab === "members" && <Members group={group} rank={group.membership?.role ?? "member"} />}
      {tab === "search" && <GroupSearch group={group} text={(query.get("q") ?? "").trim()} />}
    </>
  )
}

export default function GroupPage({ params, query }: PageProps): ReactNode {
  return (
    <WithGroup name={params["name"]!}>
      {(group) => (
        <>
          <PageHeader title={nameOf(group)} heading={<Name account={group} />} hasBack />
          {/* On a phone, the card would push the results out of view. */}
          {!(mayRead(group) && tabOf(group, query) === "search") && <GroupCard group={group} />}
          <Content group={group} query={query} />
        </>
      )}
    </WithGroup>
  )
}
