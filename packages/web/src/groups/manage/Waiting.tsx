/** Tells a moderator, on the group's page, that requests or reports wait for them. */
import type { ReactNode } from "react"
import { Icon } from "../../parts/Icon.tsx"
import { type Group, pathOfGroup } from "../Group.ts"
import { useGroupTexts } from "../Texts.ts"
import { useList } from "./useList.ts"

const Line = ({ group, list }: { readonly group: Group; readonly list: "reports" | "requests" }): ReactNode => {
  const texts = useGroupTexts()
  return Boolean(useList(group, list).data?.pages[0]?.items.length) && (
    <a className="line-link" href={`${pathOfGroup(group)}/manage?show=${list}`}>
      <Icon name={list === "reports" ? "flag" : "userPlus"} />
      <bdi>{list === "reports" ? texts.reportsWaiting : texts.requestsWaiting}</bdi>
      <Icon name="caretRight" />
    </a>
  )
}

export default function Waiting({ group }: { readonly group: Group }): ReactNode {
  return (
    <>
      <Line group={group} list="requests" />
      <Line group={group} list="reports" />
    </>
  )
}
