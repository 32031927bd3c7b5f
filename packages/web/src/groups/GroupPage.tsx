/** A group, with its posts or its members. */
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
import { useWords } from "../words/Words.ts"
import { type Group, isMember, mayRead, moderates, pathOfGroup } from "./Group.ts"
import { GroupCard } from "./GroupCard.tsx"
import { GroupPosts } from "./GroupPosts.tsx"
import { Members } from "./Members.tsx"
import { useGroupTexts } from "./Texts.ts"
import { WithGroup } from "./WithGroup.tsx"

const Waiting = lazy(() => import("./manage/Waiting.tsx"))

const Content = ({ group, showsMembers }: { readonly group: Group; readonly showsMembers: boolean }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const path = pathOfGroup(group)
  const { data: relation } = useQuery({
    ...relationshipQuery(useApi(), group.id),
    enabled: group.membership !== null && !isMember(group)
  })
  if (relation?.blocking === true) return <Empty title={words.relations.done.blocked(nameOf(group))} />
  if (!mayRead(group)) {
    return (
      <Empty title={texts.closed}>
        <p>{texts.closedHint}</p>
      </Empty>
    )
  }
  return (
    <>
      {moderates(group) && (
        <Guard failed={null}>
          <Suspense>
            <Waiting group={group} />
          </Suspense>
        </Guard>
      )}
      <nav className="tabs" aria-label={nameOf(group)}>
        <a href={path} aria-current={showsMembers ? undefined : "page"}>{words.posts}</a>
        <a href={`${path}?show=members`} aria-current={showsMembers ? "page" : undefined}>{texts.members}</a>
      </nav>
      {showsMembers
        ? <Members group={group} rank={group.membership?.role ?? "member"} />
        : <GroupPosts group={group} />}
    </>
  )
}

export default function GroupPage({ params, query }: PageProps): ReactNode {
  return (
    <WithGroup name={params["name"]!}>
      {(group) => (
        <>
          <PageHeader title={nameOf(group)} heading={<Name account={group} />} hasBack />
          <GroupCard group={group} />
          <Content group={group} showsMembers={query.get("show") === "members"} />
        </>
      )}
    </WithGroup>
  )
}
