/** Chooses who gets a message, and then opens the chat with them. */
import { Name } from "../community/CustomEmoji.tsx"
import "../styles/chat.css"
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import { type ReactNode, useDeferredValue, useEffect, useRef, useState } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { findPeopleQuery } from "../api/PeopleQueries.ts"
import { useMe } from "../auth/Accounts.ts"
import { navigate } from "../navigation/History.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { Icon } from "../parts/Icon.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { peopleQuery } from "../relations/PeopleLists.ts"
import { useWords } from "../words/Words.ts"
import { pathOfChat, peopleMax } from "./Chats.ts"
import { conversationsOf } from "./Texts.ts"

interface CandidatesProps {
  readonly text: string
  readonly chosen: ReadonlyArray<Account>
  readonly onChoose: (account: Account) => void
}

/** The people that match the text. Without one, those whom the viewer follows. */
const Candidates = ({ chosen, onChoose, text }: CandidatesProps): ReactNode => {
  const words = useWords()
  const api = useApi()
  const me = useMe()!
  const found = useQuery(findPeopleQuery(api, text))
  const followed = useInfiniteQuery(peopleQuery(api, { kind: "following", id: me.id }))
  if (text !== "" && found.isError) return <Failed onRetry={() => void found.refetch()} />
  const all = ((text === "" ? followed.data?.pages[0]?.items : found.data) ?? []).filter(({ group }) => !group)
  const offered = all.filter(({ id }) => id !== me.id && !chosen.some((one) => one.id === id))
  if (offered.length === 0 && text !== "") return found.isFetching ? null : <Empty title={words.nothingFound(text)} />
  if (offered.length === 0 && chosen.length === 0) return <div className="state">{conversationsOf(words).nobody}</div>
  return offered.map((account) => (
    <button key={account.id} type="button" className="person candidate" onClick={() => onChoose(account)}>
      <Avatar account={account} />
      <span className="person-name">
        <bdi className="name">
          <Name account={account} />
        </bdi>
        <span className="handle">@{account.acct}</span>
      </span>
    </button>
  ))
}

export default function NewMessagePage(): ReactNode {
  const words = useWords()
  const texts = conversationsOf(words)
  const [chosen, setChosen] = useState<ReadonlyArray<Account>>([])
  const [text, setText] = useState("")
  const asked = useDeferredValue(text.trim())
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => field.current!.focus(), [])
  const change = (people: ReadonlyArray<Account>): void => {
    setChosen(people)
    setText("")
    field.current!.focus()
  }
  const open = (): void => navigate(pathOfChat(chosen), { replace: true })
  return (
    <>
      <PageHeader title={texts.write} hasBack>
        <button type="button" className="button button-main" disabled={chosen.length === 0} onClick={open}>
          {words.next}
        </button>
      </PageHeader>
      <search className="recipients">
        <label htmlFor="recipient" className="name">{texts.to}</label>
        {chosen.map((account) => (
          <button
            key={account.id}
            type="button"
            className="recipient"
            aria-label={texts.takeOut(nameOf(account))}
            onClick={() => change(chosen.filter((one) => one !== account))}
          >
            <Avatar account={account} size={24} />
            <bdi>
              <Name account={account} />
            </bdi>
            <Icon name="x" />
          </button>
        ))}
        <input
          ref={field}
          id="recipient"
          type="search"
          className="input"
          value={text}
          placeholder={texts.find}
          autoComplete="off"
          autoCapitalize="none"
          onChange={(event) => setText(event.target.value)}
        />
      </search>
      {chosen.length < peopleMax
        ? <Candidates text={asked} chosen={chosen} onChoose={(account) => change([...chosen, account])} />
        : <div className="state">{texts.full(peopleMax)}</div>}
    </>
  )
}
