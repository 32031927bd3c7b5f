/**
 * The home timeline. It opens where the reader stopped, and newer posts wait above. A line shows where the unread posts
 * end. After a break, a card says what happened meanwhile.
 */
import { useQuery } from "@tanstack/react-query"
import { lazy, type ReactNode, Suspense, useMemo } from "react"
import { useApi } from "../api/ApiContext.ts"
import { home, ownAccountQuery } from "../api/Queries.ts"
import { useMe } from "../auth/Accounts.ts"
import { isOwner } from "../auth/Roles.ts"
import { Guard } from "../parts/Late.tsx"
import { Loaded } from "../parts/Loaded.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { Empty } from "../parts/States.tsx"
import { useWords } from "../words/Words.ts"
import { AwayCard } from "./AwayCard.tsx"
import { openingQuery } from "./Opening.ts"
import { makeNote } from "./Place.ts"
import { Popular } from "./Popular.tsx"
import { Timeline } from "./Timeline.tsx"

const UnlessAlone = lazy(async () => ({ default: (await import("../welcome/FirstPeople.tsx")).UnlessAlone }))

const FirstSteps = (): ReactNode => {
  const words = useWords()
  const { data: own } = useQuery({ ...ownAccountQuery(useApi()), enabled: false })
  const steps = (
    <>
      <p>{words.homeEmptyHint}</p>
      <p className="state-actions">
        <NextStep to="people" />
        <NextStep to="write" />
      </p>
    </>
  )
  return (
    <>
      <Empty title={words.homeEmpty}>
        {isOwner(own) ?
          (
            <Guard failed={steps}>
              <Suspense>
                <UnlessAlone>{steps}</UnlessAlone>
              </Suspense>
            </Guard>
          ) :
          steps}
      </Empty>
      <Popular isExtra />
    </>
  )
}

export const HomeTimeline = (): ReactNode => {
  const api = useApi()
  const { id } = useMe()!
  const note = useMemo(() => makeNote(api, id), [api, id])
  return (
    <Loaded query={useQuery(openingQuery(api, id))}>
      {({ newestRead }) => (
        <>
          <AwayCard />
          <Timeline name={home} empty={<FirstSteps />} onTopPost={note} newestRead={newestRead} />
        </>
      )}
    </Loaded>
  )
}
