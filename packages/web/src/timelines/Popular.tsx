/**
 * What people talk about: in the reader's community, and on the whole server. A quiet server shows its newest posts
 * instead.
 */
import { useQuery } from "@tanstack/react-query"
import type { ReactNode } from "react"
import type { Post } from "../api/Api.ts"
import { useApi } from "../api/ApiContext.ts"
import { useMe } from "../auth/Accounts.ts"
import { useIsOff } from "../forYou/HomeTabs.tsx"
import { controlsQuery } from "../forYou/Queries.ts"
import { NextStep } from "../parts/NextStep.tsx"
import { Empty, Loading, PartialNote } from "../parts/States.tsx"
import { PostView } from "../posts/PostView.tsx"
import { useWords } from "../words/Words.ts"
import { KindContext } from "./Kind.ts"
import { Timeline, useTimeline } from "./Timeline.tsx"

/** Posts of the community that stand above the others. The rest have their own page. */
const previewMax = 3

/** With `isExtra`, the page has its own words for a server without posts. */
export const Popular = ({ isExtra = false }: { readonly isExtra?: boolean }): ReactNode => {
  const words = useWords()
  const [isMember, isForYouOff] = [useMe() !== undefined, useIsOff()]
  // The server leaves dismissed posts out of trends, but not out of the newest posts or of a list that is loaded.
  const controls = useQuery({ ...controlsQuery(useApi()), enabled: isMember && !isForYouOff })
  const community = useTimeline({ kind: "community" }, isMember)
  const popular = useTimeline({ kind: "popular" })
  const newest = useTimeline({ kind: "public" }, isExtra)
  // Both appear together. Otherwise the first would push the second down.
  if (community.query.isLoading || popular.query.isLoading || controls.isLoading) return <Loading />
  const isWanted = ({ id }: Post): boolean => controls.data?.showLess.includes(id) !== true
  const preview = community.posts.filter(isWanted).slice(0, previewMax)
  const isOther = (post: Post): boolean => isWanted(post) && !preview.some(({ id }) => id === post.id)
  const isQuiet = !popular.posts.some(isOther)
  // All trends are computed together, so this also speaks for the hashtags and links on the page.
  const trends = popular.query.data?.pages ?? []
  if (isExtra && isQuiet && preview.length + newest.posts.length === 0) return null
  return (
    <>
      <PartialNote of={trends} />
      {preview.length > 0 && (
        <section aria-label={words.community}>
          <h2 className="section-title">{words.community}</h2>
          <KindContext value="community">{preview.map((post) => <PostView key={post.id} post={post} />)}</KindContext>
          {community.posts.length > previewMax && (
            <a className="section-more" href="/explore/community">{words.showMore}</a>
          )}
        </section>
      )}
      <h2 className="section-title">{isQuiet ? words.newest : words.popular}</h2>
      <Timeline
        name={{ kind: isQuiet ? "public" : "popular" }}
        filter={isOther}
        isSection
        hasPartialNote={!trends.some((page) => page.isPartial)}
        empty={preview.length === 0 && (
          <Empty title={words.publicEmpty}>
            <NextStep to="write" />
          </Empty>
        )}
      />
    </>
  )
}
