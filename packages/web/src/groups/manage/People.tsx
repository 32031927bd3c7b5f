/** The people who ask to join a group, are invited to it, or are banned from it. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useDeferredValue, useState } from "react"
import { PersonRow } from "../../accounts/PersonRow.tsx"
import type { Account } from "../../api/Api.ts"
import { useApi } from "../../api/ApiContext.ts"
import { findPeopleQuery } from "../../api/PeopleQueries.ts"
import { useMe } from "../../auth/Accounts.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { PagedList } from "../../parts/LongList.tsx"
import { say } from "../../parts/Messages.tsx"
import { Empty } from "../../parts/States.tsx"
import { nameOf } from "../../posts/Addresses.ts"
import { useWords } from "../../words/Words.ts"
import type { Group } from "../Group.ts"
import { SearchField } from "../SearchField.tsx"
import { useGroupTexts } from "../Texts.ts"
import { useChange } from "../useChange.ts"
import { useAskBeforeRoleEnds } from "./useJoinLink.ts"
import { type PeopleList, useList } from "./useList.ts"

interface PeopleProps {
  readonly group: Group
  readonly list: PeopleList
}

const button = (label: string, act: () => unknown, className = "button"): ReactNode => (
  <button type="button" className={className} onClick={act}>{label}</button>
)

interface FoundProps extends PeopleProps {
  readonly list: Exclude<PeopleList, "requests">
  readonly text: string
  readonly onAdded: () => void
}

/** Search results, each with a button that adds the person to the list. */
const Found = ({ group, list, onAdded, text }: FoundProps): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const me = useMe()!
  const change = useChange(group)
  const query = useQuery(findPeopleQuery(useApi(), useDeferredValue(text)))
  const askBeforeRoleEnds = useAskBeforeRoleEnds(group)
  const add = async (person: Account): Promise<void> => {
    if (!await change("POST", `/${list}`, { accountId: person.id })) return
    if (list === "invitations") say(texts.invited(nameOf(person)))
    onAdded()
  }
  const ban = (person: Account): void =>
    askBeforeRoleEnds(
      { person: person.id, question: texts.banQuestion(nameOf(person)), yes: texts.ban },
      () => void add(person)
    )
  const rowsOf = (found: ReadonlyArray<Account>): ReactNode => {
    const people = found.filter((one) => !one.group && one.id !== me.id)
    return people.length === 0 ?
      <Empty title={words.nothingFound(text)} /> :
      people.map((person) => (
        <PersonRow key={person.id} account={person}>
          {list === "bans"
            ? button(texts.ban, () => ban(person), "button button-danger")
            : button(texts.invite, () => add(person), "button button-accent")}
        </PersonRow>
      ))
  }
  return <Loaded query={query}>{rowsOf}</Loaded>
}

export const People = ({ group, list }: PeopleProps): ReactNode => {
  const texts = useGroupTexts()
  const change = useChange(group)
  const query = useList(group, list)
  const [text, setText] = useState("")
  const buttonsOf = ({ id }: Account): ReactNode =>
    list === "requests"
      ? (
        <span className="group-buttons">
          {button(texts.reject, () => change("POST", `/requests/${id}/reject`))}
          {button(texts.admit, () => change("POST", `/requests/${id}/admit`), "button button-accent")}
        </span>
      )
      : button(list === "bans" ? texts.unban : texts.uninvite, () => change("DELETE", `/${list}/${id}`))
  return (
    <>
      {list !== "requests" && <SearchField label={texts.find[list]} value={text} onChange={setText} />}
      {list !== "requests" && text.trim() !== "" ?
        <Found group={group} list={list} text={text.trim()} onAdded={() => setText("")} /> :
        (
          <PagedList query={query} empty={<Empty title={texts.empty[list]} />}>
            {(person) => <PersonRow key={person.id} account={person}>{buttonsOf(person)}</PersonRow>}
          </PagedList>
        )}
    </>
  )
}
