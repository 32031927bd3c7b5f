/** The ranked timeline. Each post has a line that says why it is there, and the list ends. */
import "../styles/forYou.css"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import { useApi } from "../api/ApiContext.ts"
import { itemsOf } from "../api/Pages.ts"
import { Icon } from "../parts/Icon.tsx"
import { ListEnd, LongList } from "../parts/LongList.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading } from "../parts/States.tsx"
import { PostView } from "../posts/PostView.tsx"
import { KindContext } from "../timelines/Kind.ts"
import { useTexts } from "../words/Areas.ts"
import { forYou } from "../words/en/forYou.ts"
import { useWords } from "../words/Words.ts"
import { HomeTabs, useIsOff } from "./HomeTabs.tsx"
import { timelineKey, timelineQuery } from "./Queries.ts"
import { sentenceOf } from "./Reasons.ts"

const Ranked = (): ReactNode => {
  const words = useWords()
  const texts = useTexts("forYou", forYou)
  const queries = useQueryClient()
  const query = useInfiniteQuery(timelineQuery(useApi()))
  if (query.data === undefined) return query.isError ? <Failed onRetry={() => void query.refetch()} /> : <Loading />
  const posts = itemsOf(query.data)
  const reasons = new Map(query.data.pages.flatMap((page) => Object.entries(page.reasons)))
  const startAgain = (): void => {
    window.scrollTo(0, 0)
    document.querySelector("main")?.focus({ preventScroll: true })
    void queries.resetQueries({ queryKey: timelineKey })
  }
  return (
    <KindContext value="forYou">
      {posts.length > 0 && (
        <LongList items={posts}>
          {(post) => (
            <div key={post.id} className="ranked">
              <p className="ranked-reason">{sentenceOf(words, reasons.get(post.id)!, post)}</p>
              <PostView post={post} />
            </div>
          )}
        </LongList>
      )}
      {query.hasNextPage ? <ListEnd query={query} /> : (
        <Empty title={words.allCaughtUp}>
          <p>{texts.end}</p>
          <button type="button" className="button" onClick={startAgain}>{texts.lookAgain}</button>
        </Empty>
      )}
    </KindContext>
  )
}

export default function ForYouPage(): ReactNode {
  const texts = useTexts("forYou", forYou)
  const isOff = useIsOff()
  return (
    <>
      <PageHeader title={texts.title}>
        <a className="button-icon" href="/settings/for-you" aria-label={texts.adjust} title={texts.adjust}>
          <Icon name="gear" />
        </a>
      </PageHeader>
      <HomeTabs current="/for-you" />
      {isOff
        ? (
          <Empty title={texts.isOff}>
            <NextStep to="home" />
          </Empty>
        )
        : <Ranked />}
    </>
  )
}
