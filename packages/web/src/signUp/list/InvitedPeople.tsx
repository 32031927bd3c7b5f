/** The personal invitations that exist, with who has come. */
import { useInfiniteQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { listQuery, useAdmin } from "../../api/Admin.ts"
import { PagedList } from "../../parts/LongList.tsx"
import { Empty } from "../../parts/States.tsx"
import * as Times from "../../words/Times.ts"
import { useLocale } from "../../words/Words.ts"
import { LinkButtons } from "../LinkButtons.tsx"
import { Entry, useChange } from "../Parts.tsx"
import { useSignUpTexts } from "../Texts.ts"
import { path, type PersonalInvitation } from "./Report.ts"

const Invited = (invitation: PersonalInvitation): ReactNode => {
  const { acceptedBy, email, expiresAt, groupIds, id, name, state, undelivered, url } = invitation
  const { code } = useLocale()
  const { invitations: texts, list, until } = useSignUpTexts()
  const change = useChange()
  const states = { ...texts.states, used_up: list.accepted, valid: until(Times.full(Date.parse(expiresAt), code)) }
  const outcome = acceptedBy && (acceptedBy.otherAddress ? list.usedBy : list.acceptedBy)(`@${acceptedBy.username}`)
  const revoke = (): Promise<boolean> => change("POST", `invitations/${id}/revoke`)
  // Until it is revoked, an account that was made with it counts as this person's.
  const inviteAgain = async (): Promise<boolean> =>
    await revoke() && change("POST", path, { people: [{ email, name }], groupIds, exclusive: true, locale: code })
  return (
    <Entry
      title={name || email}
      text={undelivered ? list.undelivered : undefined}
      link={url ?? undefined}
      facts={[name !== "" && email, outcome ?? states[state]]}
    >
      {url !== null && <LinkButtons title={name || email} url={url} />}
      {state === "valid" && (
        <button type="button" className="button button-danger" onClick={() => void revoke()}>{texts.revoke}</button>
      )}
      {state === "used_up" && acceptedBy?.otherAddress && (
        <button type="button" className="button" onClick={() => void inviteAgain()}>{list.inviteAgain}</button>
      )}
    </Entry>
  )
}

export const InvitedPeople = (): ReactNode => {
  const { invitations, list: texts } = useSignUpTexts()
  const query = useInfiniteQuery({ ...listQuery(useAdmin(), path, {}), staleTime: 0 })
  return (
    <section>
      <h2 className="section-title">{texts.earlier}</h2>
      <PagedList query={query} empty={<Empty title={invitations.empty} />}>
        {(invitation) => <Invited key={invitation.id} {...invitation} />}
      </PagedList>
    </section>
  )
}
