/**
 * The page at the server's address: the home timeline, or for visitors what the server is and what people talk about.
 */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useEffect } from "react"
import { useApi } from "../api/ApiContext.ts"
import { instanceQuery, ownAccountQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { isOwner } from "../auth/Roles.ts"
import { Announcements } from "../community/Announcements.tsx"
import { HomeTabs } from "../forYou/HomeTabs.tsx"
import { Icon } from "../parts/Icon.tsx"
import { Guard } from "../parts/Late.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { setTitle } from "../parts/Title.ts"
import { useIsDemo } from "../shell/DemoNote.tsx"
import { Postponed } from "../welcome/Postponed.tsx"
import { SuggestionsAboveHome } from "../welcome/SuggestionsAboveHome.tsx"
import { useWords } from "../words/Words.ts"
import { HomeBox } from "./HomeBox.tsx"
import { HomeTimeline } from "./HomeTimeline.tsx"
import { Popular } from "./Popular.tsx"

const Checklist = lazy(() => import("../welcome/Checklist.tsx"))

const Home = (): ReactNode => {
  // `useFreshProfiles` keeps the own account current.
  const { data: own } = useQuery({ ...ownAccountQuery(useApi()), enabled: false })
  const words = useWords()
  return (
    <>
      <PageHeader title={words.home}>
        <a className="button-icon home-explore" href="/explore" aria-label={words.explore}>
          <Icon name="compass" />
        </a>
      </PageHeader>
      <HomeTabs current="/" />
      <HomeBox />
      <Announcements />
      {isOwner(own) && (
        <Guard failed={null}>
          <Suspense>
            <Checklist />
          </Suspense>
        </Guard>
      )}
      <Postponed />
      <SuggestionsAboveHome />
      <HomeTimeline />
    </>
  )
}

const Welcome = (): ReactNode => {
  const words = useWords()
  const { data: instance } = useQuery(instanceQuery(useApi()))
  const isDemo = useIsDemo()
  const title = instance?.title ?? ""
  useEffect(() => setTitle(title), [title])
  return (
    <>
      <section className="welcome">
        <h1>{words.welcome(title)}</h1>
        <p>{instance?.description}</p>
        {isDemo ?
          (
            <p className="welcome-actions">
              <a className="button button-main" href="/log-in#member">{words.demo.member}</a>
              <a className="button" href="/log-in#owner">{words.demo.owner}</a>
            </p>
          ) :
          (
            <p className="welcome-actions">
              {instance?.registrations.enabled === true && (
                <a className="button button-main" href="/sign-up">{words.signUp}</a>
              )}
              <a className="button" href="/log-in">{words.logIn}</a>
            </p>
          )}
      </section>
      <Popular />
    </>
  )
}

export default function StartPage(): ReactNode {
  return useMe() === undefined ? <Welcome /> : <Home />
}
