/** The menu of a group's page. */
import { useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useAccountItems } from "../accounts/AccountActions.tsx"
import { removeWhere } from "../api/Cache.ts"
import { home } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import Menu from "../parts/Menu.tsx"
import type { MenuFrame, MenuItem } from "../parts/MenuItem.ts"
import { say } from "../parts/Messages.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { type Group, groupOf, isMember, moderates, pathOfGroup } from "./Group.ts"
import { useAskBeforeRoleEnds } from "./manage/useJoinLink.ts"
import { useGroupTexts } from "./Texts.ts"
import { useChange } from "./useChange.ts"

/** These items of a person's menu are about following, which a group's page does in its own words. */
const notForGroups: ReadonlySet<string> = new Set(["notify", "reposts", "feature", "note"])

export default function GroupMenu({ group, ...frame }: MenuFrame & { readonly group: Group }): ReactNode {
  const words = useWords()
  const texts = useGroupTexts()
  const queries = useQueryClient()
  const change = useChange(group)
  const askBeforeRoleEnds = useAskBeforeRoleEnds(group)
  const me = useMe()
  const person = moderates(group) ? me?.id : undefined
  // Blocking a group leaves it.
  const warned = (item: MenuItem): MenuItem =>
    item.id === "block" ? { ...item, run: () => askBeforeRoleEnds({ person, yes: item.label }, item.run!) } : item
  const others = useAccountItems(group).filter(({ id }) => !notForGroups.has(id)).map(warned)
  // The menu opens when it is complete, so that nothing moves below the pointer.
  if (group.membership !== null && others.length === 0) return null
  const copy = async (): Promise<void> => navigator.clipboard.writeText(location.origin + pathOfGroup(group))
  const leave = async (): Promise<void> => {
    if (await change("POST", "/leave")) removeWhere(queries, (post) => groupOf(post)?.id === group.id, home)
  }
  const leaving = { person, question: texts.leaveQuestion(nameOf(group)), yes: texts.leave }
  const items: ReadonlyArray<MenuItem> = [
    {
      id: "copy",
      icon: "link",
      label: words.write.copyLink,
      run: () => void copy().then(() => say(words.write.copied), () => say(words.notDone))
    },
    ...isMember(group)
      ? [{
        id: "leave",
        icon: "signOut" as const,
        label: texts.leave,
        run: () => askBeforeRoleEnds(leaving, () => void leave())
      }]
      : []
  ]
  return <Menu {...frame} items={[...items, ...others]} />
}
