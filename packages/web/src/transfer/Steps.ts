/**
 * Imports one entry. Each step leaves alone what is there already, so people can continue an import with the same file.
 */
import type { Api, Relationship } from "../api/Api.ts"
import type { Action, Entry } from "./Plan.ts"

/** Resolves to `refused` if the entry would replace something that the person wrote. */
export type Step = (entry: Entry) => Promise<"refused" | void>

const hasSettings = (
  { languages, notifying, showingReblogs }: Relationship,
  wanted: NonNullable<Entry["follow"]>
): boolean => {
  const textOf = (codes: ReadonlyArray<string> | null | undefined): string =>
    (codes ?? []).toSorted().join().toLowerCase()
  return (wanted.reblogs ?? showingReblogs) === showingReblogs && (wanted.notify ?? notifying) === notifying &&
    textOf(wanted.languages ?? languages) === textOf(languages)
}

/** Makes the steps of one import. */
export const makeSteps = (api: Api): Readonly<Record<Action, Step>> => {
  const person = (id: string) => api.v1.accounts.$select(id)
  const post = (id: string) => api.v1.statuses.$select(id)
  const relationshipTo = async (acct: string): Promise<Relationship> => {
    const { id } = await api.v1.accounts.lookup({ acct })
    const [relationship] = await api.v1.accounts.relationships.fetch({ id: [id], withSuspended: true })
    return relationship!
  }

  /** By title. */
  let lists: Map<string, string> | undefined
  const listNamed = async (title: string): Promise<string> => {
    lists ??= new Map((await api.v1.lists.list()).map((list) => [list.title.normalize("NFC"), list.id]))
    if (!lists.has(title)) lists.set(title, (await api.v1.lists.create({ title })).id)
    return lists.get(title)!
  }

  return {
    follow: async ({ follow = {}, name }) => {
      const now = await relationshipTo(name)
      if (!(now.following || now.requested) || !hasSettings(now, follow)) await person(now.id).follow(follow)
    },
    block: async ({ name }) => {
      const { blocking, id } = await relationshipTo(name)
      if (!blocking) await person(id).block()
    },
    mute: async ({ hidesNotifications, name }) => {
      const { id, muting, mutingNotifications } = await relationshipTo(name)
      const notifications = hidesNotifications ?? (!muting || mutingNotifications)
      if (!muting || notifications !== mutingNotifications) await person(id).mute({ notifications })
    },
    list: async ({ list, name }) => {
      const { id } = await api.v1.accounts.lookup({ acct: name })
      const listId = await listNamed(list!)
      if ((await person(id).lists.list()).some((one) => one.id === listId)) return
      await api.v1.lists.$select(listId).accounts.create({ accountIds: [id] })
    },
    bookmark: async ({ name }) => {
      if ((await post(name).fetch()).bookmarked !== true) await post(name).bookmark()
    },
    like: async ({ name }) => {
      if ((await post(name).fetch()).favourited !== true) await post(name).favourite()
    },
    hashtag: async ({ name }) => void await api.v1.tags.$select(name).follow(),
    note: async ({ name, note }) => {
      const now = await relationshipTo(name)
      if ((now.note ?? "") !== "") return now.note === note ? undefined : "refused"
      await person(now.id).note.create({ comment: note! })
    },
    filter: async ({ filter, name }) => {
      const wordsOf = (keywords: ReadonlyArray<{ readonly keyword?: string | null }>): string =>
        JSON.stringify(keywords.map(({ keyword }) => keyword ?? "").sort())
      const wanted = wordsOf(filter!.keywordsAttributes ?? [])
      if ((await api.v2.filters.list()).some(({ keywords, title }) => title === name && wordsOf(keywords) === wanted)) {
        return
      }
      await api.v2.filters.create(filter!)
    }
  }
}
