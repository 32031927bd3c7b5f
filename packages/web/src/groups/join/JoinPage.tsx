/** The page of a join link, or of an invitation with groups. Visitors go on to the sign-up page, which explains it. */
import "../../styles/groups.css"
import { useQuery, useQueryClient } from "@tanstack/react-query"
import { type ReactNode, useEffect, useState } from "react"
import { useAdmin } from "../../api/Admin.ts"
import { useApi } from "../../api/ApiContext.ts"
import { responseOf } from "../../api/Errors.ts"
import { whenFresh } from "../../api/Reloading.ts"
import { type SignedIn, useMe } from "../../auth/Accounts.ts"
import { NoSuchPage } from "../../navigation/MissingPage.tsx"
import { Moved } from "../../navigation/Moved.tsx"
import type { PageProps } from "../../navigation/Page.ts"
import { explainFailure } from "../../parts/ExplainFailure.ts"
import { Loaded } from "../../parts/Loaded.tsx"
import { say } from "../../parts/Messages.tsx"
import { PageHeader } from "../../parts/PageHeader.tsx"
import { Empty } from "../../parts/States.tsx"
import { logInPath } from "../../posts/Addresses.ts"
import { catchUpWithFollow } from "../../timelines/Followees.ts"
import { useWords } from "../../words/Words.ts"
import { isMember, pathOfGroup } from "../Group.ts"
import { GroupRow } from "../GroupRow.tsx"
import { useGroupTexts } from "../Texts.ts"
import { ForSomebodyElse } from "./ForSomebodyElse.tsx"

interface CodeProps {
  readonly code: string
}

/** The links are for browsers without scripts. */
const ForVisitor = ({ code }: CodeProps): ReactNode => {
  const words = useWords()
  const signUp = `/sign-up?invite_code=${code}`
  useEffect(() => location.replace(signUp), [signUp])
  return (
    <p className="state">
      <a className="button button-main" href={signUp}>{words.signUp}</a>
      <a className="button" href={logInPath(`/join?code=${code}`)}>{words.logIn}</a>
    </p>
  )
}

/** Opening a link joins nothing, since the other members would see who did. */
const ForMember = ({ code, me }: CodeProps & { readonly me: SignedIn }): ReactNode => {
  const words = useWords()
  const texts = useGroupTexts()
  const api = useApi()
  const call = useAdmin()
  const queries = useQueryClient()
  const path = `/api/x/join/${code}` as const
  const query = useQuery({
    queryKey: ["join", code],
    queryFn: async () => {
      const [groups, whose] = await Promise.all([
        call("GET", path),
        call("GET", `${path}/invitee`)
      ])
      return { groups: groups.data, ...whose.data }
    },
    gcTime: 0,
    retry: false
  })
  const [progress, setProgress] = useState<"asking" | "joining" | "joined">("asking")
  const join = async (confirmed: boolean): Promise<void> => {
    setProgress("joining")
    await call("POST", path, { confirmed })
    catchUpWithFollow(api, queries)
    await whenFresh(queries)
    setProgress("joined")
  }
  const refused = (error: unknown): void => {
    say(explainFailure(error, words))
    setProgress("asking")
  }
  if (responseOf(query.error)?.status === 403) {
    return (
      <Empty title={texts.link.invalid}>
        <p>{texts.link.invalidHint}</p>
      </Empty>
    )
  }
  const offer = ({ groups, invitee }: NonNullable<typeof query.data>): ReactNode => {
    const open = groups.filter(({ membership }) => membership?.state !== "banned")
    if (invitee !== null && invitee.account !== "me" && progress !== "joined") {
      const onJoin = open.every(isMember) ? undefined : () => void join(true).catch(refused)
      return <ForSomebodyElse invitee={invitee} me={me} onJoin={onJoin} />
    }
    if (open.length > 0 && (progress === "joined" || open.every(isMember))) return <Moved to={pathOfGroup(open[0]!)} />
    return (
      <>
        {groups.map((group) => <GroupRow key={group.id} group={group}>{false}</GroupRow>)}
        {open.length > 0 && (
          <p className="state">
            <button
              type="button"
              className="button button-main"
              disabled={progress !== "asking"}
              onClick={() => void join(false).catch(refused)}
            >
              {texts.join}
            </button>
          </p>
        )}
      </>
    )
  }
  return <Loaded query={query}>{offer}</Loaded>
}

export default function JoinPage({ query }: PageProps): ReactNode {
  const texts = useGroupTexts()
  const me = useMe()
  const code = query.get("code") ?? ""
  // It becomes a part of a path that the app calls with the reader's token.
  if (!/^\w+$/.test(code)) return <NoSuchPage />
  return (
    <>
      <PageHeader title={texts.link.title} />
      {me === undefined ? <ForVisitor code={code} /> : <ForMember code={code} me={me} />}
    </>
  )
}
