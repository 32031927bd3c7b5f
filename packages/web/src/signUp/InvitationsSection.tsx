/** One's invitation links. Moderators see everybody's. */
import * as SignUp from "@rookery/domain/signUp/SignUp"
import { useInfiniteQuery, useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { Split } from "../admin/Panel.tsx"
import { listQuery, useAdmin } from "../api/Admin.ts"
import type { Entity, Result } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isAdmin, isModerator } from "../auth/Roles.ts"
import { InvitedGroups } from "../groups/manage/InvitedGroups.tsx"
import { myGroupsQuery } from "../groups/Queries.ts"
import { useGroupTexts } from "../groups/Texts.ts"
import { Loaded } from "../parts/Loaded.tsx"
import { PagedList } from "../parts/LongList.tsx"
import { Empty } from "../parts/States.tsx"
import { nameOf } from "../posts/Addresses.ts"
import { useOwnAccount } from "../settings/useOwnAccount.ts"
import * as Times from "../words/Times.ts"
import { useLocale } from "../words/Words.ts"
import { LinkButtons } from "./LinkButtons.tsx"
import { AddForm, Entry, ExpiryField, TextField, useChange } from "./Parts.tsx"
import { useSignUpTexts } from "./Texts.ts"

type Invitation = Entity<"Invitation">

type Permission = Result<"GET", "/api/x/invitations/permission">

const ownPath = "/api/x/invitations"

type ListPath = "invitations" | typeof ownPath

const Row = ({ invitation, path }: { readonly invitation: Invitation; readonly path: ListPath }): ReactNode => {
  const { expiresAt, groupIds, id, joinLink, maxUses, note, state, url, username, uses } = invitation
  const { code } = useLocale()
  const { invitations: texts, until } = useSignUpTexts()
  const { link } = useGroupTexts()
  const change = useChange()
  const title = note || (joinLink ? link.title : texts.one)
  const states = joinLink ? { ...texts.states, suspended: link.paused } : texts.states
  const { data: groups = [] } = useQuery(myGroupsQuery(useApi()))
  const facts = [
    path !== ownPath && username !== null && `@${username}`,
    ...groups.filter((group) => groupIds.includes(group.id)).map(nameOf),
    texts.uses(maxUses === null ? String(uses) : `${uses}/${maxUses}`),
    state === "valid" ? expiresAt && until(Times.full(Date.parse(expiresAt), code)) : states[state]
  ]
  return (
    <Entry title={title} link={state === "valid" ? url : undefined} facts={facts}>
      {state === "valid" && (
        <>
          <LinkButtons title={title} url={url} />
          <button
            type="button"
            className="button button-danger"
            onClick={() => void change("POST", `${path}/${id}/revoke`)}
          >
            {texts.revoke}
          </button>
        </>
      )}
    </Entry>
  )
}

const List = ({ path }: { readonly path: ListPath }): ReactNode => {
  const { invitations: texts } = useSignUpTexts()
  const query = useInfiniteQuery(listQuery(useAdmin(), path, {}))
  return (
    <PagedList query={query} empty={<Empty title={texts.empty} />}>
      {(invitation) => <Row key={invitation.id} invitation={invitation} path={path} />}
    </PagedList>
  )
}

const Form = ({ permission: { allowed, signUp } }: { readonly permission: Permission }): ReactNode => {
  const { invitations: texts, list } = useSignUpTexts()
  const own = useOwnAccount().data
  if (!allowed) return <p className="setting">{signUp === "closed" ? texts.closed : texts.notAllowed}</p>
  return (
    <>
      <AddForm path={ownPath} action={texts.create} hint={texts.intro}>
        <TextField label={texts.note} name="note" maxLength={SignUp.noteMax} />
        <TextField
          label={texts.maxUses}
          name="max_uses"
          type="number"
          min={1}
          max={SignUp.invitationUsesMax}
          defaultValue={1}
        />
        <ExpiryField days={7} />
        <InvitedGroups />
      </AddForm>
      {isAdmin(own) && (
        <p className="setting">
          <a href="/admin/invite-list">{list.title}</a>
        </p>
      )}
    </>
  )
}

export default function InvitationsSection(): ReactNode {
  const { invitations: texts } = useSignUpTexts()
  const call = useAdmin()
  const own = useOwnAccount()
  const permission = useQuery({
    queryKey: ["admin", "may invite"],
    queryFn: async () => (await call("GET", `${ownPath}/permission`)).data,
    staleTime: 0
  })
  return (
    <Loaded query={permission}>
      {(found) => (
        <Split title={found.allowed ? texts.create : undefined} form={<Form permission={found} />}>
          <Loaded query={own}>{(me) => <List path={isModerator(me) ? "invitations" : ownPath} />}</Loaded>
        </Split>
      )}
    </Loaded>
  )
}
