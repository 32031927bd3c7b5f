/** The members of a group. Those who may act on one get a menu. */
import { type GroupRole, outranks, roles } from "@rookery/domain/groups/Groups"
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { ask } from "../parts/Ask.tsx"
import { Icon } from "../parts/Icon.tsx"
import { PagedList } from "../parts/LongList.tsx"
import { Menu, MenuButton } from "../parts/MenuButton.tsx"
import type { MenuItem } from "../parts/MenuItem.ts"
import { Empty } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { membersQuery } from "./DirectoryQueries.ts"
import type { Group, Member } from "./Group.ts"
import { useAskBeforeRoleEnds } from "./manage/useJoinLink.ts"
import { useGroupTexts } from "./Texts.ts"
import { useChange } from "./useChange.ts"

interface MembersProps {
  readonly group: Group
  /** What the viewer may do. The server's staff stands above the owners. */
  readonly rank: GroupRole | "staff"
}

const Row = ({ group, member, rank }: MembersProps & { readonly member: Member }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const change = useChange(group)
  const { groupRole, id } = member
  const name = nameOf(member)
  const isMe = useMe()?.id === id
  const askBeforeRoleEnds = useAskBeforeRoleEnds(group)
  const person = groupRole === "member" ? undefined : id
  const asking = (question: string, yes: string, act: () => unknown) => (): void =>
    askBeforeRoleEnds({ person, question, yes }, act)
  const appointItem = (role: GroupRole): MenuItem => {
    const label = texts.appoint[role]
    const run = (): void => void change("PUT", `/members/${id}`, { role })
    const icon = role === "member" ? "user" : "shield"
    const runs = {
      owner: () => ask({ text: texts.ownerQuestion(name), yes: label, no: words.cancel }, run),
      moderator: run,
      member: () => askBeforeRoleEnds({ person, yes: label }, run)
    }
    return { id: role, icon, label, run: runs[role] }
  }
  const remove = asking(texts.removeQuestion(name), texts.remove, () => change("DELETE", `/members/${id}`))
  const ban = asking(texts.banQuestion(name), texts.ban, () => change("POST", "/bans", { accountId: id }))
  const removals: ReadonlyArray<MenuItem> = [
    { id: "remove", icon: "minus", label: texts.remove, isDangerous: true, run: remove },
    { id: "ban", icon: "prohibit", label: texts.ban, isDangerous: true, run: ban }
  ]
  const items = [
    ...rank === "owner" || rank === "staff" ? roles.filter((role) => role !== groupRole).map(appointItem) : [],
    ...!isMe && (rank === "staff" || outranks(rank, groupRole)) ? removals : []
  ]
  return (
    <PersonRow account={member}>
      <span className="group-buttons">
        {groupRole !== "member" && <span className="tag">{texts.roles[groupRole]}</span>}
        {items.length > 0 && (
          <MenuButton label={words.relations.options(name)} renderMenu={(frame) => <Menu {...frame} items={items} />}>
            <Icon name="more" />
          </MenuButton>
        )}
      </span>
    </PersonRow>
  )
}

export const Members = (props: MembersProps): ReactNode => {
  const texts = useGroupTexts()
  const query = useInfiniteQuery(membersQuery(useApi(), props.group.id))
  return (
    <PagedList query={query} empty={<Empty title={texts.memberCount(0)} />}>
      {(member) => <Row key={member.id} {...props} member={member} />}
    </PagedList>
  )
}
