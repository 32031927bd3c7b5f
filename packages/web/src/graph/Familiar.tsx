/** Names people whom the viewer follows, and who follow this person. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { chainQuery, familiarQuery } from "../api/PeopleQueries.ts"
import { useMe } from "../auth/Accounts.ts"
import { Avatar } from "../parts/Avatar.tsx"
import { nameOf, pathOfAccount } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"

/** Most pictures, and most names. The others are counted. */
const facesMax = 3
const namesMax = 2

/** Names the people between the viewer and somebody whom none of their friends follows. */
const Chain = ({ account, me }: { readonly account: Account; readonly me: string }): ReactNode => {
  const words = useWords()
  const { data = [] } = useQuery(chainQuery(useApi(), me, account.id))
  const between = data.slice(1, -1)
  return between.length > 0 && <p className="quiet">{words.relations.connectedThrough(between.map(nameOf))}</p>
}

export const Familiar = ({ account }: { readonly account: Account }): ReactNode => {
  const words = useWords()
  const me = useMe()
  const isOther = me !== undefined && me.id !== account.id
  const { data } = useQuery({ ...familiarQuery(useApi(), account.id), enabled: isOther })
  if (!isOther || data === undefined) return null
  if (data.length === 0) return <Chain account={account} me={me.id} />
  // One more name takes less room than "1 other".
  const named = data.length === namesMax + 1 ? data : data.slice(0, namesMax)
  return (
    <a className="familiar" href={`${pathOfAccount(account)}/followers`}>
      <span className="familiar-faces">
        {data.slice(0, facesMax).map((person) => <Avatar key={person.id} account={person} size={24} />)}
      </span>
      <span>{words.relations.familiar(named.map(nameOf), data.length - named.length)}</span>
    </a>
  )
}
