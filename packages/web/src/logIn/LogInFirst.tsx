/** What visitors see instead of a page that needs a log-in. */
import { useQuery } from "@tanstack/react-query"
import { type ReactNode, useEffect } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery } from "../api/Queries.ts"
import { Logo } from "../parts/Logo.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty } from "../parts/States.tsx"
import { setTitle } from "../parts/Title.ts"
import { useWords } from "../words/Words.ts"
import { useIsShutOut } from "./MembersOnly.ts"
import { useLogInPath } from "./Return.ts"

/** All that a members-only server shows to visitors. */
const MembersOnly = ({ logIn }: { readonly logIn: string }): ReactNode => {
  const words = useWords()
  const { description, registrations, title } = useQuery(instanceQuery(useApi())).data!
  useEffect(() => setTitle(title), [title])
  return (
    <section className="welcome">
      <Logo />
      <h1 dir="auto">{title}</h1>
      <p dir="auto">{description}</p>
      <p className="welcome-note">{words.setup.membersOnly}</p>
      <p className="welcome-actions">
        <a className="button button-main" href={logIn}>{words.logIn}</a>
        {registrations.enabled && <a className="button" href={logIn.replace("/log-in", "/sign-up")}>{words.signUp}</a>}
      </p>
    </section>
  )
}

export const LogInFirst = ({ hint }: { readonly hint?: string }): ReactNode => {
  const words = useWords()
  const logIn = useLogInPath()
  return useIsShutOut() ? <MembersOnly logIn={logIn} /> : (
    <>
      <PageHeader title={words.notSignedIn} />
      <Empty title={words.logInFirst}>
        {hint !== undefined && <p>{hint}</p>}
        <a className="button button-main" href={logIn}>{words.logIn}</a>
      </Empty>
    </>
  )
}
