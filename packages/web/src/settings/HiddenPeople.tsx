/** People whom the viewer muted or blocked, with a way to end it. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { PersonRow } from "../accounts/PersonRow.tsx"
import type { Account, Entity } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { relationshipQuery } from "../api/Queries.ts"
import { PagedList } from "../parts/LongList.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { Empty } from "../parts/States.tsx"
import { peopleQuery } from "../relations/PeopleLists.ts"
import { useChangeRelation } from "../relations/useRelation.ts"
import * as Times from "../words/Times.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { preferencesOf } from "./Texts.ts"

type Kind = "blocks" | "mutes"

const Row = ({ account, kind }: { readonly account: Account; readonly kind: Kind }): ReactNode => {
  const { code, words } = useLocale()
  const { relations } = words
  const { data: relation } = useQuery(relationshipQuery(useApi(), account.id))
  const change = useChangeRelation(account)
  const until = (account as Partial<Entity<"MutedAccount">>).muteExpiresAt
  // Somebody who is let out by mistake can be put back, so the row stays.
  const isOn = relation === undefined || (kind === "mutes" ? relation.muting : relation.blocking)
  const toggle = (): void =>
    kind === "mutes"
      ? change({ muting: !isOn }, (target) => isOn ? target.unmute() : target.mute())
      : change({ blocking: !isOn }, (target) => isOn ? target.unblock() : target.block())
  const label = kind === "mutes"
    ? (isOn ? relations.unmuteNow : relations.muteNow)
    : (isOn ? relations.unblockNow : relations.blockNow)
  return (
    <PersonRow
      account={account}
      {...(isOn && until ? { reason: relations.mutedUntil(Times.full(Date.parse(until), code)) } : {})}
    >
      <button type="button" className="button" onClick={toggle}>{label}</button>
    </PersonRow>
  )
}

export const HiddenPeople = ({ kind }: { readonly kind: Kind }): ReactNode => {
  const preferences = preferencesOf(useWords())
  const texts = preferences[kind]
  const query = useInfiniteQuery(peopleQuery(useApi(), { kind }))
  return (
    <PagedList
      query={query}
      empty={
        <Empty title={texts.empty}>
          <p>{texts.emptyHint}</p>
          <NextStep to="home" />
        </Empty>
      }
    >
      {(account) => <Row key={account.id} account={account} kind={kind} />}
    </PagedList>
  )
}
