/** The ranked timeline. Each post has a line that says why it is there. The best earlier posts follow the new ones. */
import "../styles/forYou.css"
import { useInfiniteQuery, useQueryClient } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { isComplete, itemsOf, keyOf } from "../api/Pages.ts"
import { Icon } from "../parts/Icon.tsx"
import { ListEnd, LongList } from "../parts/LongList.tsx"
import { NextStep } from "../parts/NextStep.tsx"
import { PageHeader } from "../parts/PageHeader.tsx"
import { Empty, Failed, Loading, PartialNote } from "../parts/States.tsx"
import { PostView } from "../posts/PostView.tsx"
import { useIsDemo } from "../shell/DemoNote.tsx"
import { KindContext } from "../timelines/Kind.ts"
import { useTexts } from "../words/Areas.ts"
import { forYou } from "../words/en/forYou.ts"
import { useLocale, useWords } from "../words/Words.ts"
import { HomeTabs, useIsOff } from "./HomeTabs.tsx"
import { type RankedPage, type Reason, timelineKey, timelineQuery } from "./Queries.ts"
import { sentenceOf } from "./Reasons.ts"
import { type Reporter, useReporter, useSeen } from "./Seen.ts"

interface RankedPostProps {
  readonly post: Post
  readonly reason: Reason
  readonly reporter: Reporter
}

const RankedPost = ({ post, reason, reporter }: RankedPostProps): ReactNode => (
  <div ref={useSeen(reporter, post.id)} className="ranked">
    <p className="ranked-reason">{sentenceOf(useWords(), reason, post)}</p>
    <PostView post={post} />
  </div>
)

/** The demo's people write in six languages, and its visitor has chosen none. Later pages do not change the order. */
const withLanguageFirst = (pages: ReadonlyArray<RankedPage>, code: string): Array<Post> => {
  const { items, reasons } = pages[0]!
  const readable = items.filter(({ id, language }) => language === code && !reasons[id]!.earlier)
  return itemsOf({ pages: [{ items: readable, next: undefined }, ...pages] })
}

const Ranked = (): ReactNode => {
  const { code, words } = useLocale()
  const isDemo = useIsDemo()
  const texts = useTexts("forYou", forYou)
  const queries = useQueryClient()
  const api = useApi()
  const reporter = useReporter(api)
  const query = useInfiniteQuery(timelineQuery(api))
  if (query.data === undefined) return query.isError ? <Failed onRetry={() => void query.refetch()} /> : <Loading />
  const posts = isDemo ? withLanguageFirst(query.data.pages, code.split("-")[0]!) : itemsOf(query.data)
  const reasons = new Map(query.data.pages.flatMap((page) => Object.entries(page.reasons)))
  const firstEarlier = posts.find(({ id }) => reasons.get(id)!.earlier)
  const startAgain = async (): Promise<void> => {
    await reporter.flush()
    window.scrollTo(0, 0)
    document.querySelector("main")?.focus({ preventScroll: true })
    await queries.resetQueries({ queryKey: timelineKey })
  }
  const lookAgain = (
    <button type="button" className="button" onClick={() => void startAgain()}>{texts.lookAgain}</button>
  )
  return (
    <KindContext value="forYou">
      <PartialNote of={query.data.pages} />
      {posts.length > 0 && (
        <LongList items={posts} keyOf={keyOf} usualPixels={200}>
          {(post) => (
            <div key={post.id}>
              {post === firstEarlier && (
                <div className="ranked-end">
                  <Empty title={words.allCaughtUp}>
                    <p>{texts.end}</p>
                    {lookAgain}
                  </Empty>
                </div>
              )}
              <RankedPost post={post} reason={reasons.get(post.id)!} reporter={reporter} />
            </div>
          )}
        </LongList>
      )}
      {query.hasNextPage || firstEarlier !== undefined
        ? <ListEnd query={query} />
        : isComplete(query.data.pages)
        ? <Empty title={words.allCaughtUp}>{lookAgain}</Empty>
        : <div className="state">{lookAgain}</div>}
    </KindContext>
  )
}

export default function ForYouPage(): ReactNode {
  const words = useWords()
  const texts = useTexts("forYou", forYou)
  const isOff = useIsOff()
  return (
    <>
      <PageHeader title={words.homeTabs.forYou}>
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
