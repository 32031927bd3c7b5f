/** Follows a person, or ends that. Visitors get a link to the log-in page. */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Account } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { relationshipQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { pathOfGroup } from "../groups/Group.ts"
import { logInPath, pathOfAccount } from "../posts/Addresses.ts"
import { useWords } from "../words/Words.ts"
import { useChangeRelation } from "./useRelation.ts"

interface FollowButtonProps {
  readonly account: Account
  /** Whether following is the main action of the page. In a list of people, it is not. */
  readonly isMain?: boolean
}

const Known = ({ account, isMain = false }: FollowButtonProps): ReactNode => {
  const words = useWords()
  const { data: relationship } = useQuery(relationshipQuery(useApi(), account.id))
  const change = useChangeRelation(account)
  if (relationship === undefined) return <span className="button placeholder" />
  if (relationship.blocking) {
    return (
      <button
        type="button"
        className="button button-danger"
        onClick={() => change({ blocking: false }, (target) => target.unblock())}
      >
        {words.relations.unblockNow}
      </button>
    )
  }
  const isOn = relationship.following || relationship.requested
  const toggle = (): void =>
    isOn
      ? change({ following: false, requested: false }, (target) => target.unfollow())
      : change({ following: !account.locked, requested: account.locked }, (target) => target.follow())
  const label = relationship.requested ? words.requested : relationship.following ? words.following : words.follow
  const look = isOn ? "button" : isMain ? "button button-main" : "button button-accent"
  return <button type="button" className={look} aria-pressed={isOn} onClick={toggle}>{label}</button>
}

export const FollowButton = ({ account, isMain = false }: FollowButtonProps): ReactNode => {
  const words = useWords()
  const me = useMe()
  if (me?.id === account.id) return null
  if (account.group) return <a className="button" href={pathOfGroup(account)}>{words.group.open}</a>
  return me === undefined
    ? <a className="button" href={logInPath(pathOfAccount(account))}>{words.follow}</a>
    : <Known account={account} isMain={isMain} />
}
